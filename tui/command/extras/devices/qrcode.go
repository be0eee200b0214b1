package devices

import (
	"strings"

	"charm.land/lipgloss/v2"
	"rsc.io/qr"
)

// QRCodeWidth is the width of a QR code in cells. The page's URL needs at most
// 25 modules, and there is a margin on each side.
const QRCodeWidth = 25 + 2*qrMargin

const qrMargin = 2

// QRCode draws address as a QR code, with two rows of modules in each line. It
// encodes the address in upper case, which makes the code smaller.
func QRCode(address string) (lines []string) {
	code, err := qr.Encode(strings.ToUpper(address), qr.L)
	if err != nil { // No address is long enough to cause this.
		return nil
	}
	style := lipgloss.NewStyle().Foreground(lipgloss.Color("#000000")).Background(lipgloss.Color("#ffffff"))
	blocks := map[[2]bool]string{{false, false}: " ", {true, false}: "▀", {false, true}: "▄", {true, true}: "█"}
	for y := -qrMargin; y < code.Size+qrMargin; y += 2 {
		var b strings.Builder
		for x := -qrMargin; x < code.Size+qrMargin; x++ {
			b.WriteString(blocks[[2]bool{code.Black(x, y), code.Black(x, y+1)}])
		}
		lines = append(lines, style.Render(b.String()))
	}
	return lines
}
