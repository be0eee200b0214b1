package lang_test

import (
	"errors"
	"io/fs"
	"testing"

	"thuky/meeting/lang"
)

func TestText_FormatsInEachLanguage(t *testing.T) {
	papers := lang.Text{"%d phiếu của %s", "%d paper(s) of %s"}
	for _, c := range []struct {
		in   lang.Lang
		n    int
		want string
	}{
		{lang.Vietnamese, 1, "1 phiếu của đơn vị"},
		{lang.English, 1, "1 paper of the unit"},
		{lang.English, 12, "12 papers of the unit"},
	} {
		if got := papers.In(c.in, c.n, lang.Text{"đơn vị", "the unit"}); got != c.want {
			t.Errorf("%v: %q, want %q", c.in, got, c.want)
		}
	}
	if got := papers.With(2, "A"); got != (lang.Text{"2 phiếu của A", "2 papers of A"}) {
		t.Errorf("%q", got)
	}
}

func TestJoin(t *testing.T) {
	names := []lang.Text{{"biên bản", "minutes"}, lang.Same("A")}
	got := lang.Join(names, ", ")
	if got != (lang.Text{"biên bản, A", "minutes, A"}) || lang.Join(nil, ", ") != (lang.Text{}) {
		t.Errorf("%q", got)
	}
}

func TestTextIn_ResolvesPlurals(t *testing.T) {
	ratio := lang.Same("%v of %v member(s)")
	for _, c := range []struct {
		text lang.Text
		args []any
		want string
	}{
		{ratio, []any{0, 1}, "0 of 1 member"},
		{ratio, []any{1, 21}, "1 of 21 members"},
		{ratio, []any{"half", "the"}, "half of the members"},
		{lang.Same("%s %s"), []any{"1,001", lang.Text{"phiếu", "vote(s)"}}, "1,001 votes"},
		{
			lang.Same("%d paper(s): %s"),
			[]any{2, "pay the 1 member(s) concerned"},
			"2 papers: pay the 1 member(s) concerned",
		},
		{lang.Same("There is no file %s."), []any{lang.Same("member(s).csv")}, "There is no file member(s).csv."},
		{
			lang.Same("%s."),
			[]any{lang.Text{"%d dòng của %s", "%d row(s) of %s"}.With(1, "list(s).csv")},
			"1 row of list(s).csv.",
		},
	} {
		if got := c.text.In(lang.English, c.args...); got != c.want {
			t.Errorf("%q, want %q", got, c.want)
		}
	}
}

func TestParse_RoundTripsCodes(t *testing.T) {
	for _, code := range lang.Codes() {
		if l, ok := lang.Parse(code); !ok || l.String() != code {
			t.Errorf("%s is read as %v, %v", code, l, ok)
		}
	}
	if l, ok := lang.Parse("fr"); ok || l != lang.Vietnamese {
		t.Errorf("fr is read as %v, %v", l, ok)
	}
}

func TestError_ExposesKindCauseAndSentence(t *testing.T) {
	kind := errors.New("no such file")
	e := lang.Errorf(kind, lang.Text{"Không có tệp %s.", "There is no file %s."}, "a.csv")
	e.Cause = fs.ErrNotExist
	wrapped := errors.Join(errors.New("reading"), e)
	if !errors.Is(wrapped, kind) || !errors.Is(wrapped, fs.ErrNotExist) {
		t.Error("errors.Is does not find both the kind and the cause")
	}
	want := lang.Text{"Không có tệp a.csv.", "There is no file a.csv."}
	if message, ok := lang.Sentence(wrapped); !ok || message != want {
		t.Errorf("%q, %v", message, ok)
	}
	if _, ok := lang.Sentence(fs.ErrExist); ok {
		t.Error("Sentence found a message in a plain error")
	}
}
