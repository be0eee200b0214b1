package minutes

import (
	"slices"
	"testing"

	"thuky/meeting/paper/document"
)

func TestLabelAnnexes_GivesEachItsOwnNumeral(t *testing.T) {
	for _, c := range []struct{ titles, want []string }{
		{[]string{"Báo cáo"}, []string{"Phụ lục"}},
		{[]string{"Phụ lục 3: Thu chi"}, []string{"Phụ lục 3"}},
		{[]string{"Phụ lục A. Thu chi", "Báo cáo"}, []string{"Phụ lục A", "Phụ lục II"}},
		{[]string{"Báo cáo", "PHỤ LỤC I: Thu chi"}, []string{"Phụ lục I", "Phụ lục II"}},
	} {
		var annexes []document.Annex
		for _, title := range c.titles {
			annexes = append(annexes, document.Annex{Title: title})
		}
		if got := labelAnnexes(annexes); !slices.Equal(got, c.want) {
			t.Errorf("%q are labelled %q, want %q", c.titles, got, c.want)
		}
	}
}
