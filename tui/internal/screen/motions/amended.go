package motions

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// MarkAsAmendedAction returns the menu command that notes that the motion r was
// amended, without saying how, or removes that note.
func MarkAsAmendedAction(c *ui.Context, r *meeting.Round) ui.Action {
	label := text.AmendedAdd
	if r.Amended {
		label = text.AmendedRemove
	}
	return c.RecordAction(nil, label, meeting.AmendmentNoted{Round: r.ID, Amended: !r.Amended})
}
