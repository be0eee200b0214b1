package writing

import (
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/screen/decisions"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// finishLines acts on the labels of the lines that the secretary has just typed or
// pasted. It spares the cursor's line unless all is true.
func (e *Editor) finishLines(all bool) {
	e.saveAtOnce = e.buffer.FinishLines(all) || e.saveAtOnce
}

// FinishTyping acts on the label of the cursor's line. Call it before a click outside the
// text is handled, while the user is editing.
func (e *Editor) FinishTyping() { e.finishLines(true) }

// assignWorkAction returns the command for actions. On an action, it changes the
// owner and due date. On text that the secretary means as an action, it makes one.
// Anywhere else it opens the form for a new action, which is written into the
// cursor's section even if another agenda item is running.
func (e *Editor) assignWorkAction(c *ui.Context) ui.Action {
	keys := []string{"ctrl+d"}
	if kind, fact := e.buffer.FactAtCursor(c.Meeting); kind == label.Action {
		return ui.DialogAction(keys, text.LineAssign, nil, func() dialog.Dialog {
			return decisions.NewAssignmentForm(c, fact, func(owner, due string) request.Request {
				return e.editAndSave(func() { e.buffer.AssignAction(c.Meeting, owner, due) }, nil)
			})
		})
	}
	if readsLabels(c.Meeting) && e.buffer.PointsAtAction() {
		return ui.Action{Keys: keys, Name: text.ActionAdd, Do: func() request.Request {
			return e.editAndSave(func() { e.buffer.MarkParagraph(label.Action) }, nil)
		}}
	}
	section := e.buffer.MinutesEntryAtCursor().Section
	return ui.DialogAction(keys, text.ActionAdd, nil,
		func() dialog.Dialog { return decisions.NewPlacedDirectiveForm(c, section, e.moveCursorBelowEntry) })
}

// haveFactsChanged reports whether an action or decision differs between two
// versions of the minutes, so that undoing earlier typing would reverse the change.
// Typing cannot bring back or remove a whole entry that a form added.
func haveFactsChanged(before, after []paper.Section) bool {
	was, typedLines := map[meeting.EntryKey]meeting.Fact{}, 0
	for _, s := range before {
		for _, entry := range s.Entries {
			was[entry.Key] = entry.Reports
			if entry.Fact != (meeting.Fact{}) {
				typedLines++
			}
		}
	}
	for _, s := range after {
		for _, entry := range s.Entries {
			old, existed := was[entry.Key]
			isTyped := entry.Fact != meeting.Fact{}
			if (existed || isTyped) && old != entry.Reports {
				return true
			}
			if isTyped {
				typedLines--
			}
		}
	}
	return typedLines != 0
}
