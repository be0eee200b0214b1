package widget

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"
	"golang.org/x/text/unicode/norm"
	"pgregory.net/rapid"

	"thuky/tui/internal/widget/theme"
)

var testFrame = Frame{W: 40, H: 10, Theme: theme.New(theme.Dark, true, theme.TrueColour)}

// screenTextGen generates mostly Vietnamese text, including words that are
// longer than a line.
func screenTextGen() *rapid.Generator[string] {
	word := rapid.SampledFrom([]string{
		"Vụ", "Pháp", "luật", "nghĩa", "M̃ẫu", "tr̂̃ị", "á", "một-từ-rất-dài-không-có-dấu-cách", "2020", "…", "会议", "▸",
	})
	return rapid.Custom(func(t *rapid.T) string {
		return norm.NFC.String(strings.Join(rapid.SliceOfN(word, 0, 12).Draw(t, "words"),
			rapid.SampledFrom([]string{" ", " ", "  ", "\n"}).Draw(t, "gap")))
	})
}

func TestFit_HasExactWidth(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s, w := strings.ReplaceAll(screenTextGen().Draw(t, "s"), "\n", " "), rapid.IntRange(-1, 50).Draw(t, "w")
		for name, got := range map[string]string{
			"Fit":           Fit(s, w),
			"FitRight":      FitRight(s, w),
			"JoinLeftRight": JoinLeftRight(s, "12:00", w),
			"Divider":       Divider(testFrame.WithSize(w, 1), s),
		} {
			if name == "Divider" && w < 8 {
				continue // too narrow for a label
			}
			if n := ansi.StringWidth(got); n != max(0, w) || n != Width(got) {
				t.Fatalf("%s(%q, %d) has %d cells: %q", name, s, w, n, got)
			}
		}
		if kept := Fit(s, w); ansi.StringWidth(s) <= w && !strings.HasPrefix(kept, s) {
			t.Fatalf("%q fits, and became %q", s, kept)
		}
		if hasSplitCharacter(Fit(s, w)) || hasSplitCharacter(FitRight(s, w)) {
			t.Fatalf("a character of %q was split: %q", s, Fit(s, w))
		}
	})
}

// hasSplitCharacter reports whether s is invalid UTF-8 or starts with a
// combining mark that has no base letter.
func hasSplitCharacter(s string) bool {
	s = strings.TrimLeft(s, " ")
	r, _ := utf8.DecodeRuneInString(s)
	return !utf8.ValidString(s) || norm.NFC.PropertiesString(string(r)).CCC() != 0
}

func TestWrap_KeepsAllTextWithinWidth(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s, w := screenTextGen().Draw(t, "s"), rapid.IntRange(2, 60).Draw(t, "w")
		lines := Wrap(s, w)
		for _, l := range lines {
			if ansi.StringWidth(l) > w || hasSplitCharacter(l) {
				t.Fatalf("%q at %d: %q", s, w, l)
			}
		}
		if got, want := withoutSpaces(strings.Join(lines, "")), withoutSpaces(s); got != want {
			t.Fatalf("%q at %d became %q", s, w, lines)
		}
		if w >= 34 { // every word fits on a line
			got := strings.Join(strings.Fields(strings.Join(lines, " ")), " ")
			if want := strings.Join(strings.Fields(s), " "); got != want {
				t.Fatalf("a word was broken: %q became %q", want, got)
			}
		}
	})
	if got := Wrap("abc", 0); got != nil {
		t.Errorf("Wrap to width 0 = %q, want nil", got)
	}
	if got := Wrap("    Thời gian bắt đầu", 14); got[0] != "    Thời gian" || got[1] != "bắt đầu" {
		t.Errorf("the indent is %q", got)
	}
}

func withoutSpaces(s string) string { return strings.Join(strings.Fields(s), "") }

func checkBlockSize(t *rapid.T, block string, w, h int) {
	lines := strings.Split(block, "\n")
	if len(lines) != h {
		t.Fatalf("%d lines, not %d", len(lines), h)
	}
	for _, l := range lines {
		if n := ansi.StringWidth(l); n != w {
			t.Fatalf("%d cells, not %d: %q", n, w, ansi.Strip(l))
		}
	}
}

// barLengthInEighths returns the filled length of bar in eighths of a cell.
func barLengthInEighths(bar string) int {
	n := 0
	for _, c := range bar {
		for i, e := range append(eighthBlocks, "█") {
			if e == string(c) {
				n += i
			}
		}
	}
	return n
}

func TestThickBar_AccurateToAnEighth(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		whole, w := rapid.IntRange(-1, 100_000).Draw(t, "whole"), rapid.IntRange(-1, 200).Draw(t, "w")
		value := rapid.IntRange(0, max(1, whole+2)).Draw(t, "value")
		bar := ThickBar(value, whole, w)
		if n := ansi.StringWidth(bar); n != max(0, w) {
			t.Fatalf("ThickBar(%d, %d, %d) has %d cells", value, whole, w, n)
		}
		want := 0
		if whole > 0 && w > 0 {
			want = min(value, whole) * w * 8 / whole
		}
		if got := barLengthInEighths(bar); got != want {
			t.Fatalf("ThickBar(%d, %d, %d) is %d eighths long, not %d: %s", value, whole, w, got, want, bar)
		}
	})
	if got := ThickBar(13, 13, 20); got != strings.Repeat("█", 20) {
		t.Errorf("a full bar is %s", got)
	}
	if got := ThickBar(0, 13, 4); got != "····" {
		t.Errorf("an empty bar is %s", got)
	}
	if got := ThickBar(1, 16, 4); got != "▎···" {
		t.Errorf("a quarter of a cell is %s", got)
	}
}

func TestBigDigits_Rectangular(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := rapid.StringOfN(rapid.SampledFrom([]rune("0123456789:/- đ")), 0, 8, -1).Draw(t, "s")
		scale := rapid.IntRange(-1, 4).Draw(t, "scale")
		lines := BigDigits(s, scale)
		if len(lines) != 3*max(1, scale) {
			t.Fatalf("%d lines at scale %d", len(lines), scale)
		}
		for _, l := range lines {
			if ansi.StringWidth(l) != ansi.StringWidth(lines[0]) {
				t.Fatalf("%q at scale %d has lines of different widths:\n%s", s, scale, strings.Join(lines, "\n"))
			}
		}
	})
}

// No two glyphs look alike, and scaling preserves their shapes.
func TestBigDigits_DistinctAtEveryScale(t *testing.T) {
	for scale := 1; scale <= 3; scale++ {
		seen := map[string]rune{}
		for c := range digitGlyphs {
			drawn := strings.Join(BigDigits(string(c), scale), "\n")
			if other, ok := seen[drawn]; ok {
				t.Errorf("%q and %q look alike", c, other)
			}
			seen[drawn] = c
		}
	}
	if got := strings.Join(BigDigits("12", 1), "\n"); got != "▀█  ▀▀█\n █  █▀▀\n▀▀▀ ▀▀▀" {
		t.Errorf("12 is\n%s", got)
	}
	if got := strings.Join(BigDigits("1", 2), "\n"); got != "████  \n  ██  \n  ██  \n  ██  \n██████\n      " {
		t.Errorf("a large 1 is\n%s", got)
	}
}

func TestWrap_KeepsNoBreakSpaces(t *testing.T) {
	got := Wrap("tặng Cờ\u00a0thi\u00a0đua năm", 12)
	if !slices.Equal(got, []string{"tặng", "Cờ\u00a0thi\u00a0đua", "năm"}) {
		t.Errorf("%q", got)
	}
}

func TestFitBlock_HasExactSize(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		lines := strings.Split(screenTextGen().Draw(t, "s"), "\n")
		w, h := rapid.IntRange(1, 60).Draw(t, "w"), rapid.IntRange(1, 12).Draw(t, "h")
		checkBlockSize(t, FitBlock(lines, w, h), w, h)
		if w >= 6 && h >= 3 {
			checkBlockSize(t, Box(testFrame.WithSize(w, h), lines[0], lines), w, h)
		}
	})
}
