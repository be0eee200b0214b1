package walktest_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// checkValuesStay checks that Enter and the arrows change no value, and that Enter passes no field.
func (v visit) checkValuesStay(t *testing.T, spots []spot) {
	if v.isForm {
		v.checkEnterInForm(t, spots)
		v.checkArrowsInForm(t, spots)
		return
	}

	v.checkArrows(t, spots)
	if _, isGrid := top(v.again(t)).(*dialog.Grid); isGrid {
		v.checkEnterInGrid(t, spots)
	}
}

// mustStopAt reports whether Enter must stop at the field, which may be zero. It may pass only those in
// which a name or a ballot paper that is typed blind would land.
func mustStopAt(f dialog.Field) bool {
	blind := []lang.Text{
		{},
		text.SecondedBy, text.ColNominee, text.Roles[meeting.HeadTeller], text.CombinedPaperLabel,
		text.CountVisibilityLabel, text.WrittenLabel, text.AdaptToVotingMethod(meeting.ShowOfHands, text.WrittenLabel),
	}
	return !slices.Contains(blind, f.Label) && !f.Choice.IsTick
}

// checkEnterInForm checks that Enter passes no field and changes no value.
func (v visit) checkEnterInForm(t *testing.T, fields []spot) {
	s := v.again(t)
	for _, f := range fields {
		form := f.focus(s)
		before, below := form.AllText(), f.next.Label[lang.English]

		switch offer, _ := offerOfEnter(s); offer {
		case text.KeyLine:
		case text.KeyField:
			s.Press("enter")
			_, focused := form.Focused()
			s.Assert(!mustStopAt(f.next) || focused.Label == f.next.Label, "Enter passes %q", below)
			s.Assert(form.AllText() == before, "Enter changes %q to %q", before, form.AllText())
		default:
			s.Assert(!mustStopAt(f.next), "Enter saves the form above %q", below)
		}
	}
}

// checkArrowsInForm checks that Up and Down change no value after a text field, whether they or Enter leave it.
func (v visit) checkArrowsInForm(t *testing.T, fields []spot) {
	s := v.again(t)
	for _, f := range fields {
		if f.Choice.Options != nil {
			continue
		}

		for _, keys := range []string{"down down up", "up up down", "enter up", "enter down", "enter enter up down"} {
			form := f.focus(s)
			before := form.AllText()
			for key := range strings.FieldsSeq(keys) {
				if offer, _ := offerOfEnter(s); key != "enter" || offer == text.KeyField {
					s.Press(key)
				}
				s.Assert(form.AllText() == before, "%s changes %q to %q", keys, before, form.AllText())
			}
		}
	}
}

// checkArrows checks that Up and Down enter and record nothing at any spot. Unless they select a row, F4 must
// then record the same events as without them.
func (v visit) checkArrows(t *testing.T, spots []spot) {
	s := v.again(t)
	d, values, record := top(s), entered(s), recorded(s)
	for _, key := range []string{"down", "up", "down"} {
		for range spots {
			if top(s.Press(key)) != d {
				s.Assert(dialog.TraitsOf(d).ForwardsKeys, "%s closes the dialog", key)
				return
			}
			s.Assert(entered(s) == values && recorded(s) == record, "%s enters %q", key, entered(s))
		}
	}

	there := spots[len(spots)-1].keys
	_, isPicker := d.(*dialog.Pick)
	if _, asksForName := d.(*dialog.NameQuestion); isPicker || asksForName || there == nil {
		return
	}
	s = v.again(t).Press(there...)
	s.Press(slices.Repeat([]string{opposites[there[0]]}, len(there))...).Press(dialog.DefaultKey)
	s.Assert(recorded(s) == recorded(v.again(t).Press(dialog.DefaultKey)), "the arrows change what is recorded")
}

// checkEnterInGrid checks that Enter leads through every cell, and changes none.
func (v visit) checkEnterInGrid(t *testing.T, cells []spot) {
	s := v.again(t)
	values, visited := entered(s), map[string]bool{}
	for range cells {
		visited[drawing(s)] = true
		s.Assert(entered(s.Press("enter")) == values, "Enter enters %q", entered(s))
	}
	s.Assert(len(visited) == len(cells), "Enter visits %d of %d cells", len(visited), len(cells))
}
