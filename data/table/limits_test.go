package table_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
	data "thuky/data/table"
)

func TestParse_RefusesWorkbookBeyondLimits(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	const farCell = `<row><c r="GR1"><v>1</v></c></row>`
	const shortRow = `<row><c><v>1</v></c></row>`
	longText := `<row><c t="str"><v>` + strings.Repeat("a", 30_000) + `</v></c></row>`
	for name, test := range map[string]struct {
		sheets int
		rows   string
		want   error
	}{
		"worksheets":       {2_001, "", data.ErrManySheets},
		"gaps within rows": {3, strings.Repeat(farCell, 14_000), data.ErrManyCells},
		"merged text":      {1, longText + strings.Repeat(shortRow, 9) + `<mergeCell ref="A1:GR10"/>`, data.ErrBomb},
		"merged formulas": {
			1,
			`<row><c><f/></c></row>` + strings.Repeat(shortRow, 3_000) +
				strings.Repeat(`<mergeCell ref="A1:A3001"/>`, 3_000),
			data.ErrManyCells,
		},
		"attributes": {1, `<row ` + strings.Repeat(`a="" `, 1<<20) + `/>`, data.ErrDamaged},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := data.Parse(workbookWithSheets(t, test.sheets, test.rows), data.Auto)
			if !errors.Is(err, test.want) {
				t.Errorf("got %v, want %v", err, test.want)
			}
		})
	}
}

func TestParse_ListsEachColumnOnce(t *testing.T) {
	t.Parallel()
	xml := strings.Repeat(`<col min="2" max="3" hidden="1"/>`, 3) +
		`<row>` + strings.Repeat(`<c r="A1"><v>1</v></c>`, 3) + `</row>`
	sheets, err := data.Parse(workbookWithSheets(t, 1, xml), data.Auto)
	must(t, err)
	hidden, numbers := sheets[0].HiddenColumns, sheets[0].Lines[0].Numbers
	if !slices.Equal(hidden, []int{1, 2}) || !slices.Equal(numbers, []int{0}) {
		t.Errorf("hidden columns %v, numeric columns %v", hidden, numbers)
	}
}
