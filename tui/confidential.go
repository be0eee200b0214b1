package tui

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/agenda"
	"thuky/tui/internal/screen/decisions"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Slides and assistants' screens are drawn from the public view of the meeting.
// The secretary's own screens need all of it, so this file hides them whenever
// others can see her terminal.
//
// The control strip is hidden if its subject is confidential. The subject is the
// running item, the selected row or the next step. Dialogs and messages may quote
// other rows, so they are also searched for confidential text.

// confidentialityCache caches the public and the confidential parts of the open
// meeting, so that App can hide confidential agenda items from the audience and
// from assistants.
type confidentialityCache struct {
	head     meeting.Hash     // the last event from which the other fields were derived
	public   *meeting.Meeting // the public view of the open meeting
	secrets  meeting.Secrets  // the confidential parts of the open meeting
	openings []string         // how each confidential text starts, after normaliseWordsForSearch
}

// currentConfidentialityCache returns the cache of the open meeting's public and
// confidential parts. It rebuilds the cache if the meeting record has changed.
func (a *App) currentConfidentialityCache() *confidentialityCache {
	const openingLength = 20 // bytes; short enough to survive the truncation of a row
	s, m := &a.secrecy, a.ledger.M
	if s.public == nil || s.head != m.Head().Hash {
		s.head, s.public, s.openings = m.Head().Hash, a.publicMeeting(), nil
		s.secrets = m.Secrets()
		texts := m.ConfidentialTexts()
		if undone, err := m.NextAction(); err == nil { // the messages of undo and redo quote it
			texts = append(texts, m.AsOf(undone.Event.Seq).ConfidentialTexts()...)
		}
		for _, secret := range texts {
			if key := normaliseWordsForSearch(secret); strings.TrimSpace(key) != "" {
				s.openings = append(s.openings, key[:min(len(key), openingLength)])
			}
		}
	}
	return s
}

// normaliseWordsForSearch returns the words of s in lower case, without accents
// or terminal colour codes. Every word has a space on each side, so that a
// search can match whole words. For example, "Hội Nghị" becomes " hoi nghi ".
func normaliseWordsForSearch(s string) string { return " " + name.Search(ansi.Strip(s)) + " " }

// hasConfidentialItem reports whether the open meeting has a confidential item.
func (a *App) hasConfidentialItem() bool { return a.inMeeting() && a.ledger.M.HasClosedSession() }

// meetingVisibleOnThisDevice returns the open meeting as this device may show
// it. On an assistant's device, the confidential parts are removed.
func (a *App) meetingVisibleOnThisDevice() *meeting.Meeting {
	if a.opts.Station != nil && a.hasConfidentialItem() {
		return a.currentConfidentialityCache().public
	}
	return a.ledger.M
}

// quotesConfidentialText reports whether s contains the start of a confidential text.
func (a *App) quotesConfidentialText(s string) bool {
	if !a.hasConfidentialItem() {
		return false
	}
	key := normaliseWordsForSearch(s)
	return slices.ContainsFunc(a.currentConfidentialityCache().openings, func(o string) bool {
		return strings.Contains(key, o)
	})
}

// selectedAgendaItemID returns the ID of the agenda item under the cursor of
// the agenda screen or the minutes editor. On other screens it returns the item
// under discussion, if there is one.
func (a *App) selectedAgendaItemID(c *ui.Context) meeting.ID {
	switch {
	case a.isEditingMinutes():
		return ui.OrZero(a.minutes.AgendaItemAtCursor(c.Meeting)).ID
	case a.screens.shows(ui.AgendaScreen), c.Meeting.RunningItem() == nil:
	case a.screens.shows(ui.MinutesScreen):
		return c.CurrentSection().AgendaItemID()
	default:
		return a.sectionForTyping(c).AgendaItemID()
	}
	return a.screens.agenda.EditTarget(c).Section.AgendaItemID()
}

// confidentialActions returns the commands that control whether the selected
// agenda item is confidential, meaning that it is discussed in a closed
// session. If a decision or an action is selected, they act on its item.
func (a *App) confidentialActions(c *ui.Context) []ui.Action {
	if screen, ok := a.screens.current().(*decisions.Screen); ok && screen.Selection(c) != "" {
		return agenda.ConfidentialActions(c, screen.ItemOfSelection(c))
	}
	return agenda.ConfidentialActions(c, a.selectedAgendaItemID(c))
}

// isWorkingOnConfidentialItem reports whether the secretary is working on something
// confidential: the agenda item under discussion, the selected agenda item, or
// the selected row of the current screen.
func (a *App) isWorkingOnConfidentialItem(c *ui.Context) bool {
	if !a.hasConfidentialItem() {
		return false
	}
	secrets := a.currentConfidentialityCache().secrets
	if screen, ok := a.screens.current().(ui.Selector); ok && secrets.IsConfidential(screen.Selection(c)) {
		return true
	}
	return c.Meeting.InClosedSession() || secrets.HasItem(a.selectedAgendaItemID(c)) ||
		secrets.HasItem(ui.OrZero(c.CursorItem).ID)
}

// isWritingInConfidence reports whether the editor is shown, with its cursor in a confidential item.
func (a *App) isWritingInConfidence() bool {
	m := a.ledger.M
	return a.showsEditor() && m.OutermostConfidentialItem(ui.OrZero(a.minutes.AgendaItemAtCursor(m)).ID) != nil
}

// warnIfWritingTurnsPublic returns undo so that it stops the secretary's typing if it takes her
// cursor from confidential text to public text. She may have meant only to retype a sentence.
func (a *App) warnIfWritingTurnsPublic(undo ui.Action) ui.Action {
	warn := request.Call(func() {
		if a.isWritingInConfidence() {
			return
		}
		lines, redo := []string{a.t(text.WritingIsPublic)}, request.ForwardKey{Key: dialog.Key{Name: "ctrl+y"}.Press()}
		question := dialog.NewConfirm(a.t(text.ClosedSessionUndone), lines, a.t(text.RedoName), redo)
		a.dialogs.Open(question.WithNoLabel(text.WriteInPublic).Guarded().NeverRedacted().StopsTyping())
	})
	do := undo.Do
	undo.Do = func() request.Request {
		result := do()
		if record, ok := result.(ui.Record); ok && a.isWritingInConfidence() {
			record.Then = request.Batch{record.Then, warn}
			return record
		}
		return result
	}
	return undo
}

// mustHideFromAudience reports whether the text s is too confidential for the
// screen that the audience sees. That is so if s quotes a confidential text, or
// if the secretary is working on a confidential agenda item.
func (a *App) mustHideFromAudience(c *ui.Context, s string) bool {
	isWarningOfLeak := s == a.t(text.UndoWouldPublish) || s == a.t(text.SlashesNotPrivate) // neither quotes anything
	return s != "" && !isWarningOfLeak && (a.isWorkingOnConfidentialItem(c) || a.quotesSecret(s))
}

// redactControlStrip removes confidential text from s, the secretary's controls
// below the audience's slide. It replaces the title and content with neutral
// text if s quotes anything confidential, or if the secretary is working on a
// confidential item.
func (a *App) redactControlStrip(c *ui.Context, s widget.ControlStrip) widget.ControlStrip {
	s.Input = a.withoutConfidentialLine(c, s.Input)
	hasFixedTexts := dialog.IsNeverRedacted(a.dialogs.Top()) || a.dialogBelowMenu() != nil
	if !a.hasConfidentialItem() || hasFixedTexts {
		return s
	}
	if !a.isWorkingOnConfidentialItem(c) && !slices.ContainsFunc(textsOfStrip(s), a.quotesConfidentialText) {
		return s
	}
	return a.hiddenStrip(c, s, text.ClosedSessionName, text.ConfidentialHidden)
}

// isLineConfidential reports whether the secretary's line would answer or write anything confidential.
func (a *App) isLineConfidential(c *ui.Context) bool {
	if !a.hasConfidentialItem() {
		return false
	}
	place := ui.EditMinutes{Section: a.sectionForTyping(c)}
	return a.isWorkingOnConfidentialItem(c) || isConfidentialPlace(c.Meeting, place)
}

// withoutConfidentialLine returns the strip's input in, which may be nil. If that is a confidential line
// or ballot paper, the result is private. As in the editor, she can reveal text, but nothing else.
func (a *App) withoutConfidentialLine(c *ui.Context, in *widget.StripInput) *widget.StripInput {
	if in == nil || !a.isLineConfidential(c) {
		return in
	}
	line := a.lineView(c)
	if typed, _ := line.Typed(); typed == "" && (a.dialogs.Top() != nil || !a.isMarkingPaper(c)) {
		return in
	}
	hidden := *in
	hidden.Private, hidden.IsWriting, hidden.IsSecret = true, false, !line.IsText()
	return &hidden
}

// hiddenError returns what the strip says in place of an error that the room must not read. That is
// notice, unless the error refuses the secretary's line.
func (a *App) hiddenError(c *ui.Context, notice lang.Text) lang.Text {
	if a.lineView(c).IsRefused() {
		return text.LineRefused
	}
	return notice
}

// textsOfStrip returns every text that s may draw.
func textsOfStrip(s widget.ControlStrip) []string {
	texts := []string{s.Title, s.Alert, s.Line}
	for _, span := range s.Message {
		texts = append(texts, span.Text)
	}
	if s.Input != nil {
		texts = append(texts, s.Input.Label, s.Input.Text)
	}
	return texts
}

// hiddenStrip returns s with the given title, and with notice in place of its content.
// Its input stays, but is private. It offers only the keys that do the same everywhere, because
// the others would reveal the state of a vote, such as a tie.
func (a *App) hiddenStrip(c *ui.Context, s widget.ControlStrip, title, notice lang.Text) widget.ControlStrip {
	hidden := widget.ControlStrip{Title: a.t(title), Position: s.Position, Keys: []string{"esc", "f2"}}
	if s.Input == nil {
		hidden.Line = c.RenderTone(widget.Plain, a.t(notice))
		return hidden
	}
	if a.dialogs.Top() == nil { // she is typing a ballot paper or the minutes
		hidden.Keys = s.Keys
	}
	hidden.Input = new(*s.Input)
	hidden.Input.Private, hidden.Input.IsWriting, hidden.Input.DrawEditor = true, false, nil
	if a.quotesSecret(s.Input.Label) {
		hidden.Input.Label = ""
	}
	if slices.ContainsFunc(s.Message, func(m widget.Span) bool { return m.Text != "" && m.Tone == widget.Bad }) {
		notice = a.hiddenError(c, notice)
	}
	if slices.ContainsFunc(s.Message, func(m widget.Span) bool { return m.Text != "" }) {
		hidden.Message = []widget.Span{widget.Warning.Span(a.t(notice))}
	}
	return hidden
}

// quotesSecret reports whether s has confidential text, or a winner whom the room has yet to see.
func (a *App) quotesSecret(s string) bool {
	return a.quotesConfidentialText(s) || a.namesUnreadWinner(s)
}

// stepLabelForAudience returns the name of an action that performs a step of the meeting.
// If that step is confidential, it returns just "Next step".
func (a *App) stepLabelForAudience(c *ui.Context, step ui.Action) lang.Text {
	if !a.hasConfidentialItem() {
		return step.Name
	}
	due := step.Step
	subjects := []meeting.ID{
		ui.OrZero(due.Item).ID, ui.OrZero(due.Title).ID, ui.OrZero(due.Round).ID, ui.OrZero(due.Speech).ID,
		ui.OrZero(due.Motion).ID,
	}
	isSecret := slices.ContainsFunc(subjects, a.currentConfidentialityCache().secrets.IsConfidential)
	if isSecret || c.Meeting.InClosedSession() || a.quotesConfidentialText(a.t(step.Name)) {
		return text.ConfidentialNext
	}
	return step.Name
}

// audienceSafeSubmitLabel returns the given label of the key that submits
// a dialog. If the audience must not read the label, it returns just "Next
// step".
func (a *App) audienceSafeSubmitLabel(c *ui.Context, label lang.Text) lang.Text {
	if a.mustHideFromAudience(c, a.t(label)) {
		return text.ConfidentialNext
	}
	return label
}

// privacyNotice returns the full-screen notice that hides confidential text,
// and whether it is shown now.
//
// On an assistant's device, it is shown while a confidential item is discussed.
// On a screen that is mirrored to the projector, it is shown as soon as the
// meeting has anything confidential. The secretary can dismiss it there with
// Ctrl+R. It also hides the preview of a file with private text, and winners
// who are being read out.
func (a *App) privacyNotice() (notice lang.Text, shown bool) {
	switch {
	case a.room.HiddenPreview(a.dialogs.All()) != nil && !a.isConsoleCovered():
		return text.PreviewCurtain, true
	case a.room.HidesSecrets() && !a.isConsoleCovered() && a.hasUnreadWinners():
		return text.WinnersCurtain, true
	case !a.hasConfidentialItem() || a.isConsoleCovered():
		return notice, false
	case a.opts.Station != nil:
		return text.ConfidentialStation, a.ledger.M.InClosedSession()
	}
	hasSecrets := a.ledger.M.InClosedSession() || len(a.currentConfidentialityCache().openings) > 0
	return text.ConfidentialCurtain, hasSecrets && a.room.HidesSecrets()
}

// drawPrivacyNotice returns a full screen with only the given notice, which is
// shown in place of the console to hide confidential text.
func (a *App) drawPrivacyNotice(notice lang.Text) string {
	title := text.ClosedSessionName
	switch notice {
	case text.PreviewCurtain:
		title = text.PreviewHiddenTitle
	case text.WinnersCurtain:
		title = text.WinnersUnreadTitle
	}
	lines := []string{"", a.Theme.Title.Render(text.Capitalise(a.t(title))), ""}
	for paragraph := range strings.SplitSeq(a.t(notice), "\n\n") {
		lines = append(append(lines, widget.Wrap(paragraph, max(1, a.W-4))...), "")
	}
	return widget.FitBlock(widget.Indent(lines, 2), a.W, a.H)
}

// isPrivacyNoticeInput reports whether msg goes to a full-screen notice that hides confidential
// text. The notice discards it, except that the secretary's Ctrl+R removes the notice until
// slides are next shown. On an assistant's device, Ctrl+Q still quits.
func (a *App) isPrivacyNoticeInput(msg tea.Msg) bool {
	if _, shown := a.privacyNotice(); !shown {
		return false
	}
	key, _ := msg.(tea.KeyPressMsg)
	if a.opts.Station != nil {
		return key.String() != "ctrl+q"
	}
	return key.Code != tea.KeyEscape || a.room.HiddenPreview(a.dialogs.All()) == nil
}

// blankConfidentialLines empties, in place, each screen line that quotes
// confidential text. It does so only on an assistant's device. Such text may
// appear in a message about another device's entry, or in a form that was
// already open.
func (a *App) blankConfidentialLines(lines []string) []string {
	for i, line := range lines {
		if a.opts.Station != nil && a.quotesConfidentialText(line) {
			lines[i] = ""
		}
	}
	return lines
}
