package editorpane

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/ledger/disclosure"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// editAskingToPublish calls edit, which may change only the buffer, and returns its
// request. If the edit makes confidential text public, it is undone at once,
// and is repeated only if the user agrees. The question cannot wait until the text
// is saved, because that happens unattended.
func (e *Editor) editAskingToPublish(c *ui.Context, edit func() request.Request) request.Request {
	return e.tryEdit(c, edit, func(before, after *meeting.Meeting) request.Request {
		if found := disclosure.Between(before, after); found != nil {
			return e.askToPublish(c, *found, edit)
		}
		return nil
	})
}

// An objection returns the request to carry out in place of an edit, or nil to allow the edit.
type objection func(before, after *meeting.Meeting) request.Request

// refuseToPublish is the objection to an undo or redo that makes confidential text public.
func refuseToPublish(before, after *meeting.Meeting) request.Request {
	if err := disclosure.CheckUndo(before, after); err != nil {
		return request.Error{Err: err}
	}
	return nil
}

// tryEdit calls edit and returns its request. If the meeting has had a confidential item and
// object returns a request, it reverses the edit and returns that request instead.
func (e *Editor) tryEdit(c *ui.Context, edit func() request.Request, object objection) request.Request {
	if !disclosure.IsPossible(c.Meeting) {
		return edit()
	}
	rollBack, revision, earlier := e.buffer.Checkpoint(), e.buffer.Revision(), e.buffer.EditsSinceLoad()
	result := edit()
	if e.buffer.Revision() == revision {
		return result
	}
	instead := object(e.previewChange(c, earlier), e.previewChange(c, e.buffer.EditsSinceLoad()))
	if instead == nil {
		return result
	}
	rollBack()
	return instead
}

// editAndSave returns a request that calls change, saves the minutes and then handles
// afterSave, which may be nil. It asks first if change makes confidential text public.
func (e *Editor) editAndSave(change func(), afterSave request.Request) request.Request {
	return ui.WithContext(func(c *ui.Context) request.Request {
		return e.editAskingToPublish(c, func() request.Request {
			change()
			return e.saveLatestTextRequest(afterSave)
		})
	})
}

// askToPublish returns a request that asks whether to make the content d public.
// If the user agrees, it calls edit.
func (e *Editor) askToPublish(c *ui.Context, d disclosure.Disclosure, edit func() request.Request) request.Request {
	return c.AskToPublish(d, ui.WithContext(func(*ui.Context) request.Request { return edit() }))
}

// previewChange returns the meeting as it would be if change were saved. It
// returns the open meeting if change is empty or would be refused.
func (e *Editor) previewChange(c *ui.Context, change editor.MinutesChange) *meeting.Meeting {
	edit, _ := change.ToMinutesEditedEvent(c.Meeting, "preview", e.attempts...)
	step, err := c.Meeting.Validate(edit, c.Now, c.Now, meeting.SecretarySeat)
	if err != nil {
		return c.Meeting
	}

	preview := c.Meeting.AsOf(c.Meeting.Head().Seq)
	_ = preview.ApplyValidated(step) // the step was made for this meeting
	return preview
}

// forwardInputToTextBuffer passes a key press or a paste to [editor.Buffer.Update]. It
// asks first if that would delete whole private notes.
func (e *Editor) forwardInputToTextBuffer(c *ui.Context, msg tea.Msg) (_ request.Request, handled bool) {
	count := e.buffer.NotesReplacedBy(msg)
	if count == 0 {
		return e.updateAskingToPublish(c, msg)
	}
	replace := ui.WithContext(func(c *ui.Context) request.Request {
		result, _ := e.updateAskingToPublish(c, msg)
		return result
	})
	title, lines := c.T(text.NotesDeleteAsk, count), []string{c.T(text.NotesDeleteLine)}
	question := dialog.NewConfirm(title, lines, c.T(text.NotesDeleteYes), replace)
	return ui.OpenDialog{Dialog: question.Guarded()}, true
}

// updateAskingToPublish passes msg to the buffer. It asks first if that would make
// confidential text public, including any part of a line that was copied or cut in
// this editor.
func (e *Editor) updateAskingToPublish(c *ui.Context, msg tea.Msg) (_ request.Request, handled bool) {
	update := func() (result request.Request) {
		result, handled = e.updateBuffer(c, msg)
		return result
	}
	if paste, ok := msg.(tea.PasteMsg); ok && e.pasteExposesConfidentialText(c, paste.Content) {
		return e.askToPublish(c, disclosure.Disclosure{Excerpt: e.confidentialCopy}, update), true
	}
	if e.buffer.IsPlainTyping(msg) {
		return e.updateBuffer(c, msg)
	}
	result := e.editAskingToPublish(c, update)
	return result, handled
}

// updateBuffer passes msg to the buffer, and finishes the lines that the cursor has left.
// It warns if the key did something other than the secretary may expect.
func (e *Editor) updateBuffer(c *ui.Context, msg tea.Msg) (result request.Request, handled bool) {
	key, _ := msg.(tea.KeyPressMsg)
	selected, revision := e.buffer.SelectedEntries(), e.buffer.Revision() // before a cut deletes them
	isFixed := func(e editor.EntryInfo) bool { return e.Fixed != nil }
	cutsPart := key.String() == "ctrl+x" && slices.ContainsFunc(selected, isFixed)
	_, isPaste := msg.(tea.PasteMsg)
	row, hasWords := e.buffer.CursorRow(), isPaste || !e.buffer.IsOnBlankLine()

	result, handled = e.buffer.Update(c.Frame, msg)
	if !handled {
		return result, false
	}
	copied, isCopy := result.(request.Copy)
	if isCopy && hasConfidentialEntry(c.Meeting, selected) {
		e.confidentialCopy = collapseSpace(copied.Text)
	}
	switch {
	case cutsPart && isCopy:
		result = request.Batch{result, ui.Remark(c.T(text.CutLeftRecordedText))}
	case result != nil:
	case key.String() == "ctrl+u" && e.buffer.Revision() != revision: // in Word, it underlines
		result = ui.Remark(c.T(text.DeletedNotUnderlined))
	case e.buffer.HasPrematureLabel():
		result = ui.Remark(c.T(text.LineTooEarly))
	}

	e.finishLines(false)
	if hasWords && e.buffer.CursorRow() != row && e.HasUnsavedText() {
		e.hasFinishedLine = true
	}
	roomAwaitsLine := key.Code == tea.KeyEnter && c.RoomChoice.Scene.Kind == roomview.Directions
	e.saveAtOnce = e.saveAtOnce || roomAwaitsLine
	return result, true
}

// hasConfidentialEntry reports whether any of the given passages of the minutes
// is confidential. Text that the secretary typed may not be saved yet, so it
// counts as confidential if it is under a confidential agenda item.
func hasConfidentialEntry(m *meeting.Meeting, entries []editor.EntryInfo) bool {
	secrets := m.Secrets()
	return slices.ContainsFunc(entries, func(e editor.EntryInfo) bool {
		if e.Recorded == nil || e.Key.IsTypedText() {
			return secrets.HasItem(e.Section.AgendaItemID())
		}
		return secrets.IsEntryConfidential(e.Key)
	})
}

// pasteExposesConfidentialText reports whether pasted is the confidential text
// that was last cut or copied, and the cursor is in a public section.
func (e *Editor) pasteExposesConfidentialText(c *ui.Context, pasted string) bool {
	isPublic := c.Meeting.OutermostConfidentialItem(e.buffer.MinutesEntryAtCursor().Section.AgendaItemID()) == nil
	return isPublic && e.confidentialCopy != "" && collapseSpace(pasted) == e.confidentialCopy
}

// collapseSpace returns the words of s with single spaces between them.
// Clipboards and terminals change line breaks, so copied text is compared in
// this form.
func collapseSpace(s string) string { return strings.Join(strings.Fields(s), " ") }

// closedSessionEnding returns the event payload that ends a closed session above the
// written item, so that the item and those below it are public. It returns nil unless the
// item continues the closed session of the item above.
func closedSessionEnding(m *meeting.Meeting, item meeting.ID) meeting.Body {
	it, closed := m.Item(item), m.OutermostConfidentialItem(item)
	at := slices.Index(m.Items, it)
	switch {
	case at < 1 || closed == nil || !it.Written || m.OutermostConfidentialItem(m.Items[at-1].ID) == nil:
		return nil
	case closed == it: // the item above could have no sub-items
		return meeting.ConfidentialitySet{Item: item}
	}
	outline := m.CurrentOutlinePayload()
	for i := at; i < len(m.Items) && m.Items[i].Level > closed.Level; i++ {
		if !m.Items[i].Written { // the agenda has more confidential business
			return nil
		}
		outline.Items[i].Level = closed.Level
	}
	return outline
}

// askIfClosedSessionEnded returns a request that asks whether a closed session ended
// before the first of the items that continues one, or nil if none does. Typing on
// dismisses the question, and leaves the item confidential.
func askIfClosedSessionEnded(c *ui.Context, items []meeting.ID) request.Request {
	for _, item := range items {
		if ending := closedSessionEnding(c.Meeting, item); ending != nil {
			lines := []string{c.T(text.ClosedSessionEndLine)}
			end := ui.Record{Bodies: []meeting.Body{ending}, MayPublish: true}
			ask := dialog.NewConfirm(c.T(text.ClosedSessionEndAsk), lines, c.T(text.ClosedSessionEndYes), end)
			return ui.OpenDialog{Dialog: ask.ForwardOtherKeys().Guarded().NeverRedacted()}
		}
	}
	return nil
}

// addedItems returns the items that edit would add to m.
func addedItems(m *meeting.Meeting, edit meeting.MinutesEdited) (items []meeting.ID) {
	for _, h := range edit.Headings {
		if m.Item(h.Item) == nil {
			items = append(items, h.Item)
		}
	}
	return items
}

// publishOptions returns the menu options that make the cursor's private note public, or
// end a closed session above its item.
func (e *Editor) publishOptions(c *ui.Context, entry editor.EntryInfo) (options []dialog.Option) {
	if entry.Private {
		options = append(options, e.editAndSaveOption(c.T(text.NotePublish), e.buffer.PublishNote))
	}
	if ending := closedSessionEnding(c.Meeting, entry.Section.AgendaItemID()); ending != nil {
		options = append(options, dialog.Option{Label: c.T(text.ClosedSessionEndHere), Result: ui.RecordOf(ending)})
	}
	return options
}
