package walktest_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/widget/dialog"
)

// checkProposals checks that the dialog accepts whatever it proposes.
func (v visit) checkProposals(t *testing.T, spots []spot) {
	s := v.again(t)
	if v.isForm {
		v.checkProposalsOfForm(t, spots)
		return
	}

	switch d := top(s).(type) {
	case *dialog.Pick:
		checkLabels(s, d)
	case *dialog.Grid:
		checkCells(s, spots)
	case *dialog.Checks:
		isProposed := strings.Contains(drawing(s), "[✓]")
		s.Assert(!isProposed || top(s.Press(dialog.DefaultKey)) != d || !showsError(s), "the ticks are refused")
	}
}

// checkProposalsOfForm checks that the form refuses none of its initial values, examples and guesses. It
// types an initial value again, because a form need not read one that is unchanged.
func (v visit) checkProposalsOfForm(t *testing.T, fields []spot) {
	const mostExamples = 3
	v.checkProposal(t, fields[0], "")
	for _, f := range fields {
		proposals := slices.Clone(f.TextBox.Examples[:min(mostExamples, len(f.TextBox.Examples))])
		if f.Read != nil && f.Value != "" && !strings.Contains(f.Value, "\n") {
			proposals = append(proposals, " "+f.Value)
		}
		if f.TextBox.Guesses != nil {
			values := strings.Split(f.focus(v.again(t)).AllText(), "\n")
			for _, guess := range f.TextBox.Guesses(values) {
				proposals = append(proposals, guess.Value)
			}
		}

		for _, proposal := range proposals {
			v.checkProposal(t, f, proposal)
		}
	}
}

// checkProposal types proposal in f, unless it is empty, and saves the form.
func (v visit) checkProposal(t *testing.T, f spot, proposal string) {
	s, target := v.at(t, f), -1
	form := dialog.FormIn(top(s))
	if proposal != "" {
		target = f.index
		s.Press("ctrl+a").Paste(proposal)
	}
	if save(s, form, target) || !form.Failed() {
		return
	}

	at, refused := form.Focused()
	isProposed := at == target || !lacksAnswer(form)
	s.Assert(!isProposed || findsNoChange(s), "%q refuses its own proposal %q", refused.Label[lang.English], proposal)
}

// save saves form and confirms any question, and reports whether it has closed. It tries [guesses] in any
// empty field that the form insists on, except that with the index target.
func save(s *story.Story, form *dialog.Form, target int) bool {
	tries := map[int][]string{}
	for {
		s.Press("ctrl+s")
		if hasFocus(s, form) && !form.Failed() { // a warning takes a second press
			s.Press("ctrl+s")
		}
		if _, asks := top(s).(*dialog.Confirm); asks {
			s.Press(dialog.YesKey)
		}
		if !hasFocus(s, form) {
			return true
		}

		at, field := form.Focused()
		if _, isTried := tries[at]; !isTried && at != target && field.Value == "" {
			tries[at] = append([]string{"Filler"}, guesses[1:]...)
		}
		if len(tries[at]) == 0 {
			return false
		}
		s.Press("ctrl+u").Paste(tries[at][0])
		tries[at] = tries[at][1:]
	}
}

// checkLabels checks that the picker lists each of its rows if its whole label is typed.
func checkLabels(s *story.Story, picker *dialog.Pick) {
	listed := picker.Listed()
	if picker.FilterText() != "" { // its rows depend on that text
		return
	}

	for _, row := range listed[:min(mostRows, len(listed))] {
		s.Paste(row.Label)
		isListed := slices.ContainsFunc(picker.Listed(), func(o dialog.Option) bool { return o.Label == row.Label })
		s.Assert(top(s) == dialog.Dialog(picker) && isListed, "%q does not find its own row", row.Label)
		s.Press("ctrl+u")
	}
}

// checkCells checks that the open grid accepts the value that it shows, if that is typed again.
func checkCells(s *story.Story, cells []spot) {
	selected, _, _ := strings.Cut(s.App.Theme.Selected.Render("|"), "|")
	for _, cell := range cells {
		_, fromCell, _ := strings.Cut(drawing(s), selected)
		if shown := strings.Fields(ansi.Strip(fromCell))[0]; shown != "·" {
			s.Type(shown)
		}
		s.Assert(!showsError(s.Press("tab")) && entered(s) == "", "%s does not accept its own value", cell)
	}
}
