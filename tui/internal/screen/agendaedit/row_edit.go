package agendaedit

import (
	"slices"

	"thuky/meeting"
)

// A RowEdit replaces some rows with others. The meeting of an imported agenda may not exist yet, so
// its rows have an Offer in place of an Election, and the number of a line as their Item.
type RowEdit struct {
	Old, Rows  []meeting.PlanRow
	Submitted  *meeting.Submission // the only one of rows, if that is a motion with a majority of its own
	WithParent map[meeting.ID]bool // the new meeting.Slot.WithParent of some items
	Consent    meeting.PlanRow     // the item's new consent motion, if any

	OwnWords map[meeting.ID]string // the meeting.NewItem.OwnMotion of each item at the time of the edit
}

// WithEachRow returns a copy of e in which change has replaced each row.
func (e RowEdit) WithEachRow(change func(meeting.PlanRow) meeting.PlanRow) RowEdit {
	e.Old, e.Rows, e.Consent = slices.Clone(e.Old), slices.Clone(e.Rows), change(e.Consent)
	for _, rows := range [][]meeting.PlanRow{e.Old, e.Rows} {
		for i := range rows {
			rows[i] = change(rows[i])
		}
	}
	return e
}
