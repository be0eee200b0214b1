package typing_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// committeeInSession returns the events of an English meeting whose second item is running.
func committeeInSession(more ...meeting.Body) []meeting.Body {
	return append(append(story.Committee(5), meeting.ItemBegun{Item: story.ItemID(2)}), more...)
}

func TestHeader_ReportsWhatItDoesNotCount(t *testing.T) {
	for line, c := range map[string]struct {
		missed  string
		members int
	}{
		"Present: Ann Reed, Treasurer": {"Treasurer", 1},
		"Present: Ann Reed, dev shah":  {"dev shah", 1},
		"Present: ann reed, dev shah":  {"ann reed, dev shah", 0},
	} {
		s := typePage(t, line, "")
		s.Want("Not counted: “" + c.missed + "”")
		s.Assert(strings.Contains(printedPage(s), line), "%q is not printed", line)
		s.Assert(len(pageMeeting(s).Units) == c.members, "%q gives %d members", line, len(pageMeeting(s).Units))
	}
}

func TestHeader_UndoKeepsDetailsFromForms(t *testing.T) {
	chair := meeting.Officer{ID: "chair", Role: meeting.Chair, Person: meeting.Person{Name: "Olive Marsh"}}
	next := meeting.NextDate{Date: "2021-02-09"}
	bodies := committeeInSession(meeting.OfficerAdded{Officer: chair}, meeting.NextDateSet{NextDate: next})
	bodies = story.WithSetup(bodies, func(s *meeting.Setup) { s.Items[1].Type = meeting.Other }) // not a report
	s := story.OpenIn(t, lang.English, bodies)
	chairs := len(s.M().With(meeting.Chair))
	s.Press("space", "Next meeting: 3 March 2021", "enter")
	s.Assert(s.M().NextDate.Date == "2021-03-03", "the line gives %v", s.M().NextDate)
	s.Press("ctrl+z", "ctrl+home", "enter", "Chair: Olive Marsh", "enter")
	s.WantRow("Chair: Olive Marsh", "chair")
	s.Press("ctrl+z", "esc")
	m := s.M()
	s.Assert(len(m.With(meeting.Chair)) == chairs && m.NextDate == next, "left: %v, %v", m.Officers, m.NextDate)
}

func TestLabelledText_IsPointedOut(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Committee(5)[:1])
	s.Show(ui.MinutesScreen).Press("ctrl+n", "Actions:", "enter", "- Joan to ring")
	s.Want(story.Truncate(text.LineTooEarly[lang.English], 30))
	s.Press("esc")
	s.Backend.Record(t, story.MeetingID, s.Clock, meeting.ItemBegun{Item: story.ItemID(1)})
	restartOnPage(s)
	s.Press("f8").Want("Only text: 1 line with a label")
	s.Press("esc", "ctrl+f", "to ring", "esc", "ctrl+k")
	m := s.M()
	s.Assert(len(m.Actions) == 1 && len(m.Decisions) == 0, "%d actions", len(m.Actions))
	s.WantNot(text.ResolutionMade[lang.English])
	s.Press("f8").WantNot("Only text")
}

func TestPrivateNote_IsMaskedWhileRoomSeesEditor(t *testing.T) {
	hidden := text.WritingHiddenPassage[lang.Vietnamese]
	s := story.OpenMirrored(t, committeeInSession()).Press("space", "Two quotes.", "enter", "// hỏi cousin", "f9")
	s.Want("Two quotes.", hidden)
	s.WantNot("cousin", "// .", text.TagPrivate[lang.Vietnamese], text.LinePrivate[lang.Vietnamese])

	s = story.OpenMirrored(t, committeeInSession(
		meeting.SpeechQueued{ID: "s1", Speaker: "Lan"},
		meeting.SpeechBegun{Speech: "s1"}))
	s.Show(ui.SpeakersScreen).Press("ctrl+n", "Agrees.", "enter", "// cousin", "f9")
	s.Want("Agrees.", hidden)
	s.WantNot("cousin")
}

func TestPrivateNote_StaysPrivateWhenMadeBold(t *testing.T) {
	s := typePage(t, "# Water", "// ask his cousin").Press("ctrl+a", "ctrl+b")
	s.Assert(!strings.Contains(printedPage(s), "cousin"), "the note is printed")
}
