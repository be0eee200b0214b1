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
	const sentence = "3 members left the room."
	if !v.isForm && figureFor(v.again(t)) == "" {
		return
	}

	for _, p := range spots {
		if v.isForm && p.Read == nil { // it keeps whatever is typed
			continue
		}
		s := v.at(t, p)
		figure := figureFor(s)
		if figure == "" || v.takesOnlyWords(t, p, figure) {
			continue
		}

		answer := figure + " in the hall and some outside"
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
		s.Assert(!offersEnter, "Enter is still offered for %q in %s", answer, p)
		isAsked := !showsError(s) // as by "What was decided?"

		record = recorded(s.Press(sentence, "enter"))
		s.Assert(strings.Contains(record, sentence), "the remark after %q in %s is not written whole", answer, p)
		s.Assert(isAsked || !strings.Contains(record, answer), "%q in %s is written with the remark", answer, p)
	}
}

// figureFor returns a figure that the focused cell or field reads as an answer. It returns "" if there
// is none, or if the field also reads any words as one.
func figureFor(s *story.Story) string {
	switch top(s).(type) {
	case *dialog.Grid:
		return "21"
	case *dialog.Pick:
		if dialog.FormIn(top(s)) == nil {
			return ""
		}
	}

	l, _ := dialog.LineOf(top(s), true)
	if !l.HasField || l.Accepts == nil || l.Accepts("who can tell") {
		return ""
	}
	figures := []string{"21", "3 1", "2021-03-10", "2/3", "19:30"}
	if at := slices.IndexFunc(figures, l.Accepts); at >= 0 {
		return figures[at]
	}
	return ""
}

// takesOnlyWords reports whether the answer in p is a word, and figure is read only to be refused with
// advice. Such a field leaves "3 members spoke" to the minutes.
func (v visit) takesOnlyWords(t *testing.T, p spot, figure string) bool {
	if !v.isForm || p.Read("who can tell", slices.Repeat([]string{""}, mostFields)).Kind != dialog.Unread {
		return false
	}
	_, isSaved := v.saveWith(t, p, figure)
	return !isSaved
}
