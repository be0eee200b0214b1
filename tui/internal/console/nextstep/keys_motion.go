package nextstep

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/due"
)

// motionKeys gives each planned motion a key that survives its rewording, so that a motion which was
// passed stays passed. The zero value is ready to use.
type motionKeys struct {
	business map[meeting.ID][]meeting.PlanRow // the rows that each item had when it was last seen
	keys     map[meeting.PlanRow]rowKey       // those of reworded motions
}

// of returns the key of the row for the planned motion p.
func (k *motionKeys) of(p meeting.PlanRow) rowKey {
	if key, isReworded := k.keys[p]; isReworded {
		return key
	}
	return keyFor(due.PutMotion, p.Item, p.Offer)
}

// follow notes rows as the business of one item. A new row that has replaced another takes over its key.
func (k *motionKeys) follow(rows []meeting.PlanRow) {
	if len(rows) == 0 {
		return
	}
	if k.business == nil {
		k.business, k.keys = map[meeting.ID][]meeting.PlanRow{}, map[meeting.PlanRow]rowKey{}
	}

	before := k.business[rows[0].Item]
	k.business[rows[0].Item] = slices.Clone(rows)
	if len(before) != len(rows) {
		return
	}

	for i, p := range rows {
		if old := before[i]; !slices.Contains(before, p) && !slices.Contains(rows, old) {
			k.keys[p] = k.of(old)
		}
	}
}
