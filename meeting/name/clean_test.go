package name_test

import (
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
	"pgregory.net/rapid"

	"thuky/meeting/name"
	_ "thuky/meeting/seeded"
)

func TestClean(t *testing.T) {
	for _, c := range []struct{ desc, in, want string }{
		{"empty", "", ""},
		{"plain", "Vụ Hợp tác quốc tế", "Vụ Hợp tác quốc tế"},
		{"decomposed", norm.NFD.String("Vụ Hợp tác quốc tế"), "Vụ Hợp tác quốc tế"},
		{"white space", "\t Thanh  tra\r\nBộ\u00a0\u2003 ", "Thanh tra Bộ"},
		{"a colour", "\x1b[1;31mThanh tra\x1b[0m Bộ", "Thanh tra Bộ"},
		{"a colour, C1", "\u009b31mThanh tra", "Thanh tra"},
		{"window title sequence", "\x1b]0;hacked\x07Thanh tra\x1b]8;;x\x1b\\ Bộ", "Thanh tra Bộ"},
		{"unterminated sequence", "\x1b]0;Thanh tra", "0;Thanh tra"},
		{"a reset", "\x1bcThanh tra", "Thanh tra"},
		{"controls", "Thanh\x00 tra\x07 B\x7fộ\u0085", "Thanh tra Bộ"},
		{"a bidi override", "Thanh \u202etra\u202c", "Thanh tra"},
		{"zero width", "Th\u200ba\u2060n\ufeffh\u00ad t\u200dra", "Thanh tra"},
		{"zero width between letter and mark", "hoa\u200b\u0300", "hoà"},
		{"Persian non-joiner", "می\u200c\u200cروم", "می\u200cروم"},
		{"joiner after an Indic mark", "क्\u200dष ന്\u200d", "क्\u200dष ന്\u200d"},
		{"joined emoji", "👩🏽\u200d💻", "👩🏽\u200d💻"},
		{"joiner without a letter", "\u200dم \u200cم", "م م"},
		{"fillers", "\u3164\u115fA\ufe0f", "A"},
		{"invalid UTF-8", "Th\xffanh", "Th\ufffdanh"},
		{"punctuation is unchanged", "A & B: “x” – y/2 …", "A & B: “x” – y/2 …"},
	} {
		if got := name.Clean(c.in); got != c.want {
			t.Errorf("%s: Clean(%q) = %q, want %q", c.desc, c.in, got, c.want)
		}
	}
}

func TestJoiners_DoNotDistinguishNames(t *testing.T) {
	for _, key := range []func(string) string{name.Fold, name.Recorded, name.Search} {
		if with, without := key("علی\u200cرضا"), key("علیرضا"); with != without {
			t.Errorf("%q differs from %q", with, without)
		}
	}
}

func TestNormalizeText(t *testing.T) {
	for _, c := range []struct{ in, want string }{
		{"", ""},
		{"một\r\nhai\rba\u2028bốn", "một\nhai\nba\nbốn"},
		{"\n\n một  \n\n\thai\x1b[0m \n", "một\n\nhai"},
	} {
		if got := name.NormalizeText(c.in); got != c.want {
			t.Errorf("NormalizeText(%q) = %q, want %q", c.in, got, c.want)
		}
	}
}

// messyTextGenerator generates text that is rich in the characters that Clean,
// Fold and Search change.
func messyTextGenerator() *rapid.Generator[string] {
	piece := rapid.OneOf(
		rapid.SampledFrom([]string{
			"hoà", "hòa", "uỷ", "ủy", "quý", "KHOẺ", "Đoàn", "gì", "\u0300", "\u0323", " ", "  ", "\t", "\n", "-",
			" – ", "—", "\u200b", "\u202e", "\x1b[31m", "\x1b", "\u009b", "[", "m", "\x07", "\xff", "e\u0302\u0301",
			"İ", "ß", "م", "\u094d", "👩", "\u200c", "\u200d", "\u00a0", "Ǆ", "ﬀ",
		}),
		rapid.String(),
	)
	return rapid.Map(rapid.SliceOf(piece), func(s []string) string { return strings.Join(s, "") })
}

func TestCleanFoldSearch_Idempotent(t *testing.T) {
	for title, f := range map[string]func(string) string{
		"Clean": name.Clean, "NormalizeText": name.NormalizeText, "Fold": name.Fold, "Search": name.Search,
	} {
		t.Run(title, rapid.MakeCheck(func(t *rapid.T) {
			once := f(messyTextGenerator().Draw(t, "s"))
			if twice := f(once); twice != once {
				t.Fatalf("%q becomes %q", once, twice)
			}
		}))
	}
}

func TestCleanFoldSearch_IgnoreUnicodeForm(t *testing.T) {
	for title, f := range map[string]func(string) string{
		"Clean": name.Clean, "NormalizeText": name.NormalizeText, "Fold": name.Fold, "Search": name.Search,
	} {
		t.Run(title, rapid.MakeCheck(func(t *rapid.T) {
			s := messyTextGenerator().Draw(t, "s")
			if c, d := f(norm.NFC.String(s)), f(norm.NFD.String(s)); c != d {
				t.Fatalf("NFC gives %q, NFD %q", c, d)
			}
		}))
	}
}

func FuzzClean(f *testing.F) {
	for _, s := range []string{
		"", "Vụ Hợp tác quốc tế", "\x1b[31mA\x1b]0;x\x07", "a\n\tb\u202e", "\xff\u0301", "e\u0302\u0301",
	} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		line, text := name.Clean(s), name.NormalizeText(s)
		for _, got := range []string{line, text} {
			if !utf8.ValidString(got) || !norm.NFC.IsNormalString(got) {
				t.Errorf("%q gives %q, which is not UTF-8 in NFC", s, got)
			}
			if i := strings.IndexFunc(got, func(r rune) bool {
				return unicode.In(r, unicode.Cc, unicode.Cf) && r != '\n' && !name.IsZeroWidthJoinControl(r)
			}); i >= 0 {
				t.Errorf("%q gives %q, with a control or format character at %d", s, got, i)
			}
		}
		if strings.TrimSpace(line) != line || strings.Contains(line, "  ") || strings.Contains(line, "\n") {
			t.Errorf("%q gives %q, with spare spaces", s, line)
		}
		if name.Clean(line) != line || name.NormalizeText(text) != text {
			t.Errorf("cleaning %q a second time changes the result", s)
		}
	})
}
