package editorpane

import (
	"thuky/meeting"
	"thuky/meeting/paper"
)

// finishLines acts on the labels of the lines that the secretary has just typed or
// pasted. It spares the cursor's line unless all is true.
func (e *Editor) finishLines(all bool) {
	e.saveAtOnce = e.buffer.RaiseHeadLines(all) || e.saveAtOnce
	e.saveAtOnce = e.buffer.FinishLines(all) || e.saveAtOnce
}

// FinishTyping acts on the label of the cursor's line. Call it before a click outside the
// text is handled, while the user is editing.
func (e *Editor) FinishTyping() { e.finishLines(true) }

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
