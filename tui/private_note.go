package tui

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/console/projector"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/parse/line"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// This file decides, before any screen or dialog sees a key, whether it starts a private
// note, and whether it may come from a speaker's presentation remote. An editor keeps a note
// that starts a line as that line. Anywhere else, the note opens over the secretary's work.

// slashState records what the last key left in the focused line.
type slashState struct {
	endsLine  bool // "//" is in front of the cursor
	willPrint bool // the line has slashes that will print
}

// routeUnlessPrivate passes msg on, unless it starts a private note or would interrupt one.
func (a *App) routeUnlessPrivate(msg tea.Msg) tea.Cmd {
	key, _ := msg.(tea.KeyPressMsg)
	paste, _ := msg.(tea.PasteMsg)
	if a.absorbRemoteKey(key.String()) {
		return nil
	}
	slashes, isSlash := a.slashes, key.Text == ui.PrivateNoteKey
	a.slashes = slashState{}
	words, isNote := strings.CutPrefix(strings.TrimSpace(paste.Content), widget.NoteMark)
	var line typedLine
	if isSlash || isNote || slashes.endsLine {
		line = a.focusedLine()
	}
	switch {
	case isNote && !strings.ContainsAny(words, "\r\n") && line.opensNoteAtStart():
		return a.openPrivateNote(words)
	case isSlash && line.endsWithFirstSlash():
		return tea.Batch(a.eraseSlash(), a.openPrivateNote(""))
	case key.Text == " " && line.takesNotes && label.SpaceStartsNoteAfter(line.before):
		return tea.Batch(a.eraseSlash(), a.eraseSlash(), a.openPrivateNote(""))
	case isSlash, slashes.willPrint, strings.Contains(paste.Content, widget.NoteMark):
		defer a.warnIfSlashesPrint(paste.Content)
	}
	return a.routeInput(msg)
}

// eraseSlash deletes the slash in front of the cursor.
func (a *App) eraseSlash() tea.Cmd { return a.routeInput(tea.KeyPressMsg{Code: tea.KeyBackspace}) }

// openPrivateNote opens a private note that starts with words.
func (a *App) openPrivateNote(words string) tea.Cmd {
	a.status.clear()
	if a.isEditingMinutes() {
		a.dialogs.Open(a.minutes.PrivateNoteDialogAtCursor())
	} else {
		c := a.screenContext()
		a.dialogs.Open(a.minutes.PrivateNoteDialog(c, a.placeForTyping(c).Section))
	}
	return a.sendToDialog(tea.PasteMsg{Content: words})
}

// warnIfSlashesPrint shows a warning if the focused line, or the text just pasted, has a "//"
// that will print.
func (a *App) warnIfSlashesPrint(pasted string) {
	line := a.focusedLine()
	a.slashes.endsLine = strings.HasSuffix(line.before, widget.NoteMark)
	a.slashes.willPrint = line.takesNotes && label.PrintsSlashes(line.before)
	pastedLines := strings.Split(strings.ReplaceAll(pasted, "\r", "\n"), "\n")
	wasPasted := line.takesNotes && slices.ContainsFunc(pastedLines, label.PrintsSlashes)
	if a.slashes.willPrint || wasPasted {
		a.status.showError(a.t(text.SlashesNotPrivate))
	}
}

// thenWarnOfPrintedSlashes returns then, followed by a warning if bodies add a line with such a
// "//" to the minutes. The line may come from a file, or have been typed without looking.
func (a *App) thenWarnOfPrintedSlashes(bodies []meeting.Body, then request.Request) request.Request {
	for _, b := range bodies {
		edit, _ := b.(meeting.MinutesEdited)
		for _, e := range edit.Entries {
			addsSlashes := func(line string) bool {
				return label.PrintsSlashes(line) && !slices.Contains(a.ledger.M.Wording(e.Key).Lines, line)
			}
			if i := slices.IndexFunc(e.Lines, addsSlashes); i >= 0 {
				const quotedWidth = 40
				quoting := a.t(text.SlashesPrintIn, widget.Truncate(e.Lines[i], quotedWidth))
				return request.Batch{then, ui.Warn{Text: a.t(text.SlashesPrintAbove), PrivateText: quoting}}
			}
		}
	}
	return then
}

// A typedLine describes the line that has the focus. A list counts as an empty line.
type typedLine struct {
	before     string // the part that typing would follow
	takesNotes bool   // false outside a meeting, and for the path of a file
	inEditor   bool
	isMarks    bool // the line has marks or the number of a card, so that a digit may precede a note
}

// opensNoteAtStart reports whether "//" would be the start of l, and no editor would keep the note.
func (l typedLine) opensNoteAtStart() bool {
	isAtStart := !strings.Contains(l.before, ui.PrivateNoteKey) && label.IsPrivate(l.before+widget.NoteMark)
	return l.takesNotes && !l.inEditor && isAtStart
}

// endsWithFirstSlash reports whether one more slash would start a note that interrupts l.
func (l typedLine) endsWithFirstSlash() bool {
	words, hasSlash := strings.CutSuffix(l.before, ui.PrivateNoteKey)
	isNoteItself := label.IsPrivate(l.before) || (l.inEditor && label.IsPrivate(words+widget.NoteMark))
	mayFollow := l.isMarks || label.StartsNoteAfter(words)
	return l.takesNotes && hasSlash && !isNoteItself && mayFollow
}

// focusedLine returns the line of the top dialog or of the minutes that has the focus.
func (a *App) focusedLine() typedLine {
	if !a.inMeeting() {
		return typedLine{}
	}
	c := a.screenContext()
	if gathered := a.line.GatheredIn(a.lineContext(c)); gathered != "" {
		isCount := a.isMarkingPaper(c) || a.voteCapturesDigits(c)
		return typedLine{before: gathered, takesNotes: true, isMarks: isCount && !line.HasWord(gathered)}
	}
	if top := a.dialogs.Top(); top != nil {
		_, isEditor := top.(dialog.TextDialog)
		before, isPath := dialog.TextBeforeCursor(top, c.Frame)
		return typedLine{before: before, takesNotes: !isPath, inEditor: isEditor}
	}
	if in := a.unredactedControlStrip(c).Input; in != nil && a.isEditingMinutes() {
		return typedLine{before: in.BeforeCursor(), takesNotes: true, inEditor: in.DrawEditor != nil}
	}
	return typedLine{takesNotes: true}
}

// absorbRemoteKey keeps the keys of a presentation remote from sending the rest of a hidden
// text somewhere else. It reports whether key must go no further.
func (a *App) absorbRemoteKey(key string) bool {
	isRemoteKey := key == "esc" || key == "f5" || pageSteps[key] != 0
	if !isRemoteKey || !a.inMeeting() || (!a.room.IsInUse(a.ledger.M) && !a.isVisibleToRoom()) {
		return false
	}
	s := a.unredactedControlStrip(a.screenContext())
	startsInEditor := s.Input != nil && s.Input.DrawEditor != nil && s.Input.BeforeCursor() == ui.PrivateNoteKey
	inNote := s.HasPrivateNote() || startsInEditor || a.line.Gathered() == ui.PrivateNoteKey
	_, isCount := a.screens.current().(ui.AnswerScreen)
	inCount := isCount && a.dialogs.Top() == nil && !a.lineView(a.screenContext()).IsPrivate()
	// F4 leaves her on a blank line, where F5 interrupts no text and must open a motion.
	opensMotion := key == ui.MotionKey && a.isEditingMinutes() && a.minutes.IsOnBlankLine()
	switch {
	case !inNote && (key == "esc" || opensMotion || !a.hidesTyping()), !inNote && inCount && key != "f5":
		return false
	case pageSteps[key] != 0:
		_ = a.handleShowTextAndPageDownKeys(key) || a.turnRoomPage(key)
	case !inNote:
		a.status.show(a.t(text.RemoteKeyIgnored))
	case !a.isConsoleCovered(): // the strip says so already
		a.status.show(a.t(text.PrivateNoteStrip))
	}
	return true
}

// hidesTyping reports whether the control strip hides the text that has the focus.
func (a *App) hidesTyping() bool {
	return a.focusedPrivateInput() != projector.PrivateInput{} && !a.room.Strip().IsRevealing()
}
