package internal_test

import (
	"testing"

	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/sheet"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

func TestLooksLikeFormula_IgnoresNegativeNumbers(t *testing.T) {
	t.Parallel()
	for _, s := range []string{"-2,5", "-1.000", "-5%", "1", ""} {
		if sheet.LooksLikeFormula(s) {
			t.Errorf("%q is taken for a formula", s)
		}
	}
}

func TestParseNumber_AcceptsOnlyPrintedForms(t *testing.T) {
	t.Parallel()
	for s, want := range map[string]float64{
		"0":            0,
		"09":           9,
		"13":           13,
		"1.234":        1234,
		"1.234.567,25": 1234567.25,
		"982,5":        982.5,
		"-2,5":         -2.5,
		"−2,5":         -2.5,
		"92,31%":       .9231,
		"100%":         1,
		"0,5":          .5,
	} {
		f, ok := sheet.ParseNumber(layout.TypographyOf(paper.Document{}), s)
		if !ok || f.Value() != want {
			t.Errorf("%q is %v, %v", s, f, ok)
		}
	}
	for _, s := range []string{
		"", "-", "%", "005", "1,2,3", "1.23", "1.2345", "12345.678", "1,", ",5", "1 000", "1e3", "0x1", "Inf", "NaN",
		"12/13", "1234567890123456", "١",
	} {
		if f, ok := sheet.ParseNumber(layout.TypographyOf(paper.Document{}), s); ok {
			t.Errorf("%q is the number %v", s, f)
		}
	}
}

func TestParseNumber_EnglishSeparators(t *testing.T) {
	t.Parallel()
	english := layout.TypographyOf(paper.Document{Lang: lang.English})
	for s, want := range map[string]float64{
		"1,000": 1000, "982.5": 982.5, "-2.5": -2.5, "88.89%": .8889, "1,234.5": 1234.5,
	} {
		if f, ok := sheet.ParseNumber(english, s); !ok || f.Value() != want {
			t.Errorf("%q is %v, %v", s, f, ok)
		}
	}
	if f, ok := sheet.ParseNumber(english, "1.000,5"); ok {
		t.Errorf("a Vietnamese number is %v", f)
	}
}
