package typing_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/story/storytest"
)

// The stored congress has the secretary's own resolution, and a replacement that she undid and redid.
// The present passage of an outdated edit is in the order of a section, and in the signed text.
func TestStoredCongress_KeepsResolutionAndPresentPassage(t *testing.T) {
	t.Parallel()
	s := openClosedMeeting(t, "signed-with-resolution", lang.Vietnamese)
	signed := s.M()

	want, err := os.ReadFile("testdata/signed-with-resolution.md")
	fixture.Must(t, err)
	var got strings.Builder
	fixture.Must(t, export.Markdown(&got, paper.Minutes(signed)))
	s.Assert(got.String() == string(want), "the minutes are\n%s", &got)

	signs := func(step meeting.Step) bool { _, ok := step.Body.(meeting.MinutesSigned); return ok }
	unsigned := signed.AsOf(uint64(slices.IndexFunc(signed.Trail(), signs)))
	for _, m := range []*meeting.Meeting{signed, unsigned} {
		const present = "now/vote/3ms47cc4ov"
		s.Assert(m.SectionOf(present) != "" && entryOf(m, present).Locked, "the present passage is lost")
		storytest.WantDocument(t, paper.KindNamed("resolution").Build(m), "Trồng 500 cây xanh.")
		storytest.WantInDocument(t, paper.KindNamed("extract").Build(m)[0], "như đề án",
			recordNowSays[lang.Vietnamese], "khóa mới")
		storytest.WantInDocument(t, paper.Minutes(m), "Hồ Văn Bá", "Không có ý kiến khác.")
	}
}
