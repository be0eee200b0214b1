package text

import (
	"errors"
	"fmt"
	"go/ast"
	"maps"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// sentinels are the exported errors of a package that have no sentence of their own, by their names, and the sentences of the others.
func sentinels(t *testing.T, dir string) (bare []string, own []lang.Text) {
	t.Helper()
	for _, file := range parse(t, dir) {
		ast.Inspect(file, func(n ast.Node) bool {
			if value, ok := n.(*ast.ValueSpec); ok && strings.HasPrefix(value.Names[0].Name, "Err") {
				said := wordsIn(value)
				if own = append(own, said...); len(said) == 0 {
					bare = append(bare, value.Names[0].Name)
				}
			}
			return true
		})
	}
	return bare, own
}

// explained are the errors that have a sentence, as "package.Name", read from the source of the table.
func explained(t *testing.T) []string {
	t.Helper()
	var out []string
	for _, file := range parse(t, ".") {
		ast.Inspect(file, func(n ast.Node) bool {
			pair, ok := n.(*ast.KeyValueExpr)
			if !ok {
				return true
			}
			switch key := pair.Key.(type) {
			case *ast.SelectorExpr:
				if from, ok := key.X.(*ast.Ident); ok {
					out = append(out, from.Name+"."+key.Sel.Name)
				}
			case *ast.Ident:
				out = append(out, "text."+key.Name)
			}
			return true
		})
	}
	return out
}

func TestEveryReasonHasASentence(t *testing.T) {
	said := explained(t)
	for pkg, dir := range map[string]string{"meeting": "../../../meeting", "text": "."} {
		names, _ := sentinels(t, dir)
		if len(names) < 6 {
			t.Fatalf("only %v were found in %s", names, dir)
		}
		for _, name := range names {
			if !slices.Contains(said, pkg+"."+name) {
				t.Errorf("%s.%s has no sentence", pkg, name)
			}
		}
	}
}

func TestASentenceIsWholeWhateverItIsTold(t *testing.T) {
	defer func(kept map[error]lang.Text) { reasons = kept }(maps.Clone(reasons))
	_, own := sentinels(t, "../../../meeting")
	for _, w := range own { // no list has these errors, but the source has their sentences
		reasons[errors.New(w[lang.English])] = w
	}
	for why, w := range reasons {
		for n := range 5 {
			details := []any{"Thanh tra Bộ", 3, 12, nil}[:min(n, 4)]
			for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
				err := fmt.Errorf("saving: %w", &meeting.Refusal{Why: why, Details: details})
				s := Explain(l, err)
				if s == "" || strings.Contains(s, "%!") || strings.Contains(s, "%v") {
					t.Errorf("%v with %d details: %q", why, n, s)
				}
				if !strings.HasSuffix(s, ".") {
					t.Errorf("%q is no sentence", s)
				}
			}
		}
		if bare := Explain(lang.Vietnamese, why); strings.Contains(bare, "%") && !strings.Contains(w[lang.Vietnamese], "%%") {
			t.Errorf("without details: %q", bare)
		}
	}
}

// A detail with a percent sign, such as a name, is no format.
func TestADetailIsNoFormat(t *testing.T) {
	got := Explain(lang.Vietnamese, &meeting.Refusal{Why: meeting.ErrSameName, Details: []any{"Đạt 100% %d %v"}})
	if !strings.Contains(got, "Đạt 100% %d %v") {
		t.Error(got)
	}
}

func TestAnErrorMaySpeakForItself(t *testing.T) {
	if got := Explain(lang.English, fmt.Errorf("opening: %w", lang.Errorf(nil, lang.Text{"Đã đóng.", "Closed."}))); got != "Closed." {
		t.Error(got)
	}
	if got := Explain(lang.English, errors.New("no sentence for this")); got != "no sentence for this" {
		t.Error(got)
	}
}

func TestEverySumThatDoesNotAddUpIsTold(t *testing.T) {
	for _, sum := range []tally.Sum{
		tally.SumReturned, tally.SumReasons, tally.SumName, tally.SumNone, tally.SumBlank, tally.SumMarks,
		tally.SumLeft, tally.SumAsked,
	} {
		for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
			got := Explain(l,
				&meeting.Refusal{Why: &tally.SumError{Sum: sum, Name: "Thanh tra Bộ", Left: 41, Right: 57}})
			for _, want := range []string{"41", "57", "Thanh tra Bộ"} {
				if !strings.Contains(got, want) {
					t.Errorf("sum %v: %q does not say %s", sum, got, want)
				}
			}
		}
	}
}

func TestProblemsAreTold(t *testing.T) {
	for _, small := range []string{"present", "voters", "issued", "returned"} {
		for _, large := range []string{"members", "present", "voters", "issued"} {
			for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
				got := Problems(l, []string{small + ">" + large})
				if strings.ContainsAny(got, "><") || strings.HasPrefix(got, " ") || strings.HasSuffix(got, " ") {
					t.Errorf("%s>%s: %q", small, large, got)
				}
			}
		}
	}
	if got := Problems(lang.Vietnamese, nil); got != "" {
		t.Error(got)
	}
	for _, reason := range []string{tally.ReasonBoth, tally.ReasonOverMarked, tally.ReasonBlank} {
		if Reasoned(lang.Vietnamese, reason) == reason {
			t.Errorf("%s has no words", reason)
		}
	}
	if Reasoned(lang.English, "bị rách") != "bị rách" {
		t.Error("the tellers' own words are not kept")
	}
}
