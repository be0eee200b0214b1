package typeface_test

import (
	"path/filepath"
	"strings"
	"testing"

	"thuky/data/export/internal/kit"
	"thuky/data/export/internal/typeface"
)

func TestFontSet_SearchesFoldersOnlyIfNeeded(t *testing.T) {
	t.Parallel()
	fonts := typeface.NewFontSet(kit.FontDir(t, map[string][]byte{"a.ttf": nil}))
	fonts.SplitByFont("Hội nghị ₹ ✓ \u2011 שלום")
	if fonts.FontCount() != 1 {
		t.Errorf("%d fonts were listed, want only the built-in one", fonts.FontCount())
	}
}

func TestFontSet_PrefersKnownFonts(t *testing.T) {
	t.Parallel()
	ttf := kit.MakeFont(t, kit.ChineseLetters, nil)
	fonts := typeface.NewFontSet(kit.FontDir(t,
		map[string][]byte{"Brush.ttf": ttf, "SimSun.ttc": kit.FontCollection(ttf)}))
	if f := fonts.PathFor("王"); filepath.Base(f) != "SimSun.ttc" {
		t.Errorf("find = %+v", f)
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
