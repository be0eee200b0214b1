package revise

import (
	"reflect"

	"thuky/meeting"
)

// A Remark is a reason, or similar words, in an entry whose form cannot show them again.
type Remark struct {
	Entry int // an index into the draft's entries
	Words string
}

// Remarks returns the remarks of all entries, in their order.
func (d *Draft) Remarks() (remarks []Remark) {
	for i, e := range d.Entries {
		if RouteOf(e.Body) != EnterAgain || !meeting.CanBeRevised(e.Body) {
			continue
		}
		visitValues(reflect.ValueOf(e.Body), "", func(field meeting.Field, v reflect.Value) {
			if isRemark(e, field, v) {
				remarks = append(remarks, Remark{i, v.String()})
			}
		})
	}
	return remarks
}

// Reword replaces the words of r.
func (d *Draft) Reword(r Remark, words string) {
	e := d.Entries[r.Entry]
	d.Entries[r.Entry].Body = edited(e.Body, func(field meeting.Field, v reflect.Value) {
		if isRemark(e, field, v) && v.String() == r.Words {
			v.SetString(words)
		}
	})
}

// isRemark reports whether v, the value of the given field in e, is a remark.
func isRemark(e meeting.Entry, field meeting.Field, v reflect.Value) bool {
	if v.Type() != reflect.TypeFor[string]() || v.Len() == 0 {
		return false
	}

	switch field {
	case "reason", "excuse", "nature", "witnesses":
		return true
	case "who": // an item's presenter has the item's form
		return Is[meeting.ChairTaken](e) || Is[meeting.ChairPassed](e) || Is[meeting.PledgeWitnessNamed](e)
	case nameField: // the holder of a proxy need not be on any list
		return Is[meeting.HoldingGiven](e)
	}
	return false
}
