package typing_test

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// clickBefore presses and releases the left button on the first cell of label.
func clickBefore(s *story.Story, label string) {
	s.T.Helper()
	s.Wait(1)
	at := storytest.PointerAt(s, label)
	s.Send(tea.MouseClickMsg(at))
	s.Send(tea.MouseReleaseMsg(at))
}

func TestMouse_EditsMinutesOfNewUser(t *testing.T) {
	s := storytest.OpenEditorIn(t, lang.English)
	s.Paste("The **roof** leaks badly now.\nAnn will mend it.")
	s.Want("The roof leaks")

	at := storytest.PointerAt(s, "eaks")
	s.Send(tea.MouseClickMsg(at))
	s.Send(tea.MouseReleaseMsg(at))
	s.Want("The **roof** leaks")
	s.Send(tea.MouseClickMsg(at))
	s.Type("drips")

	s.Wait(1)
	s.Send(tea.MouseClickMsg(storytest.PointerAt(s, " badly")))
	s.Send(tea.MouseMotionMsg(storytest.PointerAt(s, " now")))
	s.Send(tea.MouseReleaseMsg(storytest.PointerAt(s, " now")))
	s.Send(tea.MouseMotionMsg(storytest.PointerAt(s, "mend")))
	s.Press("backspace")

	clickBefore(s, "mend")
	s.Type("soon ")
	s.Press("esc")
	s.Assert(s.ItemText(0) == "The **roof** drips now.\nAnn will soon mend it.", "the item has %q", s.ItemText(0))
}

func TestMouse_WheelScrollsMinutesWithoutMovingCursor(t *testing.T) {
	s := storytest.OpenEditorIn(t, lang.English)
	s.Paste(strings.Repeat("A line.\n", 40) + "The last")
	for range 3 {
		s.Send(tea.MouseWheelMsg{X: 9, Y: 9, Button: tea.MouseWheelUp})
	}
	s.WantNot("The last")
	s.Type(" word")
	s.Want("The last word")
}

func TestMouse_ClickOutsideTextFinishesLine(t *testing.T) {
	s := storytest.OpenEditorIn(t, lang.English)
	s.Type("Action: mend the roof")
	storytest.ClickText(s, "People")
	s.Assert(len(s.M().Actions) == 1, "there are %d actions", len(s.M().Actions))
}

func TestEditor_AddsNoNumberOrWrongLetter(t *testing.T) {
	s := storytest.OpenEditorIn(t, lang.English)
	s.Type("1.5 million litres were lost.")
	s.Press("enter")
	s.Type("- Pipes")
	s.Press("enter", "tab")
	s.Type("Joints")
	s.Press("ctrl+j")
	s.Type("d) Four")
	s.Press("enter", "x", "esc")
	want := "1.5 million litres were lost.\n- Pipes\n+ Joints\nd) Four\ne) x"
	s.Assert(s.ItemText(0) == want, "the item has %q", s.ItemText(0))

	s = storytest.OpenEditorIn(t, lang.Vietnamese)
	s.Type("d) bốn")
	s.Press("enter", "x", "enter", "y", "enter", "z", "esc")
	s.Assert(s.ItemText(0) == "d) bốn\nđ) x\ne) y\ng) z", "the item has %q", s.ItemText(0))
}

func TestEditor_ResolutionKeepsItsNumber(t *testing.T) {
	s := storytest.OpenEditorIn(t, lang.English)
	s.Type("8.1 The rent is to rise.")
	s.Press("ctrl+k")
	s.Type("1.5 million is set aside.")
	s.Press("ctrl+k", "esc")
	s.WantMinutes("8.1 The rent is to rise.", "1.5 million is set aside.")
	decisions := s.M().Decisions
	s.Assert(len(decisions) == 2 && decisions[1].Text == "1.5 million is set aside.", "the decisions are %v", decisions)
}

func TestReplace_MatchesWholeWordsUnlessAsked(t *testing.T) {
	s := storytest.OpenEditorIn(t, lang.English)
	s.Type("Kit has a kitchen. Nikita thanked Kit.")
	s.Press("ctrl+f")
	s.Type("Kit")
	s.Press("ctrl+r")
	s.Want("1 of 2 · whole words only")
	s.Type("Bo")
	s.Press("ctrl+a", "enter")
	s.Assert(s.ItemText(0) == "Bo has a kitchen. Nikita thanked Bo.", "the item has %q", s.ItemText(0))

	s.Press("ctrl+f")
	s.Type("kit")
	s.Press("ctrl+r")
	s.Want(text.FindNoWholeWord[lang.English])
	s.Press("ctrl+t", "x", "ctrl+a", "enter")
	s.Assert(s.ItemText(0) == "Bo has a xchen. Nixa thanked Bo.", "the item has %q", s.ItemText(0))
}

func TestEditor_CentresSecondLineOfTitle(t *testing.T) {
	s := storytest.OpenEditorIn(t, lang.English)
	s.Press("ctrl+home", "ctrl+f", "Village Hall", "esc", "backspace", "l", "enter")
	s.Type("On the budget")
	s.Assert(storytest.PointerAt(s, "On the budget").X > 25, "the line is not centred\n%s", s.Screen())
	s.Press("enter", "enter")
	s.Type("Plain text")
	s.Press("esc")
	subject := paper.Minutes(s.M()).Subject
	s.Assert(len(subject) > 0 && subject[len(subject)-1] == "On the budget", "the title has %q", subject)
	s.WantMinutes("Plain text")
}

// speechesWithNotes returns the events of a finished speech in the first item for each note.
func speechesWithNotes(notes ...string) (bodies []meeting.Body) {
	for i, note := range notes {
		id := "s" + story.MemberID(i)
		speech := meeting.NewSpeech{ID: id, Speaker: "Speaker " + string(rune('A'+i))}
		bodies = append(bodies, meeting.SpeechAdded{NewSpeech: speech, Item: story.ItemID(1)},
			meeting.SpeechNoted{Speech: id, Note: note, Markup: true})
	}
	return bodies
}

func TestEditor_EditsNoteOfSpeechInPlace(t *testing.T) {
	s := storytest.OpenEditorIn(t, lang.English,
		speechesWithNotes("Rent is **too** high.", "Two points\n- roof\n- door")...)
	clickBefore(s, "high")
	s.Type("very, 12%, ")
	s.WantNot("The record says")
	clickBefore(s, "door")
	s.Type("front ")
	s.Press("esc")

	m := s.M()
	for i, want := range []string{"Rent is **too** very, 12%, high.", "Two points\n- roof\n- front door"} {
		speech := m.Speeches[i]
		s.Assert(speech.Note == want, "the note is %q, want %q", speech.Note, want)
		s.Assert(m.Wording(meeting.SpeechKey(speech.ID)).Lines == nil, "speech %d is reworded", i)
	}
	s.Press("ctrl+z")
	s.Assert(s.M().Speeches[1].Note == "Two points\n- roof\n- door", "undo leaves %q", s.M().Speeches[1].Note)
}
