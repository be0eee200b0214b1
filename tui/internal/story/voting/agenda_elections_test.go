package voting_test

import (
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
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
