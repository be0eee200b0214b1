package tui

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/console/keyhelp"
	"thuky/tui/internal/console/nextstep"
	"thuky/tui/internal/desk/home"
	"thuky/tui/internal/screen/motions"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

// footerLines returns the two rows at the bottom of the screen. The first shows
// the suggested next step, followed by the latest status message, the details of
// the edited line, the screen's introduction or what Ctrl+Z would undo. The second
// lists the keys. A passing message that is too long for the first row replaces
// the keys until the next key press. Any other long text gets extra lines above.
func (a *App) footerLines(c *ui.Context) []string {
	keys := a.keyContext(c)
	step, hints := a.footerOffers(c)
	step = widget.JoinCells(step, a.nextPageHint())
	width := a.W - widget.Width(step) - footerGap
	style, message := a.statusText()
	fits := !strings.Contains(message, "\n") && widget.Width(message) <= width
	start, rest := splitMessage(name.Normalize(message), width, a.W-2)
	var above []string
	typed := a.lineView(c)
	typedRows := typed.Rows(c.Frame)
	beside, below := "", keys.FooterRow(typed.Hints(hints))
	if typedRows == nil {
		beside = a.Theme.Dim.Render(a.undoHintIn(c, width))
	}
	switch line := a.editedLineStatus(c); {
	case message == "" && typedRows != nil:
	case message == "" && !a.inMeeting() && a.dialogs.Top() == nil && len(a.home.Meetings) > 0:
		path := lang.Same("› " + text.Capitalise(a.t(text.HomePage)))
		beside = c.Clickable("key "+home.PageKey, keyhelp.Render(a.Theme, keyhelp.MenuKeys[0], a.t(path)))
		if widget.Width(beside) > width {
			hints = slices.Insert(hints, 0, keyhelp.Hint{Key: keyhelp.MenuKeys[0], Name: path})
			beside, below = "", keys.FooterRow(hints)
		}
	case message == "" && widget.Width(line) > width:
		above = widget.StyleLines(a.Theme.Text, widget.FirstLines(line, a.W-2, a.H/4))
	case message == "" && line != "":
		beside = a.Theme.Text.Render(line)
	case message == "":
		if intro := leadingSentences(a.introText(), width); intro != "" {
			beside = a.Theme.Dim.Render(intro)
		}
	case fits:
		beside = style.Render(message)
	case widget.Width(rest) > a.W-2, a.status.isError, a.status.text == "" && a.status.hasNotice(a.opts.Now()):
		above = widget.StyleLines(style, widget.FirstLines(message, a.W-2, a.H/4))
	default:
		if start != "" {
			beside = style.Render(start)
		}
		below = keys.WithHelpKeys(" " + style.Render(rest))
	}
	first := widget.JoinLeftRight(step, "  "+beside+" ", a.W)
	if len(typedRows) == 1 && beside == "" && above == nil && widget.Width(typedRows[0]) < width {
		first = step + "   " + typedRows[0] // the screen keeps its height
	} else {
		above = append(above, typedRows...)
	}
	rows := a.withBandStyle(first, below)
	return append(widget.Indent(above, 1), rows...)
}

// keyContext returns the state that decides which keys are offered.
func (a *App) keyContext(c *ui.Context) keyhelp.Context {
	keys := keyhelp.Context{
		Frame: a.consoleFrame(), Dialog: a.dialogs.Top(), StepWidth: a.W - footerGap,
		IsEditing:  a.isEditingMinutes(),
		IsFinding:  a.isEditingMinutes() && a.minutes.IsFinding(),
		IsCounting: a.inMeeting() && a.voteCapturesDigits(c),
		HasMouse:   a.mouse.enabled,
	}
	if a.isConsoleCovered() {
		keys.StepWidth = a.stripStepWidth()
	}
	return keys
}

// footerGap is the number of blank cells between and after the two parts of the
// footer's first row.
const footerGap = 4

// leadingSentences returns as many whole sentences from the start of s as fit in
// the given width, or "" if the first does not fit.
func leadingSentences(s string, width int) string {
	for widget.Width(s) > width && s != "" {
		s = s[:strings.LastIndex(s, ". ")+1]
	}
	return s
}

// splitMessage divides a one-line message between the footer's rows, which have
// the given widths. start is "" if the second row can hold the whole message.
// rest is too wide if both rows together cannot.
func splitMessage(message string, firstWidth, secondWidth int) (start, rest string) {
	if widget.Width(message) > secondWidth {
		head := widget.Truncate(message, firstWidth)
		start = head[:max(0, strings.LastIndex(head, " "))]
	}
	return start, strings.TrimSpace(message[len(start):])
}

// footerOffers returns the label of the suggested next step for the footer's
// first row, and the key hints for its second row. The hints omit keys that do
// the same as that step. An assistant's device has no next step, so its label
// is the assistant's role.
func (a *App) footerOffers(c *ui.Context) (step string, hints []keyhelp.Hint) {
	top, keys := a.dialogs.Top(), a.keyContext(c)
	switch {
	case a.inMeeting() && a.opts.Station != nil:
		step, hints = " "+a.Theme.Strong.Render(a.stationLabel()), keys.DialogHints(top)
		if top == nil {
			hints = keys.ActionHints(a.screens.current().Actions(c), ui.Action{})
		}
		return step, hints
	case top != nil:
		return keys.DialogOffers(top)
	}
	var actions []ui.Action
	var next ui.Action
	if a.inMeeting() {
		actions, next = a.screens.current().Actions(c), a.nextStepAction(c)
		if _, goesBack := ui.FindAction(actions, "esc"); !goesBack {
			actions = append(actions, a.resumeEditingActions()...)
		}
	} else {
		actions = a.homeActions()
		next, _ = ui.FindAction(actions, nextstep.Keys[0])
	}
	step = keys.RenderStep(next.Name)
	hints = append(keys.ActionHints(actions, next), a.businessHints(c)...)
	if _, usesTab := ui.FindAction(actions, "tab"); a.inMeeting() && !usesTab && !a.showsEditor() {
		hints = append(hints, keyhelp.Hint{Key: "tab", Name: text.ScreenOn, IsSpare: true})
	}
	return c.Clickable("key "+nextstep.Keys[0], step), hints
}

// businessHints returns the hints for the keys that start a motion and an election. It returns
// nil unless the meeting is running and the screen shows no open vote.
// On a page or another list they give way to other keys.
func (a *App) businessHints(c *ui.Context) (hints []keyhelp.Hint) {
	if !a.inMeeting() || a.screens.correction != nil || c.Meeting.Phase() != meeting.Running {
		return nil
	}
	if a.screens.shows(ui.VoteScreen) && len(c.Meeting.OpenRounds()) > 0 {
		return nil
	}
	isAtItem := a.screens.shows(ui.AgendaScreen) || a.showsEditor()
	isSpare := c.Meeting.HasOpenAgenda() || !isAtItem
	if motions.OpenAction(c).Err() == nil { // it needs a quorum
		hints = append(hints, keyhelp.Hint{Key: ui.MotionKey, Name: text.RowMotion, IsSpare: isSpare})
	}
	return append(hints, keyhelp.Hint{Key: ui.ElectionKey, Name: text.RowElection, IsSpare: isSpare})
}

// statusText returns the most urgent message for the footer, and its style. The
// message is "" if there is none. Lasting warnings are in the header instead.
func (a *App) statusText() (theme.Style, string) {
	switch {
	case a.saves.isSlow():
		return a.Theme.Warn, a.t(text.Saving)
	case a.status.text != "" && a.status.isError:
		return a.Theme.Bad, "! " + a.status.text
	case a.status.text != "":
		return a.Theme.Text, a.status.text
	case a.status.hasNotice(a.opts.Now()):
		if a.isVisibleToRoom() {
			return a.Theme.Warn, a.status.notice.Text
		}
		return a.Theme.Warn, cmp.Or(a.status.notice.PrivateText, a.status.notice.Text)
	}
	if progress := a.exporter.Progress(a.consoleFrame()); progress != "" {
		return a.Theme.Warn, progress
	}
	return a.Theme.Dim, ""
}

// undoHintIn returns as much of the hint for Ctrl+Z as fits in
// the given width, and in three fifths of the terminal's width.
func (a *App) undoHintIn(c *ui.Context, width int) string {
	hint, verb := a.undoHint(c), keyhelp.Name("ctrl+z")+" "+a.t(text.UndoName)
	if hint == "" {
		return ""
	}
	return cmp.Or(keyhelp.LeadingPhrases(hint, min(width, a.W*3/5)), keyhelp.LeadingPhrases(verb, width))
}

// undoHint describes what Ctrl+Z would undo, in words that the audience may
// read. It returns "" if there is nothing to undo or a dialog is open.
func (a *App) undoHint(c *ui.Context) string {
	if a.dialogs.Top() != nil || !a.inMeeting() {
		return ""
	}
	if a.isEditingMinutes() && a.minutes.WouldUndoTyping(c) {
		return keyhelp.Name("ctrl+z") + " " + a.t(text.UndoTyping)
	}
	if act := a.undoAction(c); act.Err() == nil {
		return keyhelp.Name(act.Keys[0]) + " " + name.Normalize(a.t(act.Name)) // collapse line breaks
	}
	return ""
}
