package text_test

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
	"thuky/tui/internal/text"
)

// sentinelErrors scans the package in dir for Err variables. It returns the
// names of those without their own sentence, and the sentences of the others.
func sentinelErrors(t *testing.T, dir string) (withoutSentence []string, sentences []lang.Text) {
	t.Helper()
	for _, file := range parseGoFiles(t, dir) {
		ast.Inspect(file, func(n ast.Node) bool {
			if value, ok := n.(*ast.ValueSpec); ok && strings.HasPrefix(value.Names[0].Name, "Err") {
				texts := textLiteralsIn(value, stringLiteral)
				sentences = append(sentences, texts...)
				if len(texts) == 0 && !strings.Contains(value.Doc.Text(), "is never returned") {
					withoutSentence = append(withoutSentence, value.Names[0].Name)
				}
			}
			return true
		})
	}
	return withoutSentence, sentences
}

// explainedErrors returns the keys of the map literals in this package's
// source, as "package.Name". They include every error in ErrorSentences.
func explainedErrors(t *testing.T) []string {
	t.Helper()
	var out []string
	for _, file := range parseGoFiles(t, ".") {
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

func TestExplain_CoversEverySentinelError(t *testing.T) {
	explained := explainedErrors(t)
	for pkg, dir := range map[string]string{"meeting": "../../../meeting", "text": ".", "dates": "../parse/dates"} {
		names, _ := sentinelErrors(t, dir)
		if len(names) < 6 {
			t.Fatalf("only %v were found in %s", names, dir)
		}
		for _, name := range names {
			if !slices.Contains(explained, pkg+"."+name) {
				t.Errorf("%s.%s has no sentence", pkg, name)
			}
		}
	}
}

func TestExplain_AnyNumberOfDetails(t *testing.T) {
	defer func(saved map[error]lang.Text) { text.ErrorSentences = saved }(maps.Clone(text.ErrorSentences))
	_, sentences := sentinelErrors(t, "../../../meeting")
	for _, w := range sentences { // these errors are not listed anywhere, so take their sentences from the source
		text.ErrorSentences[errors.New(w[lang.English])] = w
	}
	for cause, w := range text.ErrorSentences {
		for n := range 5 {
			details := []any{"Thanh tra Bộ", 3, 12, nil}[:min(n, 4)]
			for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
				err := fmt.Errorf("saving: %w", &meeting.Refusal{Why: cause, Details: details})
				s := text.Explain(l, err)
				if s == "" || strings.Contains(s, "%!") || strings.Contains(s, "%v") {
					t.Errorf("%v with %d details: %q", cause, n, s)
				}
				if !strings.HasSuffix(s, ".") {
					t.Errorf("%q does not end with a full stop", s)
				}
			}
		}
		bare := text.Explain(lang.Vietnamese, cause)
		if strings.Contains(bare, "%") && !strings.Contains(w[lang.Vietnamese], "%%") {
			t.Errorf("without details: %q", bare)
		}
	}
}

// A percent sign in a detail, such as a name, is not treated as a format verb.
func TestExplain_PercentSignInDetail(t *testing.T) {
	got := text.Explain(lang.Vietnamese, &meeting.Refusal{Why: meeting.ErrSameName, Details: []any{"Đạt 100% %d %v"}})
	if !strings.Contains(got, "Đạt 100% %d %v") {
		t.Error(got)
	}
}

func TestExplain_UsesErrorsOwnSentence(t *testing.T) {
	wrapped := fmt.Errorf("opening: %w", lang.Errorf(nil, lang.Text{"Đã đóng.", "Closed."}))
	if got := text.Explain(lang.English, wrapped); got != "Closed." {
		t.Error(got)
	}
	if got := text.Explain(lang.English, errors.New("no sentence for this")); got != "no sentence for this" {
		t.Error(got)
	}
}

func TestExplain_EverySumError(t *testing.T) {
	for _, sum := range []tally.Sum{
		tally.SumReturned, tally.SumReasons, tally.SumName, tally.SumNone, tally.SumBlank, tally.SumMarks,
		tally.SumLeft, tally.SumAsked, tally.SumGiven, tally.SumCarried,
	} {
		for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
			got := text.Explain(l,
				&meeting.Refusal{Why: &tally.SumError{Sum: sum, Name: "Thanh tra Bộ", Left: 41, Right: 57}})
			for _, want := range []string{"41", "57", "Thanh tra Bộ"} {
				if !strings.Contains(got, want) {
					t.Errorf("sum %v: %q does not contain %s", sum, got, want)
				}
			}
		}
	}
}

func TestFormatImbalances_TranslatesProblemsAndReasons(t *testing.T) {
	for _, small := range []string{"present", "voters", "issued", "returned"} {
		for _, large := range []string{"members", "present", "voters", "issued"} {
			for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
				got := text.FormatImbalances(l, []string{small + ">" + large})
				if strings.ContainsAny(got, "><") || strings.HasPrefix(got, " ") || strings.HasSuffix(got, " ") {
					t.Errorf("%s>%s: %q", small, large, got)
				}
			}
		}
	}
	if got := text.FormatImbalances(lang.Vietnamese, nil); got != "" {
		t.Error(got)
	}
	for _, reason := range []string{tally.ReasonBoth, tally.ReasonOverMarked, tally.ReasonBlank} {
		if text.InvalidPaperReason(lang.Vietnamese, reason) == reason {
			t.Errorf("%s is not translated", reason)
		}
	}
	if text.InvalidPaperReason(lang.English, "bị rách") != "bị rách" {
		t.Error("a reason typed by the tellers was changed")
	}
}

func TestUnbalanced_ShowOfHandsHasNoBallotPapers(t *testing.T) {
	t.Parallel()
	banned := []string{"phiếu", "thu về", "paper", "returned"}
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		details := text.FormatImbalancesFor(l, meeting.ShowOfHands, []string{"returned>voters"})
		for _, got := range []string{
			text.AdaptToVotingMethod(meeting.ShowOfHands, text.Unbalanced).In(l, details),
			text.AdaptToVotingMethod(meeting.ShowOfHands, text.UnbalancedHint).In(l, details),
			text.Explain(l, meeting.ErrUnbalanced),
		} {
			if slices.ContainsFunc(banned, func(word string) bool { return strings.Contains(got, word) }) {
				t.Errorf("%q speaks of ballot papers", got)
			}
		}
	}
}

func TestExplain_QuorumThatExceedsMembers(t *testing.T) {
	t.Parallel()
	err := meeting.Quorum{Basis: meeting.InPerson, Members: 2, Present: 2, Needed: 3}.Err()
	if got, want := text.Explain(lang.English, err), "No quorum: 3 needed; 2 members, 2 present."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
