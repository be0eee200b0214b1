package devices

import (
	"strings"

	"charm.land/lipgloss/v2"
	"rsc.io/qr"
)

// CodeWidth is how many cells a code takes: an address has 25 squares at most, and a margin.
const CodeWidth = 25 + 2*margin

const margin = 2

// Code draws an address as a QR code, two squares in a cell. In capitals it needs fewer.
func Code(address string) (lines []string) {
	code, err := qr.Encode(strings.ToUpper(address), qr.L)
	if err != nil { // longer than any address
		return nil
	}
	paper := lipgloss.NewStyle().Foreground(lipgloss.Color("#000000")).Background(lipgloss.Color("#ffffff"))
	signs := map[[2]bool]string{{false, false}: " ", {true, false}: "▀", {false, true}: "▄", {true, true}: "█"}
	for y := -margin; y < code.Size+margin; y += 2 {
		var b strings.Builder
		for x := -margin; x < code.Size+margin; x++ {
			b.WriteString(signs[[2]bool{code.Black(x, y), code.Black(x, y+1)}])
		}
		lines = append(lines, paper.Render(b.String()))
	}
	return lines
}
