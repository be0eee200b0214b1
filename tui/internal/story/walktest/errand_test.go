package walktest_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// An action is something that the secretary does on her way to a dialog.
type action func(*story.Story)

// errand returns a scenario that ends in a dialog which the tour would not find by itself. function names
// the function or the type that makes the dialog, with its package, such as "correct.seatsForm".
func errand(function string, events []meeting.Body, actions ...action) scenario {
	return scenario{name: function, events: events, actions: actions}
}

// fieldErrand is like [errand], for a form in which a rare field appears. Its name is "field" and the
// English label.
func fieldErrand(label lang.Text, events []meeting.Body, actions ...action) scenario {
	return errand("field "+label[lang.English], events, actions...)
}

// inEnglish returns sc with its screens in English.
func (sc scenario) inEnglish() scenario {
	sc.lang = lang.English
	return sc
}

// with returns sc with an option for starting the program.
func (sc scenario) with(option func(*tui.Options)) scenario {
	sc.option = option
	return sc
}

// runErrand keeps the dialog in which sc ends. It fails if that is not the dialog that sc names.
func (to *tour) runErrand(t *testing.T, sc scenario) {
	w := &walker{Story: sc.open(t), route: route{scenario: sc}, notesVisits: true}
	w.watchForDialog("")()

	isNamed := func(s site) bool { return strings.HasSuffix("/"+s.name, "/"+sc.name) }
	w.Assert(len(w.visits) > 0, "the errand ends in no dialog")

	v := w.visits[0]
	hasField := v.hasField(strings.TrimPrefix(sc.name, "field "))
	w.Assert(hasField || slices.ContainsFunc(v.source.sitesAmong(to.sites), isNamed), "the errand ends elsewhere")
	v.isFilled = false // its answers are meant
	to.keep(v)
}

// pressing returns an action that presses keys, as [story.Story.Press] does.
func pressing(keys ...string) action { return func(s *story.Story) { s.Press(keys...) } }

// pasting returns an action that pastes the lines.
func pasting(lines ...string) action {
	return func(s *story.Story) { s.Paste(strings.Join(lines, "\n")) }
}

// showing returns an action that shows a screen, and then presses keys.
func showing(screen int, keys ...string) action {
	return func(s *story.Story) { s.GoTo(screen).Press(keys...) }
}

// giving returns an action that chooses command from the menu.
func giving(command *text.Command) action { return func(s *story.Story) { s.Choose(command) } }

// searchingMenu returns an action that searches the menu for name, and runs the first match.
func searchingMenu(name lang.Text) action {
	return func(s *story.Story) { s.Find(s.App.Controls().Frame().T(name)) }
}

// choosing returns an action that chooses the first row of the open picker that contains label.
func choosing(label lang.Text) action {
	return func(s *story.Story) {
		want, rows := strings.ToLower(s.App.Controls().Frame().T(label)), s.Listed()
		row := slices.IndexFunc(rows, func(row string) bool { return strings.Contains(strings.ToLower(row), want) })
		s.Assert(row >= 0, "%q is not among %q", want, rows)

		distance := row - s.App.Controls().Dialog().(*dialog.Pick).SelectedRow()
		s.Press(slices.Repeat([]string{"down"}, max(0, distance))...)
		s.Press(slices.Repeat([]string{"up"}, max(0, -distance))...).Press("enter")
	}
}

// answering returns an action that gives value to the field with the given label, and then leaves that field.
func answering(label lang.Text, value string) action {
	return func(s *story.Story) { s.Answer(label, value).Press("tab") }
}

// inTurn returns an action that performs each of actions.
func inTurn(actions ...action) action {
	return func(s *story.Story) {
		for _, do := range actions {
			do(s)
		}
	}
}

// extended returns a copy of events, followed by more.
func extended(events []meeting.Body, more ...meeting.Body) []meeting.Body {
	return slices.Concat(events, more)
}

// errands returns the way to each dialog that needs a rare state or a particular answer.
func errands(t *testing.T) []scenario {
	return slices.Concat(startScreenErrands(), fileErrands(), planningErrands(), peopleErrands(), searchErrands(),
		consoleErrands(t), minutesErrands(t), correctionErrands(t), motionErrands(), nominationErrands(),
		countErrands(), editorErrands(t), agendaErrands(), attendanceErrands(), paperErrands(t), exportErrands(t),
		bookErrands(t), failureErrands(t), setupFieldErrands(t), meetingFieldErrands(), choiceErrands(),
		attachmentErrands(), extraErrands)
}

// extraErrands holds the errands of the optional features, whose files may be deleted; see package extras.
var extraErrands []scenario
