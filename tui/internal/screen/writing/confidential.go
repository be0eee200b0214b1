package writing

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
	"thuky/tui/internal/widget/request"
)

// editAskingToPublish calls edit, which may change only the buffer, and returns its
// request. If the edit makes confidential text public, it is undone at once,
// and is repeated only if the user agrees. The question cannot wait until the text
// is saved, because that happens unattended.
func (e *Editor) editAskingToPublish(c *ui.Context, edit func() request.Request) request.Request {
	if !disclosure.IsPossible(c.Meeting) {
		return edit()
	}
	rollBack, revision, earlier := e.buffer.Checkpoint(), e.buffer.Revision(), e.buffer.EditsSinceLoad()
	result := edit()
	if e.buffer.Revision() == revision {
		return result
	}
	found := disclosure.Between(e.previewChange(c, earlier), e.previewChange(c, e.buffer.EditsSinceLoad()))
	if found == nil {
		return result
	}
	rollBack()
	return e.askToPublish(c, *found, edit)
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
	step, err := c.Meeting.NextStep(edit, c.Now, c.Now, meeting.SecretarySeat)
	if err != nil {
		return c.Meeting
	}
	preview, _ := disclosure.Preview(c.Meeting, step) // the step was made for this meeting
	return preview
}

// forwardInputToTextBuffer passes a key press or a paste to
// [editor.Buffer.Update]. It asks first if that would make confidential text
// public, including any part of a line that was copied or cut in this editor.
func (e *Editor) forwardInputToTextBuffer(c *ui.Context, msg tea.Msg) (_ request.Request, handled bool) {
	update := func() (result request.Request) {
		selected := e.buffer.SelectedEntries() // before a cut deletes them
		revision := e.buffer.Revision()
		result, handled = e.buffer.Update(c.Frame, msg)
		key, _ := msg.(tea.KeyPressMsg)
		if key.String() == "ctrl+u" && result == nil && e.buffer.Revision() != revision { // in Word, it underlines
			result = ui.Warn{Text: c.T(text.DeletedNotUnderlined)}
		}
		warning, misleads := e.buffer.WarningAboutNewLines()
		if handled && misleads && result == nil {
			result = ui.Warn{Text: c.T(warning)}
		}
		if handled {
			e.finishLines(false)
			roomAwaitsLine := key.Code == tea.KeyEnter && c.RoomChoice.Scene.Kind == roomview.Directions
			e.saveAtOnce = e.saveAtOnce || roomAwaitsLine
		}
		if copied, ok := result.(request.Copy); ok && hasConfidentialEntry(c.Meeting, selected) {
			e.confidentialCopy = collapseSpace(copied.Text)
		}
		return result
	}
	if paste, ok := msg.(tea.PasteMsg); ok && e.pasteExposesConfidentialText(c, paste.Content) {
		return e.askToPublish(c, disclosure.Disclosure{Excerpt: e.confidentialCopy}, update), true
	}
	var result request.Request
	if e.buffer.IsPlainTyping(msg) {
		result = update()
	} else {
		result = e.editAskingToPublish(c, update)
	}
	return result, handled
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
