package walktest_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/tui/internal/story"
	"thuky/tui/internal/widget/dialog"
)

// checkFiguresStay checks that each field for figures keeps and refuses words that follow a figure, and
// that a sentence which is typed blind behind them reaches the minutes whole.
func (v visit) checkFiguresStay(t *testing.T, spots []spot) {
	const answer, sentence = "21 in the hall and some outside", "3 members left the room."
	if !v.isForm && !takesFigures(v.again(t)) {
		return
	}

	for _, p := range spots {
		if v.isForm && p.Read == nil { // it keeps whatever is typed
			continue
		}
		s := v.at(t, p)
		if !takesFigures(s) {
			continue
		}

		d, form, record := top(s), dialog.FormIn(top(s)), recorded(s)
		s.Press(answer, "enter")
		isKept := top(s) == d && dialog.FormIn(d) == form && strings.Contains(entered(s)+drawing(s), answer)
		s.Assert(isKept && recorded(s) == record, "%q has left %s", answer, p)
		if form != nil && focusIn(form) != p.index {
			s.Assert(!save(s, form, p.index), "the form is saved with %q in %s", answer, p)
			continue
		}
		if _, hasLine := dialog.LineOf(d, true); !hasLine || !s.App.Controls().TakesMinutes() {
			continue
		}

		_, offersEnter := offerOfEnter(s)
		isAsked := !offersEnter // as by "What was decided?"
		s.Assert(showsError(s) || s.App.Controls().Refusal() != "" || isAsked, "Enter ignores %q in %s", answer, p)

		record = recorded(s.Press(sentence, "enter"))
		s.Assert(strings.Contains(record, sentence), "the remark after %q in %s is not written whole", answer, p)
		s.Assert(isAsked || !strings.Contains(record, answer), "%q in %s is written with the remark", answer, p)
	}
}

// takesFigures reports whether the focus is on a cell, or on a field that accepts some figures but not any words.
func takesFigures(s *story.Story) bool {
	switch top(s).(type) {
	case *dialog.Grid:
		return true
	case *dialog.Pick:
		if dialog.FormIn(top(s)) == nil {
			return false
		}
	}

	l, _ := dialog.LineOf(top(s), true)
	figures := []string{"3", "3 1", "2/3", "19:30", "2021-03-10"}
	return l.HasField && l.Accepts != nil && slices.ContainsFunc(figures, l.Accepts) && !l.Accepts("who can tell")
}
