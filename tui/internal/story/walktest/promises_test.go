package walktest_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// checkPromises checks that the dialog of v does what it shows, at each of its fields, rows or cells.
// Each promise has a file of its own.
func (v visit) checkPromises(t *testing.T) {
	t.Parallel()
	spots := v.spots(t)
	for _, promise := range []struct {
		name  string
		check func(*testing.T, []spot)
	}{
		{"Enter", v.checkOfferedEnter},
		{"values", v.checkValuesStay},
		{"figures", v.checkFiguresStay},
		{"proposals", v.checkProposals},
		{"printed", v.checkPrintedValues},
		{"placement", v.checkPlacement},
		{"drafts", v.checkDrafts},
	} {
		t.Run(promise.name, func(t *testing.T) { promise.check(t, spots) })
	}
}

// A spot is a field, a row or a cell that can have the focus. A dialog without any has one spot.
type spot struct {
	keys []string // lead to it in a dialog that has just opened

	// These are set only in a form.
	dialog.Field
	index int
	next  dialog.Field // the visible field below it; zero if there is none
}

func (p spot) String() string {
	if p.Label != (lang.Text{}) {
		return fmt.Sprintf("the field %q", p.Label[lang.English])
	}
	return fmt.Sprint("row or cell ", len(p.keys))
}

// at returns a new story that has reached the spot p of v.
func (v visit) at(t *testing.T, p spot) *story.Story { return v.again(t).Press(p.keys...) }

// spots returns the spots of the dialog of v. It fails if the walk has typed a line in a form.
func (v visit) spots(t *testing.T) []spot {
	s := v.again(t)
	s.Assert(isInDialog(s), "the dialog has not opened again")

	if v.isForm {
		typed, _ := s.App.Controls().Line()
		s.Assert(typed == "", "the form is reached only with %q typed; add it to errands", typed)
		return fieldsOf(s, dialog.FormIn(top(s)))
	}
	if _, isGrid := top(s).(*dialog.Grid); isGrid {
		return rowsOf(s, "tab")
	}
	return rowsOf(s, "down")
}

// mostFields is more than the number of fields in any form of the tour.
const mostFields = 100

// fieldsOf returns the fields of form, which is open in s.
func fieldsOf(s *story.Story, form *dialog.Form) (fields []spot) {
	for start, _ := form.Focused(); len(fields) < mostFields; {
		at, focused := form.Focused()
		f := spot{keys: slices.Repeat([]string{"tab"}, len(fields)), Field: focused, index: at}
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

// mostRows limits the rows of a list that are checked. Only lists of people, of events and of lines of
// text are longer.
const mostRows = 24

// rowsOf returns the spots that the named key leads to in the open dialog, and those above the first.
func rowsOf(s *story.Story, key string) []spot {
	rows, d := []spot{{}}, top(s)
	follow := func(key string) {
		for keys := []string{key}; len(rows) < mostRows && top(s) == d; keys = append(slices.Clip(keys), key) {
			if before := drawing(s); top(s.Press(key)) != d || drawing(s) == before {
				s.Press(slices.Repeat([]string{opposites[key]}, len(keys)-1)...)
				return
			}
			rows = append(rows, spot{keys: keys})
		}
	}

	follow(key)
	follow(opposites[key])
	return rows
}

// opposites maps each key that moves the focus to the key that moves it back.
var opposites = map[string]string{"up": "down", "down": "up", "tab": "shift+tab", "shift+tab": "tab"}

// focus moves to the field p in the open form, and returns that form.
func (p spot) focus(s *story.Story) *dialog.Form {
	form := dialog.FormIn(top(s))
	s.Assert(form != nil, "the form has closed")
	for range mostFields {
		if at, _ := form.Focused(); at == p.index {
			break
		}
		s.Press("tab")
	}
	return form
}

// top returns the dialog that has the focus, or nil.
func top(s *story.Story) dialog.Dialog {
	if s.Ended() {
		return nil
	}
	return s.App.Controls().Dialog()
}

func hasFocus(s *story.Story, form *dialog.Form) bool { return dialog.FormIn(top(s)) == form }

// drawing returns the box of the open dialog, with the colours that mark its selection.
func drawing(s *story.Story) string {
	box, _ := top(s).View(s.App.Controls().Frame())
	return box
}

// showsError reports whether the open dialog has a line that reports an error.
func showsError(s *story.Story) bool {
	return top(s) != nil && strings.Contains(ansi.Strip(drawing(s)), "│ ! ")
}

// entered returns the values that have been entered in the open dialog.
func entered(s *story.Story) string {
	typed := dialog.Describe(top(s)).Typed
	return typed
}

// recorded returns the events of the meeting that was created last, as text.
func recorded(s *story.Story) string {
	ids := s.MeetingIDs()
	if len(ids) == 0 {
		return ""
	}
	return storytest.RecordTextOf(s, ids[len(ids)-1])
}

// findsNoChange reports whether the screen says that there was nothing to save.
func findsNoChange(s *story.Story) bool {
	noChange := text.Explain(s.App.Controls().Frame(), meeting.ErrNoChange)
	return shows(s.Screen(), lang.Same(noChange)) || shows(s.Screen(), text.CorrectingNothing)
}

// offerOfEnter returns what the open dialog says that Enter does, and reports whether it names that key.
func offerOfEnter(s *story.Story) (_ lang.Text, ok bool) {
	next, all := top(s).Keys()
	keys := append(all, next)
	at := slices.IndexFunc(keys, func(k dialog.Key) bool { return k.Name == "enter" })
	if at < 0 {
		return lang.Text{}, false
	}
	return keys[at].Description, true
}
