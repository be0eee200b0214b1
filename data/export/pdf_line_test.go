package export

import "testing"

func TestBreakLines_StartsNoLineWithDash(t *testing.T) {
	word := func(text string) pdfWord {
		width := float64(len(text))
		return pdfWord{pieces: []pdfPiece{{text: text, width: width}}, width: width, spaces: " ", gap: 1}
	}
	words := []pdfWord{word("Ke"), word("hoach"), word("-"), word("Tai"), word("chinh")}
	for width := 7.0; width < 20; width++ {
		for _, line := range breakLines(words, width, 0, 1) {
			if line.words[0].isDash() || line.width > width {
				t.Errorf("at width %g, a line is %v", width, line)
			}
		}
	}
}
