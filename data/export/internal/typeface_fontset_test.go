package internal_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/typeface"
)

func TestFontSet_SearchesFoldersOnlyIfNeeded(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	fonts := typeface.NewFontSet(dir)
	fonts.SplitByFont("Hội nghị ₹ ✓ \u2011 שלום")
	if err := os.WriteFile(filepath.Join(dir, "a.ttf"), exporttest.MakeFont(t, exporttest.ChineseLetters, nil),
		0o600); err != nil {
		t.Fatal(err)
	}
	if fonts.SplitByFont("王")[0].Glyph == nil {
		t.Error("the folder was listed before any text needed it")
	}
}

func TestFontSet_PrefersKnownFonts(t *testing.T) {
	t.Parallel()
	brush := exporttest.MakeFont(t, map[rune]rune{'王': 'i'}, nil)
	simSun := exporttest.FontCollection(exporttest.MakeFont(t, exporttest.ChineseLetters, nil))
	width := func(files map[string][]byte) int {
		return typeface.NewFontSet(exporttest.FontDir(t, files)).SplitByFont("王")[0].Glyph.Width
	}
	got := width(map[string][]byte{"Brush.ttf": brush, "SimSun.ttc": simSun})
	if got != width(map[string][]byte{"SimSun.ttc": simSun}) || got == width(map[string][]byte{"Brush.ttf": brush}) {
		t.Error("the letter is not printed in SimSun")
	}
}

func TestNarrowestWidth_KeepsLineCount(t *testing.T) {
	t.Parallel()
	const s = "BAN TỔ CHỨC HỘI NGHỊ TỔNG KẾT CỤM THI ĐUA SỐ 1"
	lines, widest := typeface.TimesBold.MeasureWrapped(s, 12, 195)
	if lines != 2 {
		t.Fatalf("%d lines", lines)
	}
	narrow := typeface.TimesBold.NarrowestWidthForSameLineCount(s, 12, 195)
	if n, w := typeface.TimesBold.MeasureWrapped(s, 12, narrow+.01); n != 2 || w > widest {
		t.Errorf("balanced, it is %d lines of %.1f points; %.1f before", n, w, widest)
	}
	// A word that is wider than the column counts as exactly the column's
	// width.
	if got := typeface.TimesBold.NarrowestWidthForSameLineCount(strings.Repeat("Ư", 100), 14, 200); got > 200 {
		t.Errorf("a long word is %.1f points wide", got)
	}
}
