package console_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestSmallestMeeting_ReachesPDFInFewKeysWithoutWarning(t *testing.T) {
	t.Parallel()
	script := []string{
		"enter", "Report", "enter", "To approve the budget", "enter", "Election of the Treasurer", "f4", "f4",
		"Kite Club", "f4", "f4", "Alma Reed, Chair", "enter", "Boris Quill, Secretary", "enter",
		"Cleo Vane", "enter", "Dan Moss", "enter", "Eve Lark", "f4",
		"f4", "enter", "f4", "f4", // open it without a projector, and take attendance
		"f4", "f4", "4 1", "f4", "enter", // the motion
		"f4", "f4", "cleo", "enter", "dan", "enter", "f4", "f4", "right", "f4", "3", "enter", "2", "f4", "enter",
		"f4", "enter", "f4", "enter", // close it, and export
	}
	for language, start := range map[meeting.Language][]string{
		meeting.Britain: {"+", "annual"}, meeting.America: {"+", "annual", "down"},
	} {
		s, commands := story.OpenIn(t, lang.English, nil), 0
		for _, key := range append(start, script...) {
			if slices.Contains([]string{"+", "down", "enter", "f4", "right"}, key) {
				commands++
			}
			s.Press(key).WantNot("Year ", "no text yet", "no quorum", "more needed")
			header, _, _ := strings.Cut(s.Screen(), "\n")
			s.Assert(!strings.Contains(header, "!"), "the header warns")
		}
		t.Logf("%s: %d command keys", language, commands)
		m := storytest.LastMeeting(s)
		s.Assert(commands <= 40 && m.Info.Locale.Language == language, "%d keys in %v", commands, m.Info.Locale)
		s.Assert(slices.Contains(s.Backend.ExportArgs, "pdf"), "exported %q", s.Backend.ExportArgs)
		storytest.WantInDocument(t, paper.Minutes(m), "To approve the budget", "how of hands", "Cleo Vane was elected")
	}
}

func TestDialog_IsAsTallAsItsContent(t *testing.T) {
	t.Parallel()
	bodies := story.WithScores(story.Nominated(5, 5, 3))
	for _, command := range seeded.Sample(story.CommandNames(story.Open(t, bodies).EnabledCommands())) {
		s := story.Open(t, bodies)
		s.Resize(140, 40)
		s.Find(command)
		d := s.App.Controls().Dialog()
		if d == nil {
			continue
		}
		box, _ := d.View(s.App.Controls().Frame().WithSize(100, 36))
		lines := strings.NewReplacer(" ", "", "│", "").Replace(ansi.Strip(box))
		if strings.Contains(lines, "\n\n\n\n") {
			t.Errorf("%s has three blank lines in a row:\n%s", command, ansi.Strip(box))
		}
	}
}

func TestNomineePicker_KeepsItsListInView(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(13, 13)).Show(ui.NominationsScreen).Sign("+")
	members := s.M().Units[:7]
	for i, u := range members {
		s.Press(u.Name, "enter", "zz") // the filter hides the ticked rows
		shown := storytest.Normalise(strings.ReplaceAll(s.Screen(), "│", ""))
		for _, nominated := range members[:i+1] {
			s.Assert(strings.Contains(shown, nominated.Name), "%s is hidden", nominated.Name)
		}
		s.Press("ctrl+u")
	}
}

func TestSidebar_IsSameOnEveryTab(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Nominated(5, 5, 3)).Show(ui.AgendaScreen)
	s.Resize(140, 40)
	rows := func() string { return strings.ReplaceAll(s.Sidebar(), "▸", " ") }
	want := rows()
	for screen := range ui.ScoresScreen {
		s.Show(screen).Assert(rows() == want, "the agenda's sidebar is\n%s", want)
	}
}

func TestQuorum_IsNotDeniedBeforeAttendance(t *testing.T) {
	t.Parallel()
	planned := story.WithSetup(story.Committee(5)[:1], func(s *meeting.Setup) { s.Items = s.Items[1:] })
	s := story.OpenIn(t, lang.English, append(planned, meeting.ItemBegun{Item: story.ItemID(2)}))
	storytest.WantNotInMinutes(s, "no quorum")
	s.Show(ui.AttendanceScreen).Press("space").Show(ui.AgendaScreen).SelectItem(2).Press("enter")
	s.Want("no quorum: 1/5")
	s.WantMinutes("There was no quorum.")
}

func TestSidebar_ShowsAssistantNoConfidentialMotion(t *testing.T) {
	t.Parallel()
	motion := meeting.Submission{ID: "m1", Question: "Zqx shall leave the post at once", Rule: *story.HandsRule()}
	for _, isConfidential := range []bool{false, true} {
		bodies := append(story.Begun(5, 5), meeting.MotionSubmitted{Item: story.ItemID(3), Submission: motion})
		if isConfidential {
			bodies = append(bodies, meeting.ConfidentialitySet{Item: story.ItemID(3), Confidential: true})
		}
		s := story.Open(t, append(bodies, meeting.ItemBegun{Item: story.ItemID(3)})) // other items' business is folded

		views := storytest.DeviceViews(t, s.Backend, s.Clock, meeting.TellerSeat)
		s.Assert(strings.Contains(views, "Zqx") != isConfidential, "the teller sees\n%s", views)
	}
}
