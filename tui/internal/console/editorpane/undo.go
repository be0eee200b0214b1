package editorpane

import (
	"reflect"
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// UndoSavedTypingAction returns the action that reopens the minutes editor and
// undoes the last typing, which has already been saved. ok is false if the user
// is still editing, or has given a command since that typing.
func (e *Editor) UndoSavedTypingAction(c *ui.Context) (_ ui.Action, ok bool) {
	if e.editing || !e.wouldUndoSavedTyping(c) {
		return ui.Action{}, false
	}
	act := e.undoOrRedoTypingAction(c, "ctrl+z", text.UndoTyping, e.buffer.Undo)
	act.HideFromHelp = false // it replaces the menu's usual Undo
	undo := act.Do
	act.Do = func() request.Request {
		e.reloadMinutes(&c.Snapshot)
		e.editing, e.find = true, nil
		return undo()
	}
	return act, true
}

// UndoInBackgroundAction is like [Editor.UndoSavedTypingAction], but leaves the focus where it is, and
// saves the result. It is for any screen without the editor, even if the user will return to editing.
func (e *Editor) UndoInBackgroundAction(c *ui.Context) (_ ui.Action, ok bool) {
	if !e.wouldUndoSavedTyping(c) {
		return ui.Action{}, false
	}
	return e.backgroundAction(c, "ctrl+z", text.UndoTyping, text.TypingUndone, e.buffer.Undo), true
}

// RedoInBackgroundAction returns the action that reverses [Editor.UndoInBackgroundAction]. ok is false if
// the meeting has changed since.
func (e *Editor) RedoInBackgroundAction(c *ui.Context) (_ ui.Action, ok bool) {
	if e.buffer == nil || e.ownSeq != c.Meeting.Head().Seq || !e.WouldRedoTyping(c) {
		return ui.Action{}, false
	}
	return e.backgroundAction(c, "ctrl+y", text.RedoTyping, text.TypingRedone, e.buffer.Redo), true
}

// wouldUndoSavedTyping is like [Editor.WouldUndoTyping] while the editor is out of sight.
func (e *Editor) wouldUndoSavedTyping(c *ui.Context) bool {
	return e.buffer != nil && e.WouldUndoTyping(c) && c.CheckMinutesEditable() == nil
}

// FollowRecord loads any new events while undo would reverse typing, because those of another device may end
// its history. Call it before each key. At other times a hidden editor waits until it is used, so that a
// ballot paper never pays for writing the minutes.
func (e *Editor) FollowRecord(c *ui.Context) {
	if e.wouldUndoSavedTyping(c) {
		e.reloadMinutes(&c.Snapshot)
	}
}

// backgroundAction is like [Editor.undoOrRedoTypingAction] while the editor is out of sight. The action
// always saves the minutes, and then reports done.
func (e *Editor) backgroundAction(
	c *ui.Context, key string, name *text.Command, done lang.Text, undoOrRedo func(),
) ui.Action {
	return ui.Action{Keys: []string{key}, Command: name, Do: func() request.Request {
		e.reloadMinutes(&c.Snapshot)
		if instead := e.undoOrRedoTyping(c, undoOrRedo); instead != nil {
			return instead
		}
		return e.Save(c, ui.Notify{Text: c.T(done)})
	}}
}

// WithEditUndoableLikeTyping lets the user undo text that a form adds to the
// minutes, as if they had typed it in the editor. saveRequest is the request
// that saves the text. The returned request also adds a step to the editor's
// undo history. If saveRequest.TypedIn names no section of the minutes,
// saveRequest is returned unchanged.
func (e *Editor) WithEditUndoableLikeTyping(c *ui.Context, saveRequest ui.Record) ui.Record {
	if saveRequest.TypedIn == "" {
		return saveRequest
	}
	e.loadBuffer(&c.Snapshot)
	if !e.editing {
		e.buffer.GoToSection(saveRequest.TypedIn) // undo returns the cursor to this place
	}
	e.formEdit = saveRequest.Bodies[0]
	current := e.buffer.MinutesEntryAtCursor()
	awaitsText := e.editing && current.Section == saveRequest.TypedIn && e.buffer.TypedParagraphAtCursor() == ""
	endsLine := writesNameLine(e.formEdit) && (!e.editing || awaitsText || e.buffer.IsOnBlankLine())
	reload := func(c *ui.Context) request.Request {
		e.reloadMinutes(&c.Snapshot)
		switch {
		case endsLine: // otherwise the next line would join it, or go above it
			e.buffer.GoToSection(saveRequest.TypedIn)
			e.buffer.GoToBlankLine()
		case awaitsText: // otherwise the cursor's blank line stays above the new text
			e.buffer.GoToSection(saveRequest.TypedIn)
			e.buffer.StartNewLineIfAtSentenceEnd()
		}
		return nil
	}
	saveRequest.Then = request.Batch{ui.WithContext(reload), saveRequest.Then}
	return saveRequest
}

// writesNameLine reports whether b adds a [meeting.NameLine] to the minutes.
func writesNameLine(b meeting.Body) bool {
	edit, _ := b.(meeting.MinutesEdited)
	isNameLine := func(e meeting.EntryEdit) bool { return e.Key.IsNameLine() && e.Lines != nil }
	return slices.ContainsFunc(edit.Entries, isNameLine)
}

// addFormEditToUndoHistory lets the editor undo a change to the minutes that
// the user made in a form, as if the change had been typed in the editor.
// [Editor.WithEditUndoableLikeTyping] stores the change beforehand.
//
// steps holds the newly recorded events. If the change is not among them,
// nothing happens. Call addFormEditToUndoHistory before the buffer loads those
// events.
func (e *Editor) addFormEditToUndoHistory(steps []meeting.Step) {
	at := slices.IndexFunc(steps, func(s meeting.Step) bool { return reflect.DeepEqual(s.Body, e.formEdit) })
	if at >= 0 {
		e.buffer.BeginUndoStep()
		e.ownSeq, e.formSeq, e.formEdit = steps[at].Event.Seq, steps[at].Event.Seq, nil
	}
	if len(steps) == 1 && reflect.DeepEqual(steps[0].Body, e.ownerEdit) { // it is undone with the typing before it
		e.ownSeq, e.ownerEdit = steps[0].Event.Seq, nil
	}
}

// WouldUndoTyping reports whether the undo key would undo typed text rather
// than a meeting event, such as a vote. The key undoes whichever is more
// recent.
func (e *Editor) WouldUndoTyping(c *ui.Context) bool {
	typedAfter, ok := e.buffer.LastEventSeqBeforeTyping()
	return ok && typedAfter >= e.lastCommandSeq(c)
}

// WouldRedoTyping reports whether the redo key would redo typing, as opposed to an
// event of the meeting. If both were undone, the one that was undone last is
// redone first.
func (e *Editor) WouldRedoTyping(c *ui.Context) bool {
	typedAfter, ok := e.buffer.EventSeqBeforeUndoneEdit()
	if !ok {
		return false
	}
	action, err := c.Meeting.NextActionAt(c.Machine)
	if err != nil {
		return true
	}
	if action.Event.Seq > e.restoredAt { // the typing was undone before that event was even recorded
		return false
	}
	return typedAfter < action.Event.Seq || !hasUndoneEventSince(c, typedAfter)
}

// hasUndoneEventSince reports whether this machine has undone more events than it has
// redone, after the event numbered seq.
func hasUndoneEventSince(c *ui.Context, seq uint64) bool {
	undone := 0
	for _, s := range c.Meeting.Trail()[min(seq, c.Meeting.Head().Seq):] {
		if _, machine := s.Event.EnteredBy(); machine != c.Machine {
			continue
		}
		switch s.Body.(type) {
		case meeting.Undone, meeting.Retracted:
			undone++
		case meeting.Redone:
			undone--
		}
	}
	return undone > 0
}

// undoOrRedoTypingAction returns an action, bound to key, that calls
// undoOrRedo. The undo or redo may leave the text that the program generated
// out of date. In that case, the action also saves the minutes.
func (e *Editor) undoOrRedoTypingAction(c *ui.Context, key string, name *text.Command, undoOrRedo func()) ui.Action {
	saveIfOutdated := ui.WithContext(func(c *ui.Context) request.Request {
		mayReopenStep := e.formSeq == c.Meeting.Head().Seq // such as the approval of the last minutes
		if e.buffer.HasOutdatedGeneratedText() || mayReopenStep {
			return e.Save(c, nil)
		}
		return nil
	})
	return ui.Action{Keys: []string{key}, Command: name, HideFromHelp: true, Do: func() request.Request {
		if instead := e.undoOrRedoTyping(c, undoOrRedo); instead != nil {
			return instead
		}
		return saveIfOutdated
	}}
}

// undoOrRedoTyping calls undoOrRedo. It returns a refusal if that would publish confidential text.
func (e *Editor) undoOrRedoTyping(c *ui.Context, undoOrRedo func()) request.Request {
	refusal := e.tryEdit(c, asActionFunc(undoOrRedo), refuseToPublish)
	e.restored, e.restoredAt = e.buffer.Revision(), c.Meeting.Head().Seq
	return refusal
}

// saveAnswer is like [Editor.Save] for an edit that answers a dialog. Undoing that edit is saved at once,
// so that F4 offers its step again.
func (e *Editor) saveAnswer(c *ui.Context, then request.Request) request.Request {
	return e.Save(c, ui.WithContext(func(c *ui.Context) request.Request {
		e.formSeq = c.Meeting.Head().Seq
		return then
	}))
}
