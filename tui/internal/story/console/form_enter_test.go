package console_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

func TestNewMeeting_EnterAtPlaceLeadsToQuorum(t *testing.T) {
	s := story.OpenIn(t, lang.English, nil).Press("+", "council", "enter", "f4", "Elm Parish Council")
	storytest.FocusField(s, "Place")
	s.WantNoEvents(func() { s.Press("Elm Hall", "enter").Want("▸ Quorum") })

	info := storytest.LastMeeting(s.Press("4", "enter")).Info
	s.Assert(info.Place == "Elm Hall" && info.Settings.Least == 4, "the details are %+v", info)
}

func TestMotionForm_UpAfterMajorityKeepsItsBase(t *testing.T) {
	s := storytest.InCommittee(t).Press("f5", "That it be sold").Answer(text.MajorityLabel, "2/3")
	form := dialog.FormIn(s.App.Controls().Dialog())
	before := form.AllText()

	s.Press("enter", "up", "up").Want("▸ Result")
	s.Assert(form.AllText() == before, "the arrows changed %q to %q", before, form.AllText())
}

// atPapersIssued returns a meeting whose form asks how many ballot papers were issued.
func atPapersIssued(t *testing.T) *story.Story {
	events := append(story.Nominated(5, 5, 3), meeting.RoundOpened{ID: "r1", Election: story.MinistryAward})
	return story.OpenIn(t, lang.English, story.InEnglish(t, events)).Press("f4")
}

func TestFieldForFigures_KeepsWordsAfterFigureUntilSheDecides(t *testing.T) {
	const typed = "3 members came late"
	for name, c := range map[string]struct {
		keys []string
		want string
	}{
		"full stop":     {[]string{".", "enter"}, typed + "."},
		"write key":     {[]string{dialog.WriteKey}, typed},
		"corrected":     {[]string{"ctrl+u", "5", "f4"}, ""},
		"next remark":   {[]string{"The chair waited", "enter"}, "The chair waited"},
		"both in turn":  {[]string{"The chair waited", "enter", dialog.WriteKey}, "The chair waited " + typed},
		"another F4":    {[]string{"f4", "f4", dialog.WriteKey}, typed},
		"leaving by up": {[]string{"up", "tab", dialog.WriteKey}, typed},
	} {
		t.Run(name, func(t *testing.T) {
			s := atPapersIssued(t)
			s.WantNoEvents(func() { s.Press(typed, "enter").Want(typed, "That is not an answer") })

			got := strings.Join(strings.Fields(s.Press(c.keys...).ItemText(3)), " ")
			s.Assert(got == c.want, "the item has %q, want %q", got, c.want)
		})
	}
}

func TestFieldForFigures_WritesRemarkBehindRefusedFigure(t *testing.T) {
	s := atPapersIssued(t).Press("77", "f4", "The chair waited", "enter")
	s.Assert(strings.Contains(s.ItemText(3), "The chair waited"), "the item has %q", s.ItemText(3))
}
