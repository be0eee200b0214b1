package markup_test

import (
	"testing"

	"thuky/meeting/markup"
)

func TestCutPrivateMark_AcceptsTypedAndPastedMarkers(t *testing.T) {
	for line, want := range map[string]string{
		"// ask": "ask", "  - //ask": "ask", "a) // ask": "ask", "•\t// ask": "ask", "o\t// ask": "ask",
		"1.\t// ask": "ask", "o // ask": "", "Roof // ask": "", "/ ask": "",
	} {
		if got, isPrivate := markup.CutPrivateMark(line); got != want || isPrivate != (want != "") {
			t.Errorf("CutPrivateMark(%q) = %q, %v, want %q", line, got, isPrivate, want)
		}
	}
}
