package meeting

import (
	"time"

	"thuky/meeting/name"
)

// ChairTaken records that another person chairs the meeting from now on, such
// as a deputy while the chair stands for election. The list of officers does
// not change, so the original officers still sign the minutes. To correct an
// officer's name, use [OfficerChanged].
type ChairTaken struct {
	Who string `json:"who"`
}

// Handover records that another person took the chair.
type Handover struct {
	At   time.Time `json:"at,omitzero"`
	Item ID        `json:"item"` // the item during or after which it happened
	Who  string    `json:"who"`
}

var _ = registerEvent[ChairTaken]()

// Kind returns the name and version of the event in the record.
func (ChairTaken) Kind() string { return "chair-taken/1" }

func (b ChairTaken) check(m *Meeting, at time.Time) error {
	return firstError(m.checkRunning(at), checkNotBlank(b.Who), refuseIf(name.Equal(b.Who, m.Presiding()), ErrNoChange))
}

func (b ChairTaken) apply(m *Meeting, e Event) {
	m.Handovers = append(m.Handovers, Handover{e.Occurred, m.currentItemID(), b.Who})
}

// Presiding returns the name of the person who last took the chair, or "" if
// the chair has not been handed over.
func (m *Meeting) Presiding() string {
	if len(m.Handovers) == 0 {
		return ""
	}
	return m.Handovers[len(m.Handovers)-1].Who
}
