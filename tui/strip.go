package tui

import (
	"cmp"
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/nextstep"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// revealKey shows the current line of private text in the strip, or hides it
// again. If no private text has the focus, it keeps its usual meaning.
const revealKey = "ctrl+r"

// maxMessageRows is the most rows of the slide that the strip's message covers.
const maxMessageRows = 8

// stripState is the state of the control strip below the slide.
type stripState struct {
	revealed    bool // the current line of private text is shown
	messagePage int  // how many times PgDn has paged a long message
}

// A drawnStrip is the control strip, ready to go below the slide.
type drawnStrip struct {
	rows         []string    // the message, followed by the three rows of the strip
	cursor       *tea.Cursor // in the terminal's coordinates; nil if there is no input
	messagePages int
}

// currentStrip returns the strip of the top dialog, or else of the current
// screen.
func (a *App) currentStrip(c *ui.Context) widget.Strip {
	if top := a.dialogs.Top(); top != nil {
		return dialog.Strip(top, c.Frame)
	}
	screen := a.screens[a.screenIndex]
	if own, ok := screen.(ui.StripScreen); ok {
		return own.Strip(c)
	}
	return screen.Page(c).Strip(c.Frame, a.t(ui.ScreenNames[a.screenIndex]))
}

// handleStripKey handles the two keys that belong to the strip: revealKey in
// private text, and PgDn in a message of several pages. It reports whether it
// used key.
func (a *App) handleStripKey(key string) bool {
	if !a.isConsoleCovered() {
		return false
	}
	if key == "pgdown" && a.drawStrip(roomview.Footer{}, "").messagePages > 1 {
		a.strip.messagePage++
		return true
	}
	a.strip.messagePage = 0
	if key == revealKey && a.currentStrip(a.screenContext()).IsPrivate() {
		a.strip.revealed = !a.strip.revealed
		return true
	}
	return false
}

// expireReveal hides private text again once the focus has left it, so that the
// next note or telephone number does not appear unasked.
func (a *App) expireReveal() {
	if a.strip.revealed {
		a.strip.revealed = a.isConsoleCovered() && a.currentStrip(a.screenContext()).IsPrivate()
	}
}

// drawStrip draws the control strip. footer and pageLabel belong to the slide,
// whose own footer the strip replaces.
func (a *App) drawStrip(footer roomview.Footer, pageLabel string) drawnStrip {
	c := a.screenContext()
	s := a.currentStrip(c)
	title, complete := s.TitleRow(c.Frame, a.stripStatus(footer, pageLabel))
	if s.TitleIsQuestion && !complete {
		s.Message = append(s.Message, widget.Strong.Span(text.Capitalise(s.Title)))
	}
	input, column := s.InputRow(c.Frame, a.strip.revealed)
	keys, overflow := a.stripKeyRow(c, s)
	s.Message = append(s.Message, overflow)
	messageFrame := c.WithSize(c.W, min(maxMessageRows, a.H-widget.StripHeight))
	message, pages := s.MessageRows(messageFrame, a.strip.messagePage)
	drawn := drawnStrip{
		rows: a.withBandStyle(widget.Indent(append(message, title, input, keys), 1)...), messagePages: pages,
	}
	if column >= 0 { // also in hidden text, because input methods open their window there
		drawn.cursor = tea.NewCursor(1+column, a.H-2)
	}
	return drawn
}

// stripStatus returns the end of the strip's first row: the slide's page number,
// any badges and the time.
func (a *App) stripStatus(footer roomview.Footer, pageLabel string) string {
	var badges []string
	if a.strip.revealed {
		badges = append(badges, a.Theme.Warn.Reverse(true).Render(" "+a.t(text.StripRevealed)+" "))
	}
	if a.saveFailure != "" {
		badges = append(badges, a.Theme.Bad.Reverse(true).Render(" "+a.t(text.SaveFailed)+" "))
	} else if badge, _ := a.stickBadge(); badge != "" {
		badges = append(badges, badge)
	}
	if footer.ShortNotice != "" {
		badges = append(badges, a.Theme.Badge.Render(footer.ShortNotice))
	}
	f := a.consoleFrame()
	return widget.JoinCells(f.RenderTone(widget.Plain, pageLabel), widget.JoinCells(badges...),
		f.RenderTone(widget.Faint, footer.Time))
}

// stripKeyRow returns the strip's third row, which has the keys on the left and
// the next step on the right. A short report takes the place of the keys. An
// error or a long report is returned as overflow, for the strip's message.
func (a *App) stripKeyRow(c *ui.Context, s widget.Strip) (row string, overflow widget.Span) {
	next := widget.Truncate(a.stripNextStep(c), c.W*3/5)
	width := c.W - widget.Width(next) - 2
	left := a.stripKeyHints(c, s, width)
	switch style, report := a.statusText(); {
	case a.status.isError:
		overflow = widget.Bad.Span("! " + a.status.text)
	case widget.Width(a.status.text) > width:
		overflow = widget.Plain.Span(a.status.text)
	case a.status.text != "", report != "" && a.dialogs.Top() == nil:
		// A warning may last an hour, so it must not cover the slide.
		left = style.Render(widget.Truncate(name.Normalize(report), width))
	}
	return widget.JoinLeftRight(left, next, c.W), overflow
}

// stripNextStep returns the next-step key and its label, or "" if the key does
// nothing in the top dialog.
func (a *App) stripNextStep(c *ui.Context) string {
	var label lang.Text
	if top := a.dialogs.Top(); top == nil {
		label = a.nextStepAction(c).Name
	} else if next, _ := top.Keys(); next.Name != "" {
		label = next.Description
	} else {
		return ""
	}
	return a.Theme.NextKey.Render(keyName(nextstep.Keys[0])) + " " +
		a.Theme.Strong.Render(text.Capitalise(name.Normalize(a.t(label))))
}

// stripKeyHints returns as many of the keys for s as fit in width cells.
func (a *App) stripKeyHints(c *ui.Context, s widget.Strip, width int) (row string) {
	for _, key := range a.stripKeys(c, s) {
		longer := widget.JoinCells(row, a.renderKeyHint(key.Name, a.t(key.Description), false))
		if widget.Width(longer) <= width {
			row = longer
		}
	}
	return row
}

// stripKeys returns the keys to list for s, the most important first.
func (a *App) stripKeys(c *ui.Context, s widget.Strip) (keys []dialog.Key) {
	if top := a.dialogs.Top(); top != nil {
		next, all := top.Keys()
		keys = slices.DeleteFunc(all, func(k dialog.Key) bool { return k == next && k.Name != "enter" })
	} else {
		keys = append(enabledKeys(a.screens[a.screenIndex].Actions(c)),
			dialog.Key{Name: "f2", Description: text.PaletteName})
	}
	if s.Keys != nil {
		keys = slices.DeleteFunc(keys, func(k dialog.Key) bool { return !slices.Contains(s.Keys, k.Name) })
	}
	if s.IsPrivate() {
		reveal := dialog.Key{Name: revealKey, Description: text.StripReveal}
		if a.strip.revealed {
			reveal.Description = text.StripConceal
		}
		keys = slices.Insert(keys, 0, reveal)
	}
	return append(keys, dialog.Key{Name: "f9", Description: text.StripLeave})
}

// enabledKeys returns the first key and the short label of each action that the
// user can run now.
func enabledKeys(actions []ui.Action) (keys []dialog.Key) {
	for _, act := range actions {
		if act.HideFromHelp || len(act.Keys) == 0 || act.Err() != nil {
			continue
		}
		keys = append(keys, dialog.Key{Name: act.Keys[0], Description: cmp.Or(text.ShortLabels[act.Name], act.Name)})
	}
	return keys
}
