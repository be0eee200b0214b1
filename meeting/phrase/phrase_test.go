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

// Every standard text holds to itself, and says what it is given.
func TestStandardPhrases(t *testing.T) {
	seen := map[string]bool{}
	for _, p := range Standard() {
		if seen[p.Key] {
			t.Errorf("%s stands there twice", p.Key)
		}
		seen[p.Key] = true
		for _, n := range p.Free {
			if !strings.Contains(p.Text[lang.Vietnamese], "{"+n+"}") {
				t.Errorf("%s may leave out {%s}, which it has not", p.Key, n)
			}
		}
		var pairs []any
		for _, n := range placeholders(p.Text[lang.Vietnamese]) {
			pairs = append(pairs, n, "«"+n+"»")
		}
		for l, text := range p.Text {
			if err := Check(p.Key, text); err != nil {
				t.Error(err)
			}
			if got := Set(nil).Say(lang.Lang(l), p.Key, pairs...); strings.ContainsAny(got, "{}") || strings.Count(got, "«") != strings.Count(text, "{") {
				t.Errorf("%s says %q", p.Key, got)
			}
		}
	}
}

func TestWrongTexts(t *testing.T) {
	for _, c := range []struct {
		key, text string
		want      error
		says      string
	}{
		{"minutes.ended", "Hội nghị bế mạc {thời gian}.", nil, ""},
		{"minutes.ended", "Hội nghị bế mạc {THOI GIAN}.", nil, ""},
		{"minutes.end", "x", ErrUnknown, "minutes.ended"},
		{"nothing.here", "x", ErrUnknown, "minutes, votes"},
		{"minutes.ended", "Bế mạc lúc {giờ}.", ErrPlaceholder, "{giờ}; có: {thời gian}"},
		{"minutes.ended", "Bế mạc.", ErrMissing, "thiếu {thời gian}"},
		{"minutes.ended", "Bế mạc {thời gian.", ErrBraces, "dấu {"},
		{"minutes.ended", "Bế mạc thời gian}.", ErrBraces, "dấu {"},
		{"minutes.ended", "Bế mạc {} {thời gian}.", ErrBraces, "dấu {"},
		{"minutes.ended", "Bế mạc {{thời gian}}.", ErrBraces, "dấu {"},
		{"minutes.ended", " \n ", ErrBlank, "để trống"},
		{"minutes.ended", strings.Repeat("a", 2001) + "{thời gian}", ErrTooLong, "2.000"},
		{"proposal.asks", "Kính trình {cấp trên} quyết định./.", nil, ""},
	} {
		err := Check(c.key, c.text)
		if !errors.Is(err, c.want) {
			t.Errorf("%s = %q: %v", c.key, c.text, err)
		}
		var e *Error
		if errors.As(err, &e) && (!strings.Contains(e.Sentence()[lang.Vietnamese], c.says) || e.Sentence()[lang.English] == e.Sentence()[lang.Vietnamese]) {
			t.Errorf("%s = %q: %q", c.key, c.text, e.Sentence())
		}
	}
	if err := (Set{"minutes.ended": "x", "a.b": "y"}).Check(); !errors.Is(err, ErrUnknown) {
		t.Errorf("the first by its key is told: %v", err)
	}
}

func TestOwnPhrases(t *testing.T) {
	s := Set{"minutes.ended": "Hội nghị  kết thúc\nvào {thời gian}./.", "votes.passed": "Hội nghị tán thành."}
	if own := s.Own(); len(own) != 1 || own["votes.passed"] == "" {
		t.Errorf("%v", own)
	}
	if got := s.Say(lang.Vietnamese, "minutes.ended", "thoi gian", "16 giờ 30"); got != "Hội nghị kết thúc vào 16 giờ 30./." {
		t.Error(got)
	}
}

func TestASentenceWithNothingToTellIsLeftOut(t *testing.T) {
	for _, c := range []struct{ text, why, want string }{
		{"Để trống {số chỗ}. Lý do: {lý do}.", "chờ ý kiến", "Để trống 2. Lý do: chờ ý kiến."},
		{"Để trống {số chỗ}. Lý do: {lý do}.", "", "Để trống 2."},
		{"Lý do: {lý do}. Để trống {số chỗ}.", "", "Để trống 2."},
		{"Để trống {số chỗ}, lý do: {lý do}", "", "Để trống 2, lý do:"},
		{"Hội nghị tán thành. Hết.", "", "Hội nghị tán thành. Hết."},
	} {
		if got := Fill(lang.Vietnamese, c.text, "số chỗ", 2, "lý do", c.why); got != c.want {
			t.Errorf("%q says %q", c.text, got)
		}
	}
}

// Whatever text is let by, nothing of a brace comes on paper, and every fact does.
func TestATextThatHoldsSaysEveryFact(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		p := rapid.SampledFrom(Standard()).Draw(t, "phrase")
		text := ""
		for _, piece := range rapid.SliceOfN(rapid.SampledFrom([]string{"{", "}", "x", " ", "{số}", "{giờ}", "{time}", p.Text[0], p.Text[1]}), 1, 6).Draw(t, "pieces") {
			text += piece
		}
		if Check(p.Key, text) != nil {
			return
		}
		var pairs []any
		for _, n := range placeholders(p.Text[lang.Vietnamese]) {
			pairs = append(pairs, n, "«"+searched(n)+"»")
		}
		said := Set{p.Key: text}.Say(lang.English, p.Key, pairs...)
		if strings.ContainsAny(said, "{}") {
			t.Fatalf("%q says %q", text, said)
		}
		if !slices.ContainsFunc(p.Text[:], func(standard string) bool {
			return !slices.ContainsFunc(placeholders(standard), func(n string) bool {
				return !holds(p.Free, n) && !strings.Contains(said, "«"+searched(n)+"»")
			})
		}) {
			t.Fatalf("%q leaves something out", text)
		}
	})
}
