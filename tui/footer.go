package tui

import (
	"cmp"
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

// footerLines returns the two rows at the bottom of the screen. The first shows
// the suggested next step, then the latest status message or else what Ctrl+Z
// would undo. The second lists the keys. A message that is too long for the
// first row gets extra lines above it.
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

// fitsBeside reports whether the next-step label and a status message both fit,
// uncut, in the footer's first row.
func (a *App) fitsBeside(step, message string) bool {
	return !strings.Contains(message, "\n") && widget.Width(step)+widget.Width(message)+footerGap <= a.W
}

// footerOffers returns the label of the suggested next step for the footer's
// first row, and the key hints for its second row. The hints omit keys that do
// the same as that step. An assistant's device has no next step, so its label
// is the assistant's role.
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

// dialogOffers returns the footer's F4 label and key hints while the dialog d
// is open. Keys that do the same as F4 appear in brackets after the label. If
// F4 does nothing in d, it is dimmed, and the label says what Enter does.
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

// renderStep returns the key name "F4" followed by the label of the next step,
// each in its given style.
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
	case a.opts.Now().Before(a.notice.until):
		if a.isVisibleToRoom() {
			return a.Theme.Warn, a.notice.Text
		}
		return a.Theme.Warn, cmp.Or(a.notice.PrivateText, a.notice.Text)
	}
	if progress := a.exporter.Progress(a.consoleFrame()); progress != "" {
		return a.Theme.Warn, progress
	}
	return a.Theme.Dim, a.introText()
}

// undoHintIn returns the description of what Ctrl+Z would undo, shortened to
// the given width and to three fifths of the terminal's width. It returns "" if
// too little of the text would be left.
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
	if a.isEditingMinutes() && a.minutes.UndoesTyping(c) {
		return keyName("ctrl+z") + " " + a.t(text.UndoTyping)
	}
	if act := a.undo.Action(c, a.vote, a.screenIndex == ui.VoteScreen); act.Err() == nil {
		return keyName(act.Keys[0]) + " " + name.Normalize(a.t(act.Name)) // collapse line breaks
	}
	return ""
}
