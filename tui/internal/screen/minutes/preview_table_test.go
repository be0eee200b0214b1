package minutes

import (
	"slices"
	"testing"

	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

func TestTypesetterCell_CacheNeverChangesLines(t *testing.T) {
	frame := widget.Frame{W: 80, H: 24, Theme: theme.New(theme.Dark, true, theme.TrueColour), Lang: lang.English}
	var cells []tableCell
	for _, text := range []string{"", "7", "For the motion"} {
		for _, width := range []int{5, 20} {
			for _, align := range []document.Align{document.Left, document.Center, document.Right} {
				cells = append(cells, tableCell{text, width, align, false}, tableCell{text, width, align, true})
			}
		}
	}

	shared := newTypesetter(frame, lang.English)
	for _, c := range slices.Repeat(cells, 2) {
		if got, want := shared.cell(c), newTypesetter(frame, lang.English).cell(c); !slices.Equal(got, want) {
			t.Errorf("%+v is drawn as %q after other cells, and as %q alone", c, got, want)
		}
	}
}
