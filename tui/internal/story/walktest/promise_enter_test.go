package walktest_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/console/history"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// checkOfferedEnter checks that Enter does what the dialog says, wherever it offers that key. Without
// -long, it tries only the first rows of a list.
func (v visit) checkOfferedEnter(t *testing.T, spots []spot) {
	const firstRows = 8
	if !v.isForm {
		spots = story.Cases(spots[:min(firstRows, len(spots))], spots)
	}

	for _, p := range spots {
		checkEffectOfEnter(v.at(t, p), p.String())
	}

	s := v.again(t)
	changes := changesTo(top(s))
	if l, hasLine := dialog.LineOf(top(s), false); hasLine && !l.HasField && s.App.Controls().TakesMinutes() {
		changes = append(changes, []string{"12"}, []string{"It rains.", "enter"}) // stray marks, and a remark
	}
	for _, keys := range changes {
		if s := v.again(t).Press(keys...); top(s) != nil && strings.Contains(s.Footer(), "Enter") {
			checkEffectOfEnter(s, fmt.Sprintf("%.30q", strings.Join(keys, " ")))
		}
	}
}

// changesTo returns keys that may leave d with nothing, or with too much, for Enter to accept.
func changesTo(d dialog.Dialog) [][]string {
	const unknown = "quokka"
	switch d := d.(type) {
	case *dialog.Form, *dialog.Confirm, *dialog.Reader, *dialog.Preview, *dialog.PrivateNote:
		return nil
	case *dialog.Grid:
		return [][]string{{"pgdown", "end"}}
	case *dialog.Checks:
		return [][]string{{"space"}, {"ctrl+a"}, {"ctrl+a", "ctrl+a"}}
	case *dialog.Pick:
		if dialog.FormIn(d) != nil || len(d.Listed()) == 0 {
			return nil
		}
		word, _, _ := strings.Cut(d.Listed()[len(d.Listed())-1].Label, " ") // it may fit several rows
		return [][]string{{unknown}, {word}}
	case *history.Dialog:
		return [][]string{{unknown}}
	}

	leaveOut := []string{story.Sign("-"), "down"} // in the preview of a file
	return [][]string{slices.Concat([]string{"home"}, slices.Repeat(leaveOut, mostRows))}
}

// checkEffectOfEnter presses Enter if the open dialog offers it, and checks its effect. where names the spot.
func checkEffectOfEnter(s *story.Story, where string) {
	offer, isOffered := offerOfEnter(s)
	if !isOffered || (s.App.Controls().Gathered() != "" && !strings.Contains(s.Footer(), "Enter")) {
		return
	}

	c, d, form := s.App.Controls(), top(s), dialog.FormIn(top(s))
	box, record, refusal, focus := drawing(s), recorded(s), c.Refusal(), focusIn(form)
	isBlocked := c.Gathered() != ""
	s.Press("enter")
	if dialog.TraitsOf(d).IsMenu && showsError(s) { // a drastic command asks for a second Enter
		s.Press("enter")
	}
	if s.Ended() {
		return
	}

	isOpen, hasRecorded := top(s) == d && dialog.FormIn(d) == form, recorded(s) != record
	reportsError := c.Refusal() != "" && c.Refusal() != refusal
	isRefused := (isOpen && showsError(s)) || (reportsError && !hasRecorded)
	isDone := !isOpen || hasRecorded || drawing(s) != box || isRefused
	switch {
	case offer == text.KeyLine:
		isDone = isOpen && drawing(s) != box && !hasRecorded
	case offer == text.KeyField:
		isDone = isOpen && focusIn(form) != focus && !hasRecorded
	case offer == text.KeyClose.Label:
		isDone = !isOpen && !hasRecorded
	case form != nil && isOpen && !isBlocked && lacksAnswer(form):
	case !findsNoChange(s):
		isDone = isDone && !isRefused
	}
	s.Assert(isDone, "at %s, Enter does not do what it offers: %s", where, offer[lang.English])
}

// lacksAnswer reports whether form has refused to be saved, and points at an answer that is still to be
// given. That may be a choice, or the rest of a text such as "approved with this correction:".
func lacksAnswer(form *dialog.Form) bool {
	_, field := form.Focused()
	isLeadIn := strings.HasSuffix(strings.TrimSpace(field.Value), ":")
	return form.Failed() && (field.Value == "" || field.Choice.Options != nil || isLeadIn)
}

// focusIn returns the index of the focused field of form, or -1 if form is nil.
func focusIn(form *dialog.Form) int {
	if form == nil {
		return -1
	}
	at, _ := form.Focused()
	return at
}
