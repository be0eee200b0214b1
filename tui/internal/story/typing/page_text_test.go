package typing_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
)

func TestPageText_ReachesDocumentsAndNextMeeting(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Find("chan trang")
	s.Press(strings.Repeat("a", 301), "ctrl+s")
	s.Want("quá dài")
	s.Press("ctrl+u", "Hội Trăng Rằm", "tab", "1 Phố Trăng", "enter", "Mã số 10", "ctrl+s")
	header, footer := []string{"Hội Trăng Rằm"}, []string{"1 Phố Trăng", "Mã số 10"}
	for _, d := range append(paper.KindNamed("invitation").Build(s.M()), paper.Minutes(s.M())) {
		s.Assert(slices.Equal(d.PageHeader, header) && slices.Equal(d.PageFooter, footer),
			"%s has the header %q and the footer %q", d.File, d.PageHeader, d.PageFooter)
	}
	ids := 0
	bodies, err := fixture.NextMeeting(s.M(), func() meeting.ID { ids++; return meeting.ID(strings.Repeat("x", ids)) })
	keepsTexts := func(b meeting.Body) bool {
		set, ok := b.(meeting.HouseStyleSet)
		return ok && slices.Equal(set.PageHeader, header) && slices.Equal(set.PageFooter, footer)
	}
	s.Assert(slices.ContainsFunc(bodies, keepsTexts), "the next meeting has %+v (%v)", bodies, err)
}
