package teadriver

import (
	"cmp"
	"fmt"
	"html"
	"image/color"
	"os"
	"slices"
	"strings"

	uv "github.com/charmbracelet/ultraviolet"
)

// WriteSVG writes the screen to an SVG file. The file is for people to look at,
// not for tests to compare.
func (p *Program) WriteSVG(file string) {
	p.t.Helper()
	const cellWidth, cellHeight = 10, 20
	v := p.View()
	lines := strings.Split(v.Content, "\n")
	cells := uv.NewScreenBuffer(uv.NewStyledString(v.Content).Bounds().Dx(), len(lines))
	uv.NewStyledString(v.Content).Draw(cells, cells.Bounds())

	var b strings.Builder
	fmt.Fprintf(&b,
		`<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" `+
			`font-family="DejaVu Sans Mono, monospace" font-size="16">`+"\n",
		cells.Width()*cellWidth, cells.Height()*cellHeight)
	rect := func(x, y, width int, c color.Color) {
		fmt.Fprintf(&b, `<rect x="%d" y="%d" width="%d" height="%d" fill="%s"/>`+"\n", x*cellWidth, y*cellHeight,
			width*cellWidth, cellHeight, hexColour(c))
	}

	background := cmp.Or(v.BackgroundColor, color.Color(color.Black))
	for y := range lines {
		rect(0, y, cells.Width(), background)
		for x, cell := range cells.Line(y) {
			// Each cell is drawn separately, so that columns line up in any
			// font.
			fg, bg := cmp.Or(cell.Style.Fg, v.ForegroundColor, color.Color(color.White)), cell.Style.Bg
			if cell.Style.Attrs&uv.AttrReverse != 0 {
				fg, bg = cmp.Or(bg, background), fg
			}
			if v.Cursor != nil && v.Cursor.X == x && v.Cursor.Y == y {
				fg, bg = background, fg
			}
			if bg != nil {
				rect(x, y, cell.Width, bg)
			}

			if strings.TrimSpace(cell.Content) == "" {
				continue
			}
			// Terminals draw block characters themselves, without the font.
			if dots := slices.Index([]rune(" ▘▖▌▝▀▞▛▗▚▄▙▐▜▟█"), []rune(cell.Content)[0]); dots > 0 {
				for dot := range 4 {
					if dots>>dot&1 == 1 {
						fmt.Fprintf(&b, `<rect x="%d" y="%d" width="%d" height="%d" fill="%s"/>`+"\n",
							(2*x+dot/2)*cellWidth/2, (2*y+dot%2)*cellHeight/2, cellWidth/2, cellHeight/2, hexColour(fg))
					}
				}
				continue
			}

			weight := ""
			if cell.Style.Attrs&uv.AttrBold != 0 {
				weight = ` font-weight="bold"`
			}
			fmt.Fprintf(&b, `<text x="%d" y="%d" fill="%s"%s>%s</text>`+"\n",
				x*cellWidth, y*cellHeight+15, hexColour(fg), weight, html.EscapeString(cell.Content))
		}
	}

	b.WriteString("</svg>\n")
	if err := os.WriteFile(file, []byte(b.String()), 0o600); err != nil {
		p.t.Fatal(err)
	}
}

func hexColour(c color.Color) string {
	r, g, b, _ := c.RGBA()
	return fmt.Sprintf("#%02x%02x%02x", r>>8, g>>8, b>>8)
}
