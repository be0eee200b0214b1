package render_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/tui/internal/roomview/letters"
)

func typesetDots(t *testing.T, size letters.Size, text string) (all [][2]int) {
	t.Helper()
	l, ok := size.Typeset(text)
	if !ok {
		t.Fatalf("%q cannot be set at x-height %d", text, size.XHeight)
	}
	for x, y := range l.Dots() {
		if x < 0 || x >= l.Width || y < -l.Ascent || y >= l.Descent {
			t.Fatalf("at x-height %d, %q has a dot at %d, %d, outside its bounds", size.XHeight, text, x, y)
		}
		all = append(all, [2]int{x, y})
	}
	return all
}

// No two letters look alike at any size. The exception is I, which looks like l
// in the font too.
func TestTypeset_LettersLookDifferent(t *testing.T) {
	const vietnamese = "aàảãáạăằẳẵắặâầẩẫấậbcdđeèẻẽéẹêềểễếệghiìỉĩíịklmnoòỏõóọôồổỗốộơờởỡớợpqrstuùủũúụưừửữứựvxyỳỷỹýỵ"
	const common, european = "fjwzäëïöüÿçñ", "åæøœłšžčćřőűąężșțğāēþ"
	inBothCases := func(s string) string { return s + strings.ReplaceAll(strings.ToUpper(s), "I", "") }
	for _, size := range append([]letters.Size{letters.Compact()}, letters.Sizes()...) {
		all := inBothCases(vietnamese+common) + "0123456789.,:;-()/%"
		if !size.IsCompact() {
			all += inBothCases(european) + "ß?!£€✓="
		}

		seen := map[string]rune{}
		for _, r := range all {
			look := fmt.Sprint(typesetDots(t, size, string(r)))
			if other, known := seen[look]; known {
				t.Errorf("at x-height %d, %c looks like %c", size.XHeight, r, other)
			}
			seen[look] = r
		}
	}
}

func TestTypeset_LettersDoNotOverlap(t *testing.T) {
	for _, size := range append([]letters.Size{letters.Compact()}, letters.Sizes()...) {
		for _, word := range []string{
			"Hiếu", "đổi", "Thứ trưởng", "Nguyễn Mỹ Lệ", "Zoë François Müller", "Đẩy", "ỉìị",
		} {
			seen := map[[2]int]bool{}
			for _, dot := range typesetDots(t, size, word) {
				if seen[dot] {
					t.Errorf("at x-height %d, two letters of %q share a dot", size.XHeight, word)
				}
				seen[dot] = true
			}
		}
	}
}

func TestTypeset_RejectsMissingGlyphs(t *testing.T) {
	for _, text := range []string{"Ông 中村", "Ольга", "a\u0361b", "e\u031b"} {
		if _, ok := letters.Sizes()[0].Typeset(text); ok {
			t.Errorf("%q was typeset despite a missing glyph", text)
		}
	}
}
