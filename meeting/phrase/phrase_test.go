package phrase

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting/lang"
	_ "thuky/meeting/seeded"
)

// TestStandard_ValidAndFillable checks that every standard text passes Check
// and shows the values that it is given.
func TestStandard_ValidAndFillable(t *testing.T) {
	seen := map[string]bool{}
	for _, p := range Standard() {
		if seen[p.Key] {
			t.Errorf("%s is defined twice", p.Key)
		}
		seen[p.Key] = true
		for _, n := range p.Free {
			if !strings.Contains(p.Text[lang.Vietnamese], "{"+n+"}") {
				t.Errorf("%s lists {%s} as optional, but does not use it", p.Key, n)
			}
		}
		var pairs []any
		for _, n := range placeholderNames(p.Text[lang.Vietnamese]) {
			pairs = append(pairs, n, "«"+n+"»")
		}
		for l, text := range p.Text {
			if err := check(p.Key, text); err != nil {
				t.Error(err)
			}
			got := Fill(lang.Lang(l), text, pairs...)
			if strings.ContainsAny(got, "{}") || strings.Count(got, "«") != strings.Count(text, "{") {
				t.Errorf("%s gives %q", p.Key, got)
			}
		}
	}
}

func TestCheck_RejectsInvalidTexts(t *testing.T) {
	for _, c := range []struct {
		key, text string
		want      error
		message   string
	}{
		{"minutes.ended", "Hội nghị bế mạc {thời gian}.", nil, ""},
		{"minutes.ended", "Hội nghị bế mạc {THOI GIAN}.", nil, ""},
		{"minutes.end", "x", ErrUnknown, "minutes.ended"},
		{"nothing.here", "x", ErrUnknown, "minutes, votes"},
		{"minutes.ended", "Bế mạc lúc {giờ}.", ErrPlaceholder, "{giờ}. Có thể dùng: {thời gian}"},
		{"minutes.ended", "Bế mạc.", ErrMissing, "thiếu {thời gian}"},
		{"minutes.ended", "Bế mạc {thời gian.", ErrBraces, "dấu {"},
		{"minutes.ended", "Bế mạc thời gian}.", ErrBraces, "dấu {"},
		{"minutes.ended", "Bế mạc {} {thời gian}.", ErrBraces, "dấu {"},
		{"minutes.ended", "Bế mạc {{thời gian}}.", ErrBraces, "dấu {"},
		{"minutes.ended", " \n ", ErrBlank, "để trống"},
		{"minutes.ended", strings.Repeat("a", 2001) + "{thời gian}", ErrTooLong, "2.000"},
		{"proposal.asks", "Kính trình {cấp trên} quyết định./.", nil, ""},
	} {
		err := check(c.key, c.text)
		if !errors.Is(err, c.want) {
			t.Errorf("%s = %q: %v", c.key, c.text, err)
		}
		var e *Error
		if !errors.As(err, &e) {
			continue
		}
		vi, en := e.Sentence()[lang.Vietnamese], e.Sentence()[lang.English]
		if !strings.Contains(vi, c.message) || en == vi {
			t.Errorf("%s = %q: %q", c.key, c.text, e.Sentence())
		}
	}
	if err := (Set{"minutes.ended": "x", "a.b": "y"}).Check(); !errors.Is(err, ErrUnknown) {
		t.Errorf("got %v, want the error of the first key", err)
	}
}

func TestSet_OwnAndFill(t *testing.T) {
	s := Set{"minutes.ended": "Hội nghị  kết thúc\nvào {thời gian}./.", "votes.passed": "Hội nghị tán thành."}
	if own := s.Own(); len(own) != 1 || own["votes.passed"] == "" {
		t.Errorf("%v", own)
	}
	got := Fill(lang.Vietnamese, s["minutes.ended"], "thoi gian", "16 giờ 30")
	if got != "Hội nghị kết thúc vào 16 giờ 30./." {
		t.Error(got)
	}
}

func TestFill_OmitsSentenceWithEmptyValues(t *testing.T) {
	for _, c := range []struct{ text, reason, want string }{
		{"Để trống {số chỗ}. Lý do: {lý do}.", "chờ ý kiến", "Để trống 2. Lý do: chờ ý kiến."},
		{"Để trống {số chỗ}. Lý do: {lý do}.", "", "Để trống 2."},
		{"Lý do: {lý do}. Để trống {số chỗ}.", "", "Để trống 2."},
		{"Để trống {số chỗ}, lý do: {lý do}", "", "Để trống 2, lý do:"},
		{"Hội nghị tán thành. Hết.", "", "Hội nghị tán thành. Hết."},
	} {
		if got := Fill(lang.Vietnamese, c.text, "số chỗ", 2, "lý do", c.reason); got != c.want {
			t.Errorf("%q gives %q", c.text, got)
		}
	}
}

func TestFill_DoesNotDoubleFullStop(t *testing.T) {
	const want = "Thanks to Acme Ltd. Next item."
	if got := Fill(lang.English, "Thanks to {who}. Next item.", "who", "Acme Ltd."); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// TestCheck_AcceptedTextShowsEveryFact checks that any text that Check accepts
// prints no braces and all required values.
func TestCheck_AcceptedTextShowsEveryFact(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		p := rapid.SampledFrom(Standard()).Draw(t, "phrase")
		pieces := rapid.SampledFrom([]string{"{", "}", "x", " ", "{số}", "{giờ}", "{time}", p.Text[0], p.Text[1]})
		text := strings.Join(rapid.SliceOfN(pieces, 1, 6).Draw(t, "pieces"), "")
		if check(p.Key, text) != nil {
			return
		}
		var pairs []any
		for _, n := range placeholderNames(p.Text[lang.Vietnamese]) {
			pairs = append(pairs, n, "«"+canonicalName(n)+"»")
		}
		got := Fill(lang.English, text, pairs...)
		if strings.ContainsAny(got, "{}") {
			t.Fatalf("%q gives %q", text, got)
		}
		if !slices.ContainsFunc(p.Text[:], func(standard string) bool {
			return !slices.ContainsFunc(placeholderNames(standard), func(n string) bool {
				return !containsPlaceholder(p.Free, n) && !strings.Contains(got, "«"+canonicalName(n)+"»")
			})
		}) {
			t.Fatalf("%q omits a required value", text)
		}
	})
}
