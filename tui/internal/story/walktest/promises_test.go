package walktest_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/retrace"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// A field is a field of a form that Tab reaches.
type field struct {
	dialog.Field
	index        int
	next         dialog.Field // the visible field below it; zero if there is none
	takesFigures bool
}

// checkPromises checks that the dialog of v does what it shows, at each of its fields.
func (v visit) checkPromises(t *testing.T) {
	s := v.again(t)
	s.Assert(isInDialog(s), "the dialog has not opened again")
	form := dialog.FormIn(s.App.Controls().Dialog())
	if picker, ok := s.App.Controls().Dialog().(*dialog.Pick); ok && form == nil {
		t.Run("offered Enter", func(t *testing.T) { v.checkEnterInPicker(t, picker.Listed()) })
	}

	if form == nil {
		return
	}

	fields := fieldsOf(s, form)

	t.Run("Enter", func(t *testing.T) { v.checkEnterInForm(t, fields) })
	t.Run("arrows", func(t *testing.T) { v.checkArrows(t, fields) })
	t.Run("proposals", func(t *testing.T) { v.checkProposals(t, fields) })
	if v.isInMeeting {
		t.Run("drafts", func(t *testing.T) { v.checkDrafts(t, fields) })
	}
	for _, f := range fields {
		if f.takesFigures {
			t.Run("figure "+f.Label[lang.English], func(t *testing.T) { v.checkFigure(t, f) })
		}
	}
}

// fieldsOf returns the fields of form, which is open in s. It fails if the walk has typed a line in it.
func fieldsOf(s *story.Story, form *dialog.Form) (fields []field) {
	typed, _ := s.App.Controls().Line()
	s.Assert(typed == "", "the form is reached only with %q typed; add it to errands", typed)

	values := slices.Repeat([]string{""}, mostFields)
	for start, _ := form.Focused(); len(fields) < mostFields; {
		at, focused := form.Focused()
		f := field{Field: focused, index: at}
		f.takesFigures = focused.Read.Of("who can tell", values).Kind == dialog.NoFigure
		if !form.IsSavedBy("tab") {
			s.Press("tab")
		}

		to, next := form.Focused()
		if to > at && (focused.UnderMore || !next.UnderMore) {
			f.next = next
		}
		fields = append(fields, f)
		if to == start || to == at {
			break
		}
	}
	return fields
}

// mostFields is more than the number of fields in any form of the tour.
const mostFields = 100

// focus moves to f in the open form, and returns that form.
func (f field) focus(s *story.Story) *dialog.Form {
	form := dialog.FormIn(s.App.Controls().Dialog())
	s.Assert(form != nil, "the form has closed")
	for presses := 0; presses < mostFields; presses++ {
		if at, _ := form.Focused(); at == f.index {
			break
		}
		s.Press("tab")
	}
	return form
}

func hasFocus(s *story.Story, form *dialog.Form) bool {
	return isInDialog(s) && dialog.FormIn(s.App.Controls().Dialog()) == form
}

// offerOfEnter returns what the open dialog says that Enter does, and reports whether it names that key.
func offerOfEnter(s *story.Story) (_ lang.Text, ok bool) {
	next, all := s.App.Controls().Dialog().Keys()
	keys := append(all, next)
	at := slices.IndexFunc(keys, func(k dialog.Key) bool { return k.Name == "enter" })
	if at < 0 {
		return lang.Text{}, false
	}
	return keys[at].Description, true
}

// checkEnterInPicker checks that Enter chooses whenever the picker offers it: at first, at a row,
// and after a word of a row, which may fit several.
func (v visit) checkEnterInPicker(t *testing.T, listed []dialog.Option) {
	inputs := [][]string{nil, {"down"}}
	if len(listed) > 0 {
		if words := strings.Fields(listed[len(listed)-1].Label); len(words) > 0 && len(words[0]) > 1 {
			inputs = append(inputs, words[:1])
		}
	}

	for _, keys := range inputs {
		s := v.again(t).Press(keys...)
		picker, isPicker := s.App.Controls().Dialog().(*dialog.Pick)
		if !isPicker || len(picker.Listed()) == 0 {
			continue
		}
		if _, isOffered := offerOfEnter(s); !isOffered {
			continue
		}

		state := func() string { return fmt.Sprint(s.Backend.EventCount(), len(picker.Listed()), picker.FilterText()) }
		before := state()
		isRefused := func() bool {
			isOpen := isInDialog(s) && s.App.Controls().Dialog() == dialog.Dialog(picker)
			return isOpen && dialog.FormIn(picker) == nil && state() == before
		}

		s.Press("enter")
		if isRefused() && picker.IsMenu() { // a drastic command asks for a second Enter
			s.Press("enter")
		}
		s.Assert(!isRefused(), "after %q, Enter is offered and chooses nothing", keys)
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

// checkEnterInForm checks that Enter does what the form says, passes no field and changes no value.
func (v visit) checkEnterInForm(t *testing.T, fields []field) {
	s := v.again(t)
	for _, f := range fields {
		form := f.focus(s)
		before, below := form.AllText(), f.next.Label[lang.English]

		switch offer, _ := offerOfEnter(s); offer {
		case text.KeyLine:
		case text.KeyField:
			s.Assert(hasFocus(s.Press("enter"), form), "Enter is offered for the next field, and leaves the form")
			at, focused := form.Focused()
			s.Assert(at != f.index, "Enter is offered for the next field, and stays")
			s.Assert(!mustStopAt(f.next) || focused.Label == f.next.Label, "Enter passes %q", below)
			s.Assert(form.AllText() == before, "Enter changes %q to %q", before, form.AllText())
		default:
			s.Assert(!mustStopAt(f.next), "Enter saves the form above %q", below)
		}
	}
}

// checkArrows checks that Up and Down change no value after a text field, whether they or Enter leave it.
func (v visit) checkArrows(t *testing.T, fields []field) {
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

// checkFigure checks that f keeps and refuses words that follow a figure, and that a sentence which is
// typed blind behind them reaches the minutes whole.
func (v visit) checkFigure(t *testing.T, f field) {
	const answer, sentence = "21 in the hall and some outside", "3 members left the room."
	s := v.again(t)
	form := f.focus(s)

	s.Press(answer, "enter")
	s.Assert(hasFocus(s, form) && strings.Contains(form.AllText(), answer), "%q has left the field", answer)
	if !v.isInMeeting || storytest.LastMeeting(s).Phase() != meeting.Running {
		return // no minutes are being taken, so the form reads the line when it is saved
	}

	at, _ := form.Focused()
	s.Assert(at == f.index && form.Failed(), "Enter does not refuse %q", answer)

	s.Press(sentence, "enter")
	if s.App.Controls().Refusal() == "" {
		record := storytest.RecordText(s)
		s.Assert(strings.Contains(record, sentence) && !strings.Contains(record, answer), "the record is %s", record)
	}
}

// checkProposals checks that the form refuses neither its initial values nor the examples of a field.
func (v visit) checkProposals(t *testing.T, fields []field) {
	const mostExamples = 3
	v.checkProposal(t, fields[0], "")
	for _, f := range fields {
		for _, example := range f.TextBox.Examples[:min(mostExamples, len(f.TextBox.Examples))] {
			v.checkProposal(t, f, example)
		}
	}
}

// checkProposal types example in f, unless it is empty, and saves the form. It fills in any field that
// the form insists on.
func (v visit) checkProposal(t *testing.T, f field, example string) {
	s := v.again(t)
	form, target := f.focus(s), -1
	if example != "" {
		target = f.index
		s.Press("ctrl+u").Type(example)
	}
	if storytest.SaveForm(s, form, target) || !form.Failed() {
		return
	}

	at, refused := form.Focused()
	isLeadIn := strings.HasSuffix(strings.TrimSpace(refused.Value), ":") // as in "approved with this correction:"
	isProposed := at == target || (refused.Value != "" && refused.Choice.Options == nil && !isLeadIn)
	isUnchanged := shows(s.Screen(), lang.Same(text.Explain(s.App.Controls().Frame(), meeting.ErrNoChange)))
	s.Assert(!isProposed || isUnchanged, "%q refuses its own proposal", refused.Label[lang.English])
}

// sharedDrafts holds the keys of the drafts that belong to the whole meeting, or say where they belong.
var sharedDrafts = []string{
	retrace.DraftKey, typing.DraftKey, ui.MembersDraftKey, ui.PledgeDraftKey, ui.MinutesDraftKey,
}

// checkDrafts types in every field. It checks that any draft of that text has its subject in its key, and
// that a restart brings the text back, or says that it could not.
func (v visit) checkDrafts(t *testing.T, fields []field) {
	const marker = "quokka"
	s := v.again(t)
	for _, f := range fields {
		if at, _ := f.focus(s).Focused(); at == f.index && f.Choice.Options == nil { // text may have hidden it
			s.Paste(marker)
		}
	}
	_, typed := dialog.Describe(s.App.Controls().Dialog())

	for key, draft := range s.Backend.Drafts {
		_, key, _ = strings.Cut(key, "/")
		isPlaced := slices.Contains(sharedDrafts, key) || strings.Contains(key, "/")
		s.Assert(isPlaced || !strings.Contains(string(draft), marker), "the draft %q has no item", key)
	}

	ids := s.MeetingIDs()
	s.Restart(v.inLanguage, func(o *tui.Options) { o.MeetingID = ids[len(ids)-1] })
	_, restored := dialog.Describe(s.App.Controls().Dialog())
	isBack := strings.Count(restored+s.App.Controls().Gathered(), marker) >= strings.Count(typed, marker)
	isTold := slices.ContainsFunc([]lang.Text{text.AnswerNotRestored, text.DraftKept, text.CorrectionLeft},
		func(notice lang.Text) bool { return shows(s.Screen(), notice) })
	s.Assert(isBack || isTold || strings.Contains(storytest.RecordText(s), marker), "a restart loses %q", typed)
}
