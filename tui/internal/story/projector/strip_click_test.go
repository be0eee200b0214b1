package projector_test

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/story/storytest"
)

func TestStrip_ButtonInFurtherRowTakesClick(t *testing.T) {
	h := storytest.PasteAgenda(t, lang.English, "trustees", "1. Minutes of the previous meeting", "2. Roof")
	s := h.Begin(1).Open()
	s.Resize(80, 24)
	s.Press("f9", "f4")
	s.Assert(!strings.Contains(s.LineWith("[ F6 "), "[ F4 "), "the buttons share a row")

	storytest.ClickText(s, "[ F6 ")
	s.Want("Note ›")
}
