package tui

import (
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/screen/nextstep"
	"thuky/tui/internal/text"
	"thuky/tui/internal/theme"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// footerLines returns the two rows below the body. The first has the next step,
// followed by the last message or else the undo hint. The second has the keys.
// A message that does not fit in the first row gets lines of its own above it.
func (a *App) footerLines(c *ui.Context) []string {
	step, hints := a.footerOffers(c)
	style, message := a.statusText()
	var above []string
	right := style.Render(message)
	if message == "" || !a.fitsBeside(step, message) {
		above = widget.StyleLines(style, widget.FirstLines(message, a.W-2, a.H/4))
		right = a.Theme.Dim.Render(a.undoHintIn(c, a.W-widget.Width(step)-footerGap))
	}
	rows := a.withBandStyle(widget.JoinLeftRight(step, "  "+right+" ", a.W), a.keyHintLine(c, hints))
	return append(widget.Indent(above, 1), rows...)
}

// footerGap is the number of blank cells between and after the two parts of the
// footer's first row.
const footerGap = 4

// fitsBeside reports whether the footer's first row can show all of step and
// message.
func (a *App) fitsBeside(step, message string) bool {
	return !strings.Contains(message, "\n") && widget.Width(step)+widget.Width(message)+footerGap <= a.W
}

// footerOffers returns the left part of the footer's first row, and the keys
// for the second. No key repeats the next step. A station has no next step, and
// shows its role instead.
func (a *App) footerOffers(c *ui.Context) (step string, hints []keyHint) {
	top := a.dialogs.Top()
	switch {
	case a.inMeeting() && a.opts.Station != nil:
		step, hints = " "+a.Theme.Strong.Render(a.stationLabel()), a.dialogHints(top)
		if top == nil {
			hints = a.actionHints(a.screens[a.screenIndex].Actions(c), ui.Action{})
		}
		return step, hints
	case top != nil:
		return a.dialogOffers(top)
	}
	var actions []ui.Action
	var next ui.Action
	if a.inMeeting() {
		actions, next = a.screens[a.screenIndex].Actions(c), a.nextStepAction(c)
	} else {
		actions = a.homeActions()
		next, _ = ui.FindAction(actions, nextstep.Keys[0])
	}
	step = a.renderStep(a.Theme.NextKey, a.Theme.Strong, next.Name)
	return c.Clickable("key "+nextstep.Keys[0], step), a.actionHints(actions, next)
}

// dialogOffers is like footerOffers for the dialog d. Keys that do the same as
// F4 follow its label in brackets. If F4 does nothing, it is dimmed, and its
// label says what Enter does.
func (a *App) dialogOffers(d dialog.Dialog) (step string, hints []keyHint) {
	next, _ := d.Keys()
	hints = a.dialogHints(d)
	if next.Name == "" {
		return a.renderStep(a.Theme.Dim.Padded(1), a.Theme.Strong, next.Description),
			slices.DeleteFunc(hints, func(h keyHint) bool { return h.key == "enter" })
	}
	var same []string
	hints = slices.DeleteFunc(hints, func(h keyHint) bool {
		repeats := h.name == next.Description
		if repeats {
			same = append(same, keyName(h.key))
		}
		return repeats
	})
	step = a.renderStep(a.Theme.NextKey, a.Theme.Strong, next.Description)
	if same != nil {
		step += a.Theme.Dim.Render(" (" + strings.Join(same, ", ") + ")")
	}
	return step, hints
}

// renderStep returns F4 and its label in the given styles.
func (a *App) renderStep(keyStyle, labelStyle theme.Style, label lang.Text) string {
	return " " + keyStyle.Render(keyName(nextstep.Keys[0])) + " " +
		labelStyle.Render(text.Capitalise(name.Normalize(a.t(label))))
}

// statusText returns the most urgent message for the footer, and its style. The
// message is "" if there is none. Lasting warnings are in the header instead.
func (a *App) statusText() (theme.Style, string) {
	switch {
	case a.saving != nil && a.saving.slow:
		return a.Theme.Warn, a.t(text.Saving)
	case a.status.text != "" && a.status.isError:
		return a.Theme.Bad, "! " + a.status.text
	case a.status.text != "":
		return a.Theme.Text, a.status.text
	}
	if progress := a.exporter.Progress(a.consoleFrame()); progress != "" {
		return a.Theme.Warn, progress
	}
	return a.Theme.Dim, a.introText()
}

// undoHintIn returns the undo hint in at most width cells, or "" if too little
// of it would be left. It never takes most of the row.
func (a *App) undoHintIn(c *ui.Context, width int) string {
	const minWidth = 22 // cells for the key, the verb and the start of the event
	hint := a.undoHint(c)
	if width < min(minWidth, widget.Width(hint)) {
		return ""
	}
	return widget.Truncate(hint, min(width, a.W*3/5))
}

// undoHint describes what Ctrl+Z would undo, in words that the audience may
// read. It returns "" if there is nothing to undo or a dialog is open.
func (a *App) undoHint(c *ui.Context) string {
	if a.dialogs.Top() != nil || !a.inMeeting() {
		return ""
	}
	if act := a.undo.Action(c, a.vote, a.screenIndex == ui.VoteScreen); act.Err() == nil {
		return keyName(act.Keys[0]) + " " + name.Normalize(a.t(act.Name)) // collapse line breaks
	}
	return ""
}
