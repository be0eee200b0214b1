package voting_test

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
)

func TestSeats_StatedNumberIsShownAndNotAsked(t *testing.T) {
	s := storytest.PasteAgenda(t, lang.English, "annual", "1. Welcome").Open().GoTo(ui.AgendaScreen)
	s.Paste("1. Election of 2 directors\n2. Election of Treasurer for 3 years\n3. Election of Bosun for 3 years")
	s.Want("Vote: Directors · 2 seats", "Vote: Treasurer · 1 seat", "Vote: Bosun · How many seats?")
	s.WantNot("to be confirmed")

	s = storytest.PasteAgenda(t, lang.English, "annual", "1. Election of 2 directors").Begin(1).Open()
	storytest.WantStep(s, lang.English, text.DueNominate, "Directors · 2 seats")
	s.Press("f4").Want("Nominate: Directors")

	previewAgenda(t, lang.Vietnamese, "dai hoi cua hoi", "1. Bầu 02 Phó Chủ tịch\n2. Bầu 7 ủy viên BCH").
		Press("f4").Want("Phó Chủ tịch · chọn 2", "Ủy viên Ban Chấp hành · chọn 7")
}

// nominatingTreasurer returns a story whose picker has just taken the given nominees.
func nominatingTreasurer(t *testing.T, nominees ...string) *story.Story {
	t.Helper()
	s := storytest.PasteAgenda(t, lang.English, "annual", "1. Election of Treasurer", "2. Kites").Begin(1).Open()
	s.Press("f4")
	for _, nominee := range nominees {
		s.Press(nominee, "enter")
	}
	return s
}

func TestNomineePicker_MinusWithdrawsSelectedNominee(t *testing.T) {
	s := nominatingTreasurer(t, "boris", "cleo", "dev").Press("down", "down")
	s.Want("▸ ✓ Boris Quill")
	s.Assert(strings.Contains(s.Footer(), "withdraw"), "the footer names no key for withdrawing")

	m := s.Sign("-").Press("f4").M()
	got := meeting.Names(m.Candidates(m.Titles[0]))
	s.Assert(slices.Equal(got, []string{"Cleo Vane", "Dev Marsh"}), "the candidates are %q", got)
}

func TestNomineePicker_MinusAsksWhoUnlessNomineeIsSelected(t *testing.T) {
	for _, keys := range [][]string{nil, {"down"}} { // Alma is no nominee
		s := nominatingTreasurer(t, "boris", "cleo").Press(keys...).Sign("-")
		m := s.Press("boris", "enter", "f4").M()
		got := meeting.Names(m.Candidates(m.Titles[0]))
		s.Assert(slices.Equal(got, []string{"Cleo Vane"}), "the candidates are %q", got)
	}
}
