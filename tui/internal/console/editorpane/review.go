package editorpane

import (
	"reflect"

	"thuky/meeting"
	"thuky/tui/internal/editor/worddiff"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
)

// A Suggestion is a reviewer's change or comment that stays below the text while
// the secretary edits the minutes.
type Suggestion struct {
	Draw func(widget.Frame) []string // returns at most the frame's height in lines
	Back request.Request             // handled when the secretary stops editing
}

// ShowSuggestion returns a request that opens the editor at the place of o, with s
// below the text.
func (e *Editor) ShowSuggestion(o worddiff.Outcome, s Suggestion) request.Request {
	show := func(*ui.Context) request.Request {
		if e.editing {
			e.buffer.GoToPlace(o.Place, o.Word)
			e.suggestion = &s
		}
		return nil
	}
	return request.Batch{ui.EditMinutes{Section: o.Place.Section, Entry: o.Place.Key}, ui.WithContext(show)}
}

// suggestionLines draws the suggestion, if there is one, in at most half of body.
func (e *Editor) suggestionLines(body widget.Frame) []string {
	if e.suggestion == nil {
		return nil
	}
	return e.suggestion.Draw(body.WithSize(body.W, body.H/2))
}

// stopAction returns the action that ends editing. It goes back to the review if
// that opened the editor.
func (e *Editor) stopAction(c *ui.Context) ui.Action {
	name, back := text.EditorStop, request.Request(nil)
	if e.suggestion != nil {
		name, back = text.CorrectionBack, e.suggestion.Back
	}
	return ui.Action{Keys: []string{"esc", "ctrl+s"}, Command: name, Do: func() request.Request {
		e.StopEditing()
		return e.Save(c, back) // there is unsaved text only if a save has failed
	}}
}

// ApplyEdits returns a request that makes edits in the minutes as one step of
// typing, saves them and then handles afterSave. It refuses them all if any of their
// lines has changed.
func (e *Editor) ApplyEdits(c *ui.Context, edits []worddiff.Edit, afterSave request.Request) request.Request {
	if err := c.CheckMinutesEditable(); err != nil {
		return request.Error{Err: err}
	}
	e.loadBuffer(&c.Snapshot)
	return e.editAskingToPublish(c, func() request.Request {
		if !e.buffer.ApplyEdits(edits) {
			return request.Error{Err: text.ErrCorrectionOutdated}
		}
		return e.saveLatestTextRequest(afterSave)
	})
}

// UndoEdits returns a request that reverses the last call of [Editor.ApplyEdits],
// saves the minutes and then handles afterSave. It refuses if anything else has been
// recorded since.
func (e *Editor) UndoEdits(c *ui.Context, afterSave request.Request) request.Request {
	e.loadBuffer(&c.Snapshot)
	if step, err := c.Meeting.LastActionAt(c.Machine); err == nil && e.wasSavedFirst(c, step) {
		undo, err := revise.Undo(c.Meeting, step)
		if err != nil {
			return request.Error{Err: err}
		}
		return ui.Record{Bodies: undo, Then: afterSave}
	}
	if e.ownSeq != c.Meeting.Head().Seq || !e.WouldUndoTyping(c) {
		return request.Error{Err: text.ErrNoCorrectionToUndo}
	}
	return e.editAndSave(e.buffer.Undo, afterSave)
}

// wasSavedFirst reports whether the latest edit became step, an event of its own
// such as the new name of an item, and nothing has been recorded since.
func (e *Editor) wasSavedFirst(c *ui.Context, step *meeting.Step) bool {
	head := c.Meeting.Head().Seq
	isLatest := int(head-step.Event.Seq) == len(e.savedFirst)-1
	return e.correctedSeq == head || (isLatest && reflect.TypeOf(step.Body) == reflect.TypeOf(e.savedFirst[0]))
}
