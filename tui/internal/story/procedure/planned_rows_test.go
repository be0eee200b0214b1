package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestNextStep_AsksForElectionsWhoseItemWasRemoved(t *testing.T) {
	s := planOwnAgenda(t, "annual", "1. Nominations", "2. Elections", "3. Close").Press("home", "f4")
	s.SelectItem(1).Press("delete", "home", "enter")
	storytest.WantStep(s, lang.English, text.DueElections, "Nominations")
}

func TestMotionRow_FollowsItemUnlessEdited(t *testing.T) {
	s := planOwnAgenda(t, "board", "1. Approval of the budget", "2. Roof", "3. Gate").Press("f4", "home", "ctrl+e")
	s.Fill("Adoption of the plan")
	s.SelectItem(1).Press("f5", "ctrl+e").Fill("New roof")
	s.SelectItem(2).Press("f5", "down", "enter", "That it be oiled", "f4", "up", "ctrl+e").Fill("Old gate")
	wantRows(s, "1 Motion: That the plan be adopted", "2 Motion: New roof", "3 Motion: That it be oiled")
	s.Press("down", "ctrl+up", "ctrl+up", "delete")
	wantRows(s, "1 Motion: That the plan be adopted", "2 Motion: New roof")
}

func TestNextStep_PutsEachMotionRow(t *testing.T) {
	s := holdOwnAgenda(t, "board", "1. To approve the accounts", "2. That the fee be raised", "3. Close")
	for _, motion := range []string{"To approve the accounts", "That the fee be raised"} {
		storytest.WantStep(s, lang.English, text.DueMotion, motion)
		s.WantNoEvents(func() { s.Press("f4").Want("▸ Result") })
		s.Press("+", "enter").Declare().WantMinutes(motion[5:])
		storytest.PressNextUntil(s, "Start item")
		s.Press("f4")
	}
	s.Assert(len(s.M().Rounds) == 2, "%d motions were put", len(s.M().Rounds))
}

func TestMotionRow_TakesWordsAfterLabel(t *testing.T) {
	s := planOwnAgenda(t, "board", "1. Motion: that the fee be raised to £45", "2. Motion: buy a kettle").Press("f4")
	wantRows(s, "1 Motion: That the fee be raised to £45", "2 Motion: Buy a kettle")
}

func TestNextStep_ReadsNoItemName(t *testing.T) {
	s := planOwnAgenda(t, "board", "1. Approval of the budget", "2. Close")
	s.Press("down", "delete", "f4", "home", "enter")
	storytest.WantStep(s, lang.English, text.DueItem, "2", "Close")
}

func TestDelete_OnlyDeletesTextInDialog(t *testing.T) {
	for _, item := range []string{"Approval of the budget", "Election of Chair", "To elect a bosun", "Elections"} {
		s := holdOwnAgenda(t, "annual", "1. "+item, "2. Close").Press("f4")
		open := s.App.Controls().Dialog()
		s.WantNoEvents(func() { s.Press("delete", "delete") })
		s.Assert(open != nil && s.App.Controls().Dialog() == open, "under %q, Del closed the dialog", item)
	}
}

func TestMotionKey_ProposesWordsOfItem(t *testing.T) {
	s := holdOwnAgenda(t, "board", "1. New roof", "2. Gate", "3. Close")
	s.Resize(120, 32)
	s.Want("F5 motion", "Shift+F5 election")
	s.Press("f5", "f5", "+", "enter").Declare().Show(ui.AgendaScreen).SelectItem(1).
		Press("enter", "f5", "That it be oiled", "f5", "+", "enter").Declare()
	rounds := s.M().Rounds
	got := []string{rounds[0].Subject, rounds[1].Subject}
	s.Assert(slices.Equal(got, []string{"New roof", "That it be oiled"}), "the motions are %q", got)
}

func TestElectionKey_OffersItemOfItsOwn(t *testing.T) {
	page := storytest.TypeOnEmptyPage(t, lang.English, "Present: Alma Reed (chair), Boris Quill, Cleo Vane",
		"# The roof", "It leaks.")
	for _, s := range []*story.Story{holdOwnAgenda(t, "annual", "1. The roof", "2. Election of Chair"), page} {
		s.Press("shift+f5", "Steward").WantRow("Under item", "The roof")
		s.Answer(text.UnderItem, "A new item").Press("f4")
		storytest.PressNextUntil(s, "Nominate for Steward")
		s.Press("f4", "cleo", "enter", "f4", "f4", "enter")
		m := storytest.LastMeeting(s)
		s.Assert(len(m.Rounds) == 1, "there are %d votes", len(m.Rounds))
		under := m.Item(m.VotedUnder(m.Rounds[0])).Name
		s.Assert(under == "Election: Steward", "the election is under %q", under)
	}
}

func TestMotionRow_AppendsNoNames(t *testing.T) {
	const elects = "Bầu Đoàn Chủ tịch, Đoàn Thư ký, Ban Thẩm tra tư cách đại biểu"
	s := holdOwnAgenda(t, "dai-hoi", "1. "+elects, "2. Bầu Đoàn Chủ tịch và Ban Kiểm tra", "3. Bế mạc")
	s.Press("f4", "+", "enter").Declare()
	storytest.PressNextUntil(s, "Put the motion: Bầu Đoàn Chủ tịch và")
	s.Press("f4", "+", "enter").Declare()
	for _, r := range s.M().Rounds {
		s.Assert(!strings.Contains(r.Subject, "Flo"), "the motion is %q", r.Subject)
	}
	s.Assert(len(s.M().Rounds) == 2, "%d motions were put", len(s.M().Rounds))
}

func TestCorrection_TakesNameOfRemovedElection(t *testing.T) {
	s := holdOwnAgenda(t, "annual", "1. Election of the Treasurer", "2. Close")
	s.Press("f4", "cleo", "enter", "f4", "f4", "enter", "f8", "enter").Choose(text.CorrectThis)
	s.Press("Treasurer", "enter", "name of the", "enter", "ctrl+u", "Vice-Chair", "f4", "enter")
	wantElections(s, s.M(), "Vice-Chair 1")
}
