package typing_test

import (
	"fmt"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// waitingFocuses are the focuses of openFocus at which a sentence stays in the line until Enter.
var waitingFocuses = strings.Fields("nominees count poll roll-call consent tie question choice result")

func TestLine_EditingKeysEditSentence(t *testing.T) {
	t.Parallel()
	for _, focus := range waitingFocuses {
		t.Run(focus, func(t *testing.T) {
			s := openFocus(t, focus)
			events := len(s.M().Trail())

			s.WantNoEvents(func() {
				s.Press("he chair thankd", "left", "left", "right", "e", "home", "T", "end", " us all", "ctrl+w")
				s.Send(tea.KeyPressMsg{Code: tea.KeyBackspace, Mod: tea.ModCtrl})
				s.Type("D")
				s.Send(tea.KeyPressMsg{Code: tea.KeyBackspace, Mod: tea.ModShift | tea.ModNumLock})
				s.Type("Đơn.")
			})
			wantWrittenWhole(s, "The chair thanked Đơn.", events)
		})
	}
}

func TestLine_ModifiedEditingKeysWriteNothing(t *testing.T) {
	t.Parallel()
	const both = tea.ModCtrl | tea.ModShift
	s := openFocus(t, "count")
	events := len(s.M().Trail())

	s.Type("The seal was broken")
	for _, key := range []tea.KeyPressMsg{
		{Code: tea.KeyLeft, Mod: tea.ModShift},
		{Code: tea.KeyRight, Mod: both},
		{Code: tea.KeyHome, Mod: tea.ModCtrl},
		{Code: tea.KeyEnd, Mod: tea.ModShift},
		{Code: tea.KeyBackspace, Mod: both},
		{Code: 'f', Mod: tea.ModAlt},
		{Code: 'b', Mod: tea.ModAlt},
		{Code: 'd', Mod: tea.ModAlt},
	} {
		s.Send(key)
	}
	s.Type("intact.")

	wantWrittenWhole(s, "The seal was intact.", events)
}

func TestLine_KeypadKeysEqualTheirTwins(t *testing.T) {
	t.Parallel()
	keypad, twin := openFocus(t, "poll"), openFocus(t, "poll")
	before := storytest.RecordText(twin)

	twin.Type("5-\n//1\n4-\n")
	for _, code := range []rune{
		tea.KeyKp5, tea.KeyKpMinus, tea.KeyKpEnter, tea.KeyKpDivide, tea.KeyKpDivide, tea.KeyKp1, tea.KeyKpEnter,
		tea.KeyKp4, tea.KeyKpMinus, tea.KeyKpEnter,
	} {
		keypad.Send(tea.KeyPressMsg{Code: code, Mod: tea.ModNumLock})
	}

	got := storytest.RecordText(keypad)
	keypad.Assert(got != before && got == storytest.RecordText(twin), "the record is\n%s", got)
}

func TestLine_RefusedWordNeverJoinsNextSentence(t *testing.T) {
	t.Parallel()
	for _, focus := range waitingFocuses {
		t.Run(focus, func(t *testing.T) {
			s := openFocus(t, focus)
			events := len(s.M().Trail())

			s.Type("Break\nCy Cedar asked when.\n")
			minutes := storytest.MarkdownText(t, paper.Minutes(s.M()))
			s.Assert(strings.Contains(minutes, "\nBreak\n\nCy Cedar asked when.\n"), "the minutes are\n%s", minutes)
			s.Assert(otherEventsSince(s.M(), events) == nil, "the lines recorded %q", otherEventsSince(s.M(), events))
		})
	}
}

func TestLine_AnswerAfterRefusedWordCounts(t *testing.T) {
	t.Parallel()
	for focus, answer := range map[string]string{"count": "2", "nominees": "cedar", "result": "5 1"} {
		t.Run(focus, func(t *testing.T) {
			s, plain := openFocus(t, focus), openFocus(t, focus)
			events := len(s.M().Trail())

			s.Press("Break\n"+answer, "enter", "f4")
			plain.Press(answer, "enter", "f4")

			got, want := otherEventsSince(s.M(), events), otherEventsSince(plain.M(), events)
			s.Assert(want != nil && fmt.Sprint(got) == fmt.Sprint(want), "the answer recorded %q, want %q", got, want)
			s.Assert(s.ItemText(3) == "Break", "the item has %q", s.ItemText(3))
		})
	}
}

func TestPaste_KeepsNotesPrivateInEveryFocus(t *testing.T) {
	t.Parallel()
	for _, focus := range append([]string{"list", "attendance"}, waitingFocuses...) {
		t.Run(focus, func(t *testing.T) {
			s, plain := openFocus(t, focus), openFocus(t, focus)

			s.Paste("- // zqx first\rCy Cedar\t//zqx cell\rCleo Vane\r//zqx last")
			plain.Paste("Cy Cedar\t\rCleo Vane")
			s.Press("f4", "esc")
			plain.Press("f4", "esc")

			got := storytest.PrintedMinutes(s)
			s.Assert(got == storytest.PrintedMinutes(plain), "the notes have changed the minutes to %s", got)
			s.Assert(!storytest.HasMarker(storytest.RecordText(s)), "a note is recorded")
			notes := string(s.Backend.Drafts[story.MeetingID+"/"+ui.PrivateNotesDraftKey])
			s.Assert(strings.Count(notes, "zqx") == 3, "the saved notes are %s", notes)
		})
	}
}

func TestPaste_LeavesOutNotesWithoutMeeting(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, nil, story.StartAtHome).Press("+", "annual", "enter")

	s.Paste("1. Welcome\n// zqx\n2. Fees")
	s.Want(text.NoteNotPasted[lang.English])
	s.Want("Fees")
	s.WantNot("zqx")
}

func TestLine_KeepsSentenceThatFailsToSave(t *testing.T) {
	t.Parallel()
	speech := []meeting.Body{
		meeting.SpeechQueued{ID: "s1", Speaker: "Cy Cedar"},
		meeting.SpeechBegun{Speech: "s1"},
	}
	for _, events := range [][]meeting.Body{nil, speech} {
		s := story.OpenIn(t, lang.English, lineMeeting(events...)).Show(ui.NominationsScreen).Sign("+")
		s.Type("The seal was intact.")
		s.Backend.Fail(story.Failure{Err: story.ErrDisk})

		s.Press("enter", "Nobody objected.\n").Want(text.TypingRefused[lang.English])
		s.Press("esc").Want("The seal was intact.")
		s.WantNot("✓ Written", text.TypingRefused[lang.English])

		s.Backend.Fail()
		s.Type("The box was opened.\n")
		storytest.WantOnceInDocument(t, []paper.Document{paper.Minutes(s.M())}, "seal was intact", "box was opened")
	}
}
