package privacy_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// A lineFocus is a place in which the line waits for Enter, with an answer that it takes.
type lineFocus struct {
	bodies []meeting.Body
	keys   string
	answer string
}

func lineFocuses() map[string]lineFocus {
	return map[string]lineFocus{
		"count":     {story.Counting(5, 5, 3), "f4", "13"},
		"poll":      {storytest.OpenMotionBy(meeting.Poll), "5 end enter", "2-"},
		"roll call": {storytest.OpenMotionBy(meeting.RollCallVote), "5 end enter", "-"},
		"result":    {storytest.OpenMotionBy(meeting.ShowOfHands), "5 end enter enter", "4 1"},
		"picker":    {storytest.OpenNominations(1), "4 +", "Ada Quill"},
		"question":  {story.Begun(5, 5), "ctrl+q", ""},
	}
}

type opener func(*testing.T, []meeting.Body) *story.Story

func mirrored(t *testing.T, bodies []meeting.Body) *story.Story { return story.OpenMirrored(t, bodies) }

// inEveryFocus calls check in each focus. If isConfidential is true, the running item is confidential.
func inEveryFocus(t *testing.T, open opener, isConfidential bool, check func(*story.Story, lineFocus)) {
	t.Helper()
	for name, f := range lineFocuses() {
		t.Run(name, func(t *testing.T) {
			bodies := f.bodies
			if isConfidential {
				item := story.Open(t, bodies).M().RunningItem().ID
				bodies = append(slices.Clip(bodies), meeting.ConfidentialitySet{Item: item, Confidential: true})
			}
			check(open(t, bodies).Press(story.Keys(f.keys)...), f)
		})
	}
}

// typeUnseen types typed, and fails the test if the screen has the start of the marker after any key.
func typeUnseen(s *story.Story, typed string) {
	s.T.Helper()
	for _, r := range typed {
		s.Type(string(r))
		s.WantNot("zq")
	}
}

func TestLine_IsHiddenUntilCtrlR(t *testing.T) {
	t.Parallel()
	inEveryFocus(t, mirrored, false, func(s *story.Story, _ lineFocus) {
		typeUnseen(s, "zqx left, at 3")
		s.WantHiddenWords(4)
		s.Press("ctrl+r").WantStrip("zqx left, at 3")
		s.Press(".", "enter").WantNot("zq")
		s.Press("So did zqx.").WantStrip("So did zqx.") // as in the editor, it lasts for the item
		s.Press("ctrl+r").WantNot("zq")
		s.Press("enter")
		typeUnseen(s, "And zqx.")
	})
}

func TestLine_IsHiddenInPickerBeforeOpening(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Created(5)).Show(ui.AttendanceScreen)
	s.Press("zqx").WantNot("zq")
	s.Press("ctrl+r").WantStrip("zqx")
}

func TestLine_StaysRevealedAfterItsFirstWord(t *testing.T) {
	t.Parallel()
	inEveryFocus(t, mirrored, false, func(s *story.Story, _ lineFocus) {
		s.Press("zqx", "ctrl+r").WantStrip("zqx")
		s.Press(" has left.").WantStrip("zqx has left.")
	})
}

func TestLine_IsRevealedWithItemsWriting(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Counting(5, 5, 3)).Show(ui.AgendaScreen).Press("Mở đầu.", "ctrl+r", "esc", "f4")
	s.Press("Rồi zqx.").WantStrip("Rồi zqx.")
}

func TestLine_IsShownIfRoomMayReadWriting(t *testing.T) {
	t.Parallel()
	inEveryFocus(t, storytest.OpenShowingWriting, false, func(s *story.Story, _ lineFocus) {
		s.Press("zqx").WantStrip("zqx")
		s.Press(" has left.").WantStrip("zqx has left.")
	})
}

func TestLine_IsHiddenInConfidentialItemUntilCtrlR(t *testing.T) {
	t.Parallel()
	inEveryFocus(t, storytest.OpenShowingWriting, true, func(s *story.Story, _ lineFocus) {
		typeUnseen(s, "zqx has left.")
		s.Press("ctrl+r").WantStrip("zqx has left.")
		s.Press("enter")
		typeUnseen(s, "So did zqx.")
		wantOnlyConfidential(s.Press("enter"))
	})
}

func TestLine_DoesNotCarryConfidentialTextThroughMenu(t *testing.T) {
	t.Parallel()
	inEveryFocus(t, mirrored, true, func(s *story.Story, _ lineFocus) {
		s.Type("zqx has left.")
		if s.App.Controls().Gathered() != "" { // the text of a field stays with its dialog
			wantOnlyConfidential(s.Press("f2"))
		}
	})
}

func TestLine_IsHiddenInQuestionAboutConfidentialText(t *testing.T) {
	t.Parallel()
	s := storytest.OpenShowingWriting(t, storytest.AfterClosedSession()).Press(story.Keys("1 end up ctrl+left")...)
	s.WantStrip(text.PublishAsk[lang.Vietnamese])
	typeUnseen(s, "zqx has left.")
}

func TestLine_NeverShowsConfidentialAnswer(t *testing.T) {
	t.Parallel()
	inEveryFocus(t, storytest.OpenShowingWriting, true, func(s *story.Story, f lineFocus) {
		if f.answer == "" {
			return
		}
		s.Type(f.answer)
		for range 2 {
			s.WantStrip(text.StripHidden.In(lang.Vietnamese, 0)[len("0"):])
			s.Assert(!strings.Contains(s.Strip(), f.answer), "the strip shows the answer")
			s.Press("ctrl+r")
		}
	})
	strip := func(sign string) string {
		s := story.OpenMirrored(t, append(storytest.OpenMotionBy(meeting.RollCallVote),
			meeting.ConfidentialitySet{Item: story.ItemID(1), Confidential: true}))
		return s.Press(story.Keys("5 end enter")...).Press(sign).Strip()
	}
	if inFavour, against := strip("+"), strip("-"); inFavour != against {
		t.Errorf("the room can tell\n%s\nfrom\n%s", inFavour, against)
	}
}

func TestLine_NeverShowsPrivateNote(t *testing.T) {
	t.Parallel()
	inEveryFocus(t, storytest.OpenShowingWriting, false, func(s *story.Story, _ lineFocus) {
		typeUnseen(s, "It rained. // zqx")
		s.Press("ctrl+r").WantNot("zq")
		s.Press("enter", "enter").WantNot("zq")
		s.Assert(strings.Contains(savedNotes(s), "zqx") && !hasPublicMarker(s), "the note is lost or public")
	})
}

func TestLine_NeverShowsPastedPrivateNote(t *testing.T) {
	t.Parallel()
	for _, pasted := range []string{"It rained.\n// zqx", "// zqx\nIt rained."} {
		s := storytest.OpenShowingWriting(t, story.Counting(5, 5, 3)).Press("f4")
		s.Paste(pasted)
		s.WantStrip("It rained.")
		for _, key := range []string{"f9", "f9", "enter", "f9"} {
			s.WantNot("zq")
			s.Press(key)
		}
		s.WantNot("zq")
		s.Assert(strings.Contains(savedNotes(s), "zqx") && !hasPublicMarker(s), "the note is lost or public")
		s.Assert(strings.Contains(storytest.PrintedMinutes(s), "It rained."), "the text is lost")
	}
}

func TestLine_NeverShowsSealedMarksUnasked(t *testing.T) {
	t.Parallel()
	sealed := append(story.WithRule(func(r *meeting.Rule) { r.Sealed = true }),
		meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}, meeting.PapersIssued{Round: "r1", Issued: 5})
	for _, typed := range []string{"13", "139", "13w", "13we"} {
		s := storytest.OpenShowingWriting(t, sealed).Press("f4", typed)
		s.Assert(!strings.Contains(s.Strip(), "13") && !strings.Contains(s.Strip(), "1 3"), "%q can be read", typed)
	}
}

func TestLine_StripShowsNewName(t *testing.T) {
	t.Parallel()
	story.OpenMirrored(t, storytest.OpenNominations(1)).Show(ui.NominationsScreen).Press("Ada Quill").
		WantStrip("Ada Quill")
}

func TestLine_StripSaysThatItWasRefused(t *testing.T) {
	t.Parallel()
	for _, isConfidential := range []bool{false, true} {
		inEveryFocus(t, mirrored, isConfidential, func(s *story.Story, _ lineFocus) {
			before := s.Press("zqx").Screen()
			if dialog.TraitsOf(s.App.Controls().Dialog()).NameBox.List != "" { // it minutes the line, and asks
				s.Press("enter").WantNot("zq")
				s.Want("Ctrl+N")
				return
			}

			s.WantNoEvents(func() { s.Press("enter") })
			s.WantNot("zq")
			isNew := func(sign string) bool {
				return strings.Contains(s.Screen(), sign) && !strings.Contains(before, sign)
			}
			saysRefused := isNew(story.Truncate(text.LineRefused[lang.Vietnamese], 20))
			asks := isNew(text.WhatWasDecided[lang.Vietnamese])
			if form := dialog.FormIn(s.App.Controls().Dialog()); isConfidential && form != nil {
				asks = form.UsesForQuestion("down") && isNew(text.ConfidentialHidden[lang.Vietnamese])
			}
			s.Assert(saysRefused || asks || (!isConfidential && isNew("! ")),
				"the strip does not say that the line waits")
		})
	}
}

func TestLine_IsHiddenInPickerAfterArrow(t *testing.T) {
	t.Parallel()
	typeUnseen(mirrored(t, story.Begun(5, 5)).Press("f7", "w", "down"), "zqx")
}

func TestLine_CanBeLeftDuringCorrection(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Counting(5, 5, 3, "aa-", "a-a")).Show(ui.VoteScreen).Press("enter")
	s.Choose(text.CorrectThis).Press("enter", "1", "enter", "So did zqx.", "esc")
	s.Assert(s.App.Controls().Gathered() == "So did zqx.", "the sentence is lost without a warning")
	s.Press("esc").Assert(s.App.Controls().Gathered() == "", "the sentence blocks every key")
}
