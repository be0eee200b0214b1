package meeting

import (
	"slices"
	"time"
)

// mentionsCarried follows [FollowUpsCarried], and is undone with it. It lists the
// carried actions whose own text gives their owner or due date, so that documents
// do not repeat those. It ignores an action that the meeting lacks.
//
// It is only read from stored records. New records use [CarriedFollowUp.Mentions].
type mentionsCarried struct {
	Owner []ID `json:"owner,omitempty"`
	Due   []ID `json:"due,omitempty"`
}

var _ = registerEvent[mentionsCarried]()

// Kind returns the name and version of the event in the record.
func (mentionsCarried) Kind() string { return "mentions-carried/1" }

func (mentionsCarried) isUndoneWithPreviousEvent() bool { return true }

func (b mentionsCarried) check(*Meeting, time.Time) error {
	return refuseIf(len(b.Owner)+len(b.Due) == 0, ErrEmpty)
}

func (b mentionsCarried) apply(m *Meeting, _ Event) {
	for _, d := range m.Carried() {
		d.Mentions.Owner = d.Mentions.Owner || slices.Contains(b.Owner, d.ID)
		d.Mentions.Due = d.Mentions.Due || slices.Contains(b.Due, d.ID)
	}
}
