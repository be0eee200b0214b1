package typing_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/story/storytest"
)

func TestAction_PrintsOwnerWhomItsSentenceOmits(t *testing.T) {
	s := typeUnderHeading(t, "Footbridge", "Action: Hana to paint the gate.")
	s.Press("The handrail is to be reported.", "ctrl+d", "up", "ctrl+d", "Dev Marsh", "f4", "esc")
	s.Press("The Hall Committee is to be asked.", "ctrl+d", "up", "ctrl+d", "Finance Committee", "f4", "f4", "esc")
	storytest.WantText(t, textUnderItem(s.M(), 2), "(Owner: Finance Committee)")

	const printed = "The handrail is to be reported. (Owner: Dev Marsh)"
	storytest.WantText(t, textUnderItem(s.M(), 2), printed, "!Hana Frost")

	closed := (&storytest.Sitting{T: t, M: s.M()}).Record(meeting.Closed{Draft: true})
	signed := closed.Copy().Record(paper.Sign(closed.M)...)
	storytest.WantText(t, storytest.PlainText(paper.KindNamed("full-record").Build(signed.M)[0]), printed)
}
