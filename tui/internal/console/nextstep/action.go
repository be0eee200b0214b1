package nextstep

import (
	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Keys are the keys that run the next step on every screen.
var Keys = dialog.DefaultKeys

// Action returns the action that performs due, a step that opens or prepares the meeting.
func Action(c *ui.Context, step due.Step) ui.Action {
	label, do := stepForDue[step.Duty](situation{c: c, due: step})
	return ui.Action{Keys: Keys, Command: text.AdHoc(label), Step: step, Do: do}
}

// capitalise returns t with an upper-case first letter in every language.
func capitalise(t lang.Text) lang.Text {
	for l := range t {
		t[l] = name.Capitalise(t[l])
	}
	return t
}

// A handler performs a suggested next step when the user presses F4. It is used
// as [ui.Action.Do].
type handler = func() request.Request

// requestHandler returns a handler that returns r.
func requestHandler(r request.Request) handler {
	return func() request.Request { return r }
}

// dialogHandler returns a handler that builds a dialog and opens it.
func dialogHandler(build func() dialog.Dialog) handler { return requestHandler(ui.BuildDialog(build)) }

// recordHandler returns a handler that records an event payload. Any further
// requests are handled after the event is saved.
func recordHandler(body meeting.Body, then ...request.Request) handler {
	return requestHandler(ui.RecordOf(body).AndThen(request.Batch(then)))
}
