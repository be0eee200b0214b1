package procedure_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// stepTo takes the next step, and skips its dialog, until F4 offers the step with the given label.
func stepTo(s *story.Story, label string) *story.Story {
	s.T.Helper()
	for range 8 {
		if strings.Contains(s.Footer(), label) {
			return s
		}
		s.Press("f4").Skip()
	}
	s.Want(label)
	return s
}

// ownersOf returns the owner of each action of m.
func ownersOf(m *meeting.Meeting) (owners string) {
	for _, a := range m.Actions {
		owners += "[" + a.Owner + "]"
	}
	return owners
}

func TestNextStep_ListsActionsWithoutOwner(t *testing.T) {
	t.Parallel()
	h := awardsConference(t, lang.Vietnamese)
	for i, words := range []string{"Đề nghị Cục Thủy lợi xây dựng đề án.", "Hoan nghênh các đơn vị.", "Mua máy in."} {
		action := meeting.NewAction{ID: meeting.ID(fmt.Sprint("d", i)), Text: words}
		h.Record(meeting.ActionGiven{NewAction: action})
	}
	s := stepTo(openDraft(h).Story, "3 actions without an owner")
	s.Press("f4").Want("[ ] Đề nghị Cục Thủy lợi", "Owner: Cục Thủy lợi", "·  Mua máy in", "press -")

	s.Press("ctrl+a", "down", "-", "down", "space", "enter").WantNot("without an owner")
	s.Assert(ownersOf(s.M()) == "[Cục Thủy lợi][]", "the owners are %s", ownersOf(s.M()))
	storytest.WantText(t, textOf(s.M(), "minutes"), "Hoan nghênh các đơn vị.")
	storytest.WantText(t, textOf(s.M(), "follow-ups"), "!Hoan nghênh")

	s.Press("ctrl+z")
	s.Assert(ownersOf(s.M()) == "[][][]", "after one undo, the owners are %s", ownersOf(s.M()))
	s.WantNoEvents(func() { s.Press("f4").Want(text.OwnersTitle[lang.English]); s.Press("space").Skip() })
	s.WantNot("without an owner")
}

func TestAction_FormOffersPeriodAsDeadline(t *testing.T) {
	s := story.Open(t, storytest.AtReport()).Press("Xây dựng phần mềm trong quý II/2021", "ctrl+d", "up", "ctrl+d")
	s.Assert(s.M().Actions[0].Due == "", "the action is due in %s", s.M().Actions[0].Due)

	storytest.FocusField(s, text.ActionDue[lang.Vietnamese])
	due := s.Press("right", "f4", "esc").M().Actions[0].Due
	s.Assert(due == "quý II/2021", "the action is due in %q", due)
}

func TestAction_WithOwnerAtEndKeepsTaskInNextMeeting(t *testing.T) {
	t.Parallel()
	const task = "Repairs: the loose handrail is to be reported to the county."
	s := storytest.PasteAgenda(t, lang.English, "board", "1. Welcome", "2. Matters arising", "3. Footbridge").
		Begin(1, 3).Open()
	s.Press(task+" Action: Clerk", "enter", "esc")
	boldLabel := fmt.Sprint(document.Run{Text: "Action:", Bold: true})
	storytest.WantText(t, storytest.PrintedMinutes(s), strings.TrimPrefix(task, "Repairs:"), boldLabel)

	bodies, err := fixture.NextMeeting(s.M(), s.Backend.NewID)
	s.Assert(err == nil, "there is no next meeting: %v", err)
	actions := storytest.BuildMeeting(t, bodies).Actions
	s.Assert(len(actions) == 1, "%d actions are carried", len(actions))
	s.Assert(strings.HasPrefix(actions[0].Text, task) && actions[0].Owner == "Kit Moss", "got %+v", actions[0])
}
