package typing_test

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// wantOnlyPrivate fails the test unless the word zqx is in the private notes, and in no event.
func wantOnlyPrivate(s *story.Story) {
	s.T.Helper()
	s.Assert(!strings.Contains(storytest.RecordText(s), "zqx"), "the note is in the record")
	notes := ""
	for key, draft := range s.Backend.Drafts {
		if strings.HasSuffix(key, "/"+ui.PrivateNotesDraftKey) {
			notes += string(draft)
		}
	}
	s.Assert(strings.Contains(notes, "zqx"), "the note is lost")
}

func TestPrivateNote_SlashesInFrontOfLineTakeAllOfIt(t *testing.T) {
	t.Parallel()
	for _, focus := range []string{"count", "result"} {
		for _, isPasted := range []bool{false, true} {
			s := openFocus(t, focus).Press("Gus seems zqx.", "home")
			if isPasted {
				s.Paste("//")
			} else {
				s.Type("//")
			}
			s.Press("enter", "tab")
			wantOnlyPrivate(s)
			typed, _ := s.App.Controls().Line()
			s.Assert(typed == "", "%s: the line is still %q", focus, typed)
		}
	}
}

func TestPrivateNote_PastedInsideLineOrCell(t *testing.T) {
	t.Parallel()
	for _, pasted := range []string{
		"The roof leaks // zqx\nIt is old.",
		"Part\tState\tAge\nThe roof leaks // zqx\tbad\told\nDoor\tgood\tnew",
		"Part\tState\nThe roof leaks\t// zqx\nDoor\told",
		"| Part | Age |\n|---|---|\n| The roof leaks // zqx | old |\n| Door | new |",
	} {
		for _, focus := range []string{"list", "count"} {
			s := openFocus(t, focus)
			if focus == "list" {
				s.Press("We saw it.", "enter") // the editor is open
			}
			s.Paste(pasted)
			s.Press("enter", "esc")
			wantOnlyPrivate(s)
			written := s.ItemText(3)
			isWhole := strings.Contains(written, "roof leaks") && strings.Contains(written, "old")
			s.Assert(isWhole, "%q is written", written)
		}
	}
}

func TestPrivateNote_PastedOnStartScreen(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, nil)
	s.Paste("Kite Club\nDate: 10 December 2020\nPresent: Ada Reed\n1. Roof\nThe roof leaks. // zqx\nIt is old.")
	for presses := 0; len(s.MeetingIDs()) == 0; presses++ {
		s.Assert(presses < 5, "the paste opens no page")
		s.Press("f4")
	}
	s.Press("esc")
	printed := currentText(storytest.LastMeeting(s))
	s.Assert(strings.Contains(printed, "roof leaks") && !strings.Contains(printed, "zqx"), "the page has %q", printed)
}

func TestPrivateNote_PastedAddressStaysText(t *testing.T) {
	t.Parallel()
	const pasted = "See https://example.org/2026//plan of 3/4."
	s := openFocus(t, "list").Press("We saw it.", "enter")
	s.Paste(pasted)
	s.Press("esc")
	s.Assert(strings.Contains(s.ItemText(3), pasted), "the item has %q", s.ItemText(3))
}

func TestPrivateNote_InAgendaBoxIsRefusedOrLeftOut(t *testing.T) {
	t.Parallel()
	openBox := func() *story.Story {
		s := story.OpenIn(t, lang.English, nil).Press("+", "board", "enter")
		s.Want("Your agenda")
		return s
	}
	openBox().Press("1. Welcome", "enter", "2. Roof // zqx", "enter", "3. Close", "f4").Want("cannot be private")

	s := openBox()
	s.Paste("1. Welcome\n2. Roof // zqx\n3. Close")
	s.Want("Roof")
	s.WantNot("zqx")
}
