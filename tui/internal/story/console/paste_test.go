package console_test

import (
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestPaste_KeepsSpacesAndLineBreaksAtItsEnds(t *testing.T) {
	s := storytest.InCommittee(t).Press("space", "The ")
	s.Paste("annual ")
	s.Type("report was read by")
	s.Paste(" Cleo Marsh")
	s.Press("enter")
	s.Paste("First paragraph.\n")
	s.Paste("Second paragraph.\n")
	s.Press("esc")
	want := "The annual report was read by Cleo Marsh\nFirst paragraph.\nSecond paragraph."
	s.Assert(s.ItemText(0) == want, "the note is %q", s.ItemText(0))

	s.Press("ctrl+e", "Annual")
	s.Paste(" general\t")
	s.Press("business", "f4")
	s.Assert(s.M().Items[0].Name == "Annual general business", "the item is %q", s.M().Items[0].Name)
}

// atApproval opens a committee whose first item approves the previous minutes, so
// that Space asks about the usual sentence, and Ctrl+E then opens it in a form.
func atApproval(t *testing.T) *story.Story {
	t.Helper()
	return storytest.InCommittee(t, meeting.ItemChanged{
		ID: story.ItemID(1), Name: "Minutes of the last meeting", Type: meeting.LastTime,
	})
}

func TestPaste_ReplacesSelectedNote(t *testing.T) {
	s := atApproval(t).Press("space", "ctrl+e")
	s.Press("ctrl+a").Want("were approved")
	s.Paste("The minutes were not approved.\nItem 3 is to be corrected.")
	s.Press("f4")
	note := s.ItemText(0)
	s.Assert(note == "The minutes were not approved.\nItem 3 is to be corrected.", "the note is %q", note)
}

func TestPaste_RejectionMustBeDismissed(t *testing.T) {
	for name, test := range map[string]struct {
		keys        []string
		paste, want string
	}{
		"two lines over a name": {[]string{"ctrl+e"}, "One\nTwo", "too long for this one-line field"},
		"into the line":         {[]string{"space"}, strings.Repeat("word ", 40_000), "the limit is 20000"},
		"too many characters":   {[]string{"space", "ctrl+e"}, strings.Repeat("word ", 40_000), "the limit is 20000"},
		"too many lines":        {[]string{"space", "ctrl+e"}, strings.Repeat("a\n", 5_001), "the limit is 5000"},
		"into a picker":         {[]string{"f2"}, strings.Repeat("a", 20_001), "the limit is 20000"},
	} {
		t.Run(name, func(t *testing.T) {
			s := atApproval(t).Press(test.keys...)
			before := s.App.Controls().Dialog()
			s.WantNoEvents(func() {
				s.Paste(test.paste)
				s.Press("ctrl+s") // the message takes this key
				s.Want("Nothing was pasted", test.want)
				s.Press("esc")
			})
			s.Assert(s.App.Controls().Dialog() == before, "the dialog did not come back")
			s.WantNot("One", "word word", "aaa")
		})
	}
}

func TestPaste_IntoChoiceIsNotSavedWithForm(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Created(5)).Press("ctrl+e", "shift+tab")
	s.Paste("Report")
	s.Want("Nothing was pasted", "This field is a choice")

	s = atApproval(t).Press("ctrl+e", "shift+tab") // in an open meeting, it goes to the line
	s.Paste("Report")
	s.WantNoEvents(func() { s.Press("ctrl+s") })
	s.Want("› Report", "not an answer")
}

func TestPaste_IntoLineArrivesAsInEditor(t *testing.T) {
	const pasted = "The tellers\u200b paused.\r\nThey \aresumed at noon."
	inEditor := story.Open(t, story.Counting(5, 5, 3)).Show(ui.AgendaScreen)
	inLine := story.Open(t, story.Counting(5, 5, 3)).Press("f4")
	for _, s := range []*story.Story{inEditor, inLine} {
		s.Paste(pasted)
		s.Assert(!strings.ContainsAny(s.View().Content, "\r\a"), "a control character is drawn")
		s.Press("esc")
	}
	got, want := inLine.ItemText(3), inEditor.ItemText(3)
	inLine.Assert(got == want && strings.Contains(got, "\n"), "the item has %q, want %q", got, want)
}

func TestPaste_LimitCountsExistingText(t *testing.T) {
	s := atApproval(t).Press("space", "ctrl+e", "ctrl+a")
	s.Paste(strings.Repeat("x", meeting.MaxText))
	s.WantNot("Nothing was pasted")
	s.Paste("y")
	s.Want("20001 characters")
}

func TestPaste_OutsideAFieldIsReported(t *testing.T) {
	s := storytest.InCommittee(t).Show(ui.AttendanceScreen)
	s.WantNoEvents(func() { s.Paste("A note") })
	s.Want("Nothing was pasted")
}

func TestInput_RepairsLookAlikeLettersOnlyInVietnamese(t *testing.T) {
	s := storytest.InCommittee(t).Press("space", "Guðrún and ")
	s.Paste("Xiǎomíng")
	s.Press("f4")
	s.Assert(s.ItemText(0) == "Guðrún and Xiǎomíng", "the note is %q", s.ItemText(0))

	s = story.Open(t, story.Begun(5, 5)).Press("space", "Ðà Nẵng, ")
	s.Paste("trƣờng nǎm")
	s.Want("Đà Nẵng, trường năm")
	s.Press("f4")
	s.Assert(s.ItemText(0) == "Đà Nẵng, trường năm", "the note is %q", s.ItemText(0))
}

func TestNewMeeting_KeepsEnglishSpelling(t *testing.T) {
	s := story.OpenIn(t, lang.English, nil)
	s.CreateMeeting("Annual meeting", "Friends of Þingvellir, Suðurland")
	organisation := s.Backend.Replay(t, s.MeetingIDs()[0]).Info.Organisation
	s.Assert(organisation == "Friends of Þingvellir, Suðurland", "the organisation is %q", organisation)
}

func TestWindowsConsole_LongBurstIsOnePaste(t *testing.T) {
	s := storytest.OnWindowsConsole(t, story.Begun(5, 5)).Press("space")
	paragraph := strings.Repeat("word ", 800)
	storytest.SendBurst(s, paragraph)
	s.Press("ctrl+z") // a typed paragraph would lose only its last word
	s.WantNot("word")
	s.Press("ctrl+y", "ctrl+s")
	s.Assert(s.ItemText(0) == strings.TrimSpace(paragraph), "the note has %d bytes", len(s.ItemText(0)))
}

// BenchmarkConsolePaste measures a paragraph that arrives as key presses, with a
// frame drawn after every message as Bubble Tea does.
func BenchmarkConsolePaste(b *testing.B) {
	for _, size := range []int{1_000, 10_000} {
		b.Run(strconv.Itoa(size), func(b *testing.B) {
			paragraph := strings.Repeat("word ", size/5)
			for b.Loop() {
				s := storytest.OnWindowsConsole(b, story.Begun(5, 5)).Press("space")
				for _, letter := range paragraph {
					s.TypeBurst(string(letter))
					s.View()
				}
				for _, alarm := range s.TakeTimers() {
					s.Send(alarm)
					s.View()
				}
			}
		})
	}
}
