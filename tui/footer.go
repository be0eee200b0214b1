package tui

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/agenda"
	"thuky/tui/internal/screen/nextstep"
	"thuky/tui/internal/screen/speakers"
	"thuky/tui/internal/text"
	"thuky/tui/internal/theme"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// statusLines returns the divider above the footer, with the status message and
// the event that Ctrl+Z would undo, so that the user knows beforehand. A message
// that does not fit takes a second line from the body.
func (a *App) statusLines(c *ui.Context) []string {
	style, message := a.statusText()
	hint := a.undoHint(c)
	if message == "" {
		// A warning may last an hour, so it must fit on the divider.
		style, message = a.Theme.Warn, a.meetingWarnings(c)
		if message != "" {
			hint = widget.Truncate(hint, max(a.W/3, a.W-widget.Width(message)-8))
			message = widget.Truncate(message, a.W-widget.Width(hint)-8)
		}
	}
	wrapped, divider := widget.Wrap(message, a.W-2), widget.DividerRight(a.consoleFrame(), hint)
	switch width := widget.Width(message) + 2; {
	case message == "":
		return []string{divider}
	case len(wrapped) > 1:
		return []string{
			" " + style.Render(wrapped[0]), " " + style.Render(widget.Truncate(strings.Join(wrapped[1:], " "), a.W-2)),
		}
	case hint != "" && width+widget.Width(hint)+6 > a.W:
		return []string{" " + style.Render(message), divider}
	default:
		shortDivider := widget.DividerRight(a.consoleFrame().WithSize(a.W-width, 1), hint)
		return []string{" " + style.Render(message) + " " + shortDivider}
	}
}

// statusText returns the most urgent message for the status line, and its
// style. The message is "" if there is none.
func (a *App) statusText() (theme.Style, string) {
	switch {
	case a.saving != nil && a.saving.slow:
		return a.Theme.Warn, a.t(text.Saving)
	case a.status.text != "" && a.status.isError:
		return a.Theme.Bad, "! " + a.status.text
	case a.status.text != "":
		return a.Theme.Text, a.status.text
	}
	if a.peers.unreachable != nil && !a.isOffline() {
		return a.Theme.Bad, "! " + a.explainError(a.peers.unreachable)
	}
	for _, message := range []string{
		a.exporter.Progress(a.consoleFrame()), a.clock.lagWarning(a.consoleFrame()), a.clockOffsetWarning(),
	} {
		if message != "" {
			return a.Theme.Warn, message
		}
	}
	if a.opts.Station != nil && a.ledger.M.Phase() == meeting.Ended {
		return a.Theme.Warn,
			a.t(text.StationEnding, a.consoleFrame().FormatTime(a.ledger.M.Adjourned.Add(NoteGracePeriod)))
	}
	if a.opts.BackupBehindSince != nil {
		if since := a.opts.BackupBehindSince(); !since.IsZero() {
			return a.Theme.Warn, a.t(text.StandbyBehind, a.consoleFrame().FormatTime(since))
		}
	}
	if a.backupFailed {
		return a.Theme.Warn, a.t(text.Unbacked)
	}
	return a.Theme.Text, a.introText()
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

// meetingWarnings returns what needs attention on any screen: a speaker's time,
// open votes, a lost quorum, a delay or working offline. It returns "" if
// nothing does.
func (a *App) meetingWarnings(c *ui.Context) string {
	if !a.inMeeting() {
		return ""
	}
	var warnings []string
	if s := c.Meeting.Speaking(); s != nil && a.screenIndex != ui.SpeakersScreen && speakers.ElapsedText(c, s) != "" {
		warnings = append(warnings, a.t(text.StatusSpeech, speakers.ElapsedText(c, s)))
	}
	openVotes := len(c.Meeting.Piles())
	offScreen := openVotes > 0 && a.screenIndex != ui.VoteScreen
	if openVotes > 1 || offScreen {
		warnings = append(warnings, a.t(text.StatusRounds, openVotes))
	}
	q := c.Meeting.Quorum()
	counted := c.Meeting.Phase() == meeting.Running && !c.Meeting.RollCalled().IsZero()
	needsQuorum := counted && !c.Form.Concludes()
	if needsQuorum && !q.Met && a.screenIndex != ui.AttendanceScreen {
		warnings = append(warnings, a.t(text.StatusQuorum, q.Present, q.Members))
	}
	if late := agenda.DelayText(c); late != "" {
		warnings = append(warnings, late)
	}
	if a.isOffline() {
		warnings = append(warnings, a.t(text.StatusAlone))
	}
	if warnings == nil {
		return ""
	}
	return "! " + strings.Join(warnings, " · ")
}

// footerLines returns the lines below the status line: the current agenda item,
// the next step and the key hints.
func (a *App) footerLines(c *ui.Context) []string {
	if !a.inMeeting() {
		actions := a.homeActions()
		next, _ := ui.FindAction(actions, nextstep.Keys[0])
		return append(a.withBandStyle(a.nextStepLine(next.Name)), a.keyHintLines(c, actions)...)
	}
	var next string
	if s := a.opts.Station; s != nil {
		next = widget.JoinLeftRight(" "+a.Theme.Strong.Render(a.stationLabel()),
			a.Theme.Text.Render(a.t(text.StationReturn, s.ReconnectCode))+" ", a.W)
	} else {
		next = a.nextStepLine(a.nextStepAction(c).Name)
	}
	lines := a.withBandStyle(a.currentItemLine(c), next)
	return append(lines, a.keyHintLines(c, a.screens[a.screenIndex].Actions(c))...)
}

// currentItemLine returns the footer line with the running agenda item, its
// elapsed and planned time, and the room view's current scene.
func (a *App) currentItemLine(c *ui.Context) string {
	const barWidth = 8 // cells
	left, progress, roomLabel := a.Theme.Dim.Render(a.t(text.StatusNoItem)), "", ""
	if it := c.Meeting.RunningItem(); it != nil {
		elapsed, planned := it.Elapsed(c.Now), time.Duration(it.Minutes)*time.Minute
		if elapsed <= planned || !c.VisibleToRoom { // hide overtime from the audience
			done := min(barWidth, int(elapsed*barWidth/max(1, planned)))
			progress = " " + a.Theme.Bar.Render(strings.Repeat("━", done)) +
				a.Theme.Rule.Render(strings.Repeat("─", barWidth-done)) + " " +
				a.Theme.Text.Render(text.FormatDuration(elapsed)+" / "+text.FormatDuration(planned))
		}
		left = a.Theme.Strong.Render("▶ ") + a.Theme.Text.Render(it.Number+" · "+it.Name)
	} else if c.Meeting.Phase() == meeting.Ended {
		left = a.Theme.Strong.Render(a.t(text.StatusEnded, c.FormatTime(c.Meeting.Adjourned)))
		if c.Meeting.Finishing() {
			left += a.Theme.Warn.Render(" · " + a.t(text.StatusDraft))
		}
	}
	// The item's name is truncated first, because its time matters more.
	const minNameWidth = 12 // cells
	width := a.W - widget.Width(progress) - 4
	if a.opts.Station == nil {
		roomLabel = a.roomViewLabel()
		if !a.privacy.SingleScreen { // on a single screen, the audience reads it
			roomLabel = widget.Truncate(roomLabel, a.W*2/5)
		}
		roomLabel = widget.Truncate(roomLabel, width-minNameWidth)
	}
	left = " " + widget.Truncate(left, width-widget.Width(roomLabel)) + progress
	return widget.JoinLeftRight(left, a.Theme.Dim.Render(roomLabel)+" ", a.W)
}

// nextStepLine returns the footer line that labels F4. An open dialog supplies
// its own label, which is dimmed if F4 does nothing there.
func (a *App) nextStepLine(label lang.Text) string {
	key, keyStyle, labelStyle := nextstep.Keys[0], a.Theme.NextKey, a.Theme.Strong
	top := a.dialogs.Top()
	if top != nil {
		next, _ := top.Keys()
		label = next.Description
		if next.Name == "" {
			keyStyle, labelStyle = a.Theme.Dim.Padded(1), a.Theme.Text
		}
	}
	line := " " + keyStyle.Render(keyName(key)) + " " + labelStyle.Render(text.Capitalise(name.Normalize(a.t(label))))
	if top != nil {
		return line
	}
	return a.consoleFrame().Clickable("key "+key, line)
}

// fixedKeys have the same position in the footer of every screen and dialog, so
// that the user always finds them.
var fixedKeys = []string{"enter", "space", "+", "-"}

// A keyHint is a key and its label in the footer.
type keyHint struct {
	keys        []string
	long, short string // the full and abbreviated labels
	disabled    bool   // the action cannot run now
}

// keyHints returns the hints for the top dialog, or for actions if no dialog is
// open. The hints in last go at the right end of the second line.
func (a *App) keyHints(actions []ui.Action) (hints, last []keyHint) {
	newHint := func(key string, label lang.Text) keyHint {
		return keyHint{keys: []string{key}, long: a.t(label), short: a.t(label)}
	}
	if top := a.dialogs.Top(); top != nil {
		_, keys := top.Keys()
		for _, k := range keys {
			hints = append(hints, newHint(k.Name, k.Description))
		}
		if a.inMeeting() && a.opts.Station == nil && len(hints) < len(fixedKeys)+1 {
			hints = append(hints, newHint("f12", text.RoomHideKey))
		}
		if _, helpKeys := dialogHelp(top); helpKeys != nil {
			last = append(last, newHint("f1", text.HelpName))
		}
		return hints, last
	}
	for _, act := range actions {
		if !act.HideFromHelp && len(act.Keys) > 0 && !slices.Contains([]string{"f1", nextstep.Keys[0]}, act.Keys[0]) {
			hint := keyHint{keys: act.Keys, long: a.t(act.Name), short: a.t(act.Name), disabled: act.Err() != nil}
			if short, ok := text.ShortLabels[act.Name]; ok {
				hint.short = a.t(short)
			}
			hints = append(hints, hint)
		}
	}
	if a.inMeeting() && a.opts.Station == nil {
		last = append(last, newHint("f2", text.PaletteName))
	}
	return hints, append(last, newHint("f1", text.HelpName))
}

// keyHintLines returns the last two lines of the footer. The first has the
// fixed keys. The second has Esc and as many other keys as fit. The help lists
// all keys.
func (a *App) keyHintLines(c *ui.Context, actions []ui.Action) []string {
	hints, last := a.keyHints(actions)
	slot := min(32, (a.W-1)/len(fixedKeys)) // cells for a key and its label
	// A click must not mark a ballot paper.
	clickable := a.dialogs.Top() == nil && (!a.inMeeting() || !a.voteCapturesDigits(c))
	draw := func(key string, hint keyHint, width, maxWidth int) string {
		label := hint.long
		if keyWidth := widget.Width(keyName(key)) + 2; keyWidth+widget.Width(label) > width {
			label = widget.Truncate(hint.short, maxWidth-keyWidth)
		}
		if !clickable {
			return a.renderKeyHint(key, label, hint.disabled)
		}
		return a.consoleFrame().Clickable("key "+key, a.renderKeyHint(key, label, hint.disabled))
	}
	first, free := "", 0 // a long label may use the empty slots after it
	for _, key := range slices.Backward(fixedKeys) {
		free += slot
		if i := slices.IndexFunc(hints, func(hint keyHint) bool { return firstFixedKey(hint.keys) == key }); i >= 0 {
			first, free = widget.Fit(draw(key, hints[i], free-1, free), free)+first, 0
		}
	}
	second, end := "", ""
	for _, hint := range last {
		end += "  " + draw(hint.keys[0], hint, slot, slot)
	}
	slices.SortStableFunc(hints, func(x, y keyHint) int {
		return compareTrueFirst(x.keys[0] == "esc", y.keys[0] == "esc")
	})
	for _, hint := range hints {
		if firstFixedKey(hint.keys) != "" {
			continue
		}
		if drawn := draw(hint.keys[0], hint, slot+2, a.W*3/5); widget.Width(second+drawn+end)+2 <= a.W {
			second += drawn + "  "
		}
	}
	return []string{
		strings.Repeat(" ", 1+free) + first,
		widget.JoinLeftRight(" "+strings.TrimRight(second, " "), end[min(1, len(end)):]+" ", a.W),
	}
}

// firstFixedKey returns the first of keys that is in fixedKeys, or "" if none
// is.
func firstFixedKey(keys []string) string {
	if i := slices.IndexFunc(keys, func(k string) bool { return slices.Contains(fixedKeys, k) }); i >= 0 {
		return keys[i]
	}
	return ""
}

// renderKeyHint returns the name of key followed by label, dimmed if disabled
// is true.
func (a *App) renderKeyHint(key, label string, disabled bool) string {
	if disabled {
		return a.Theme.Dim.Render(keyName(key) + " " + label)
	}
	return a.Theme.Key.Render(keyName(key)) + " " + a.Theme.Text.Render(label)
}
