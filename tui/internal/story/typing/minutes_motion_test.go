package typing_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/data/archive"
	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/search"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// placesWith returns the names of the documents and other outputs of the open
// meeting that contain words.
func placesWith(s *story.Story, words string) (places []string) {
	s.T.Helper()
	m := s.M()
	add := func(place, content string) {
		if strings.Contains(strings.Join(strings.Fields(content), " "), words) && !slices.Contains(places, place) {
			places = append(places, place)
		}
	}
	for _, kind := range paper.Kinds() {
		for _, d := range kind.Build(m) {
			add(kind.Name, export.Text(d))
		}
	}
	var data strings.Builder
	s.Assert(export.JSON(&data, m) == nil, "the JSON export failed")
	add("json", data.String())
	for _, f := range search.Findings(m) {
		add("search", f.Name+" "+f.About)
	}
	next, err := fixture.NextMeeting(m, s.Backend.NewID)
	s.Assert(err == nil, "no next meeting: %v", err)
	for _, b := range next {
		payload, _ := meeting.EncodeBody(b)
		add("next meeting", string(payload))
	}
	return places
}

func TestMotion_CorrectedTypoReachesEveryDocument(t *testing.T) {
	t.Parallel()
	const typo, corrected = "quỹ khuyến hcọ", "quỹ khuyến học"
	s := story.Open(t, storytest.AtReport())
	carryMotion(s, "Lập "+typo)
	s.Backend.Record(t, story.MeetingID, s.Clock,
		meeting.TaskGiven{ID: "t1", Decision: s.M().Decisions[0].ID, Owner: "Văn phòng"}, meeting.Closed{Draft: true})
	s.Restart()
	places := placesWith(s, typo)
	for _, place := range []string{"minutes", "conclusions", "extract", "news", "json", "search", "next meeting"} {
		s.Assert(slices.Contains(places, place), "the motion is in %q, but not in %s", places, place)
	}
	wantOnly := func(printed, gone string) {
		t.Helper()
		s.Assert(slices.Equal(placesWith(s, printed), places), "%q is in %q", printed, placesWith(s, printed))
		s.Assert(placesWith(s, gone) == nil, "%q is still in %q", gone, placesWith(s, gone))
	}

	s.Show(ui.DecisionsScreen).Press("ctrl+e", "end", "backspace", "backspace", "ọc", "ctrl+s", "enter")
	s.Want(corrected)
	wantOnly(corrected, typo)
	s.Press("ctrl+z")
	wantOnly(typo, corrected)

	s.Show(ui.MinutesScreen).Press("ctrl+n", "ctrl+f", typo, "esc")
	s.Press("ctrl+e", "câu chữ", "enter", "end", "backspace", "backspace", "ọc", "ctrl+s", "enter")
	s.Want("học")
	wantOnly(corrected, typo)
	s.Press("esc", "f3", "enter", "enter")
	s.Want(typo, corrected)

	s.Press("esc", "esc", "f8", "ctrl+y").Show(ui.DecisionsScreen)
	s.Assert(!s.M().Signing.IsZero(), "the minutes are not signed")
	s.WantRefused("ctrl+e", meeting.ErrMeetingClosed)
	events, _ := s.Backend.Events(story.MeetingID)
	verified, err := archive.Verify(story.MeetingID, events)
	s.Assert(err == nil && len(verified.Doubts) == 0, "the record does not verify: %v %v", err, verified.Doubts)
}
