package name

import (
	"strings"
	"testing"
	"unicode"

	"pgregory.net/rapid"
)

func TestFastPath_MatchesSlowPath(t *testing.T) {
	for r := range rune(0x3000) {
		if s := "a" + string(r) + "b"; Clean(s) != cleanSlow(s) || Search(s) != searchSlow(s) {
			t.Errorf("%U: %q and %q, %q and %q", r, Clean(s), cleanSlow(s), Search(s), searchSlow(s))
		}
	}
	rapid.Check(t, func(t *rapid.T) {
		piece := rapid.SampledFrom([]string{
			"Ủy", " ", "ban", "Đoàn", "-", " – ", "“", "İ", "ß", "ŉ", "ſ", "\u0300", "…", "Ơ", "8", "\t", "ỹ", "\u200b",
		})
		s := strings.Join(rapid.SliceOf(piece).Draw(t, "s"), "")
		if Clean(s) != cleanSlow(s) || Search(s) != searchSlow(s) {
			t.Fatalf("%q: %q and %q, %q and %q", s, Clean(s), cleanSlow(s), Search(s), searchSlow(s))
		}
	})
}

func TestFoldRune_MatchesUnicodeTables(t *testing.T) {
	for r := range rune(0x3100) {
		want := unicode.ToLower(r)
		if unicode.Is(unicode.Pd, r) || r == '\u2212' || r == '\u2043' {
			want = '-'
		}
		if got := foldRune(r); got != want {
			t.Errorf("%U is folded to %U, want %U", r, got, want)
		}
	}
}

func BenchmarkSearch(b *testing.B) {
	for b.Loop() {
		Search("Phòng Giáo dục và Đào tạo số 12")
	}
}
