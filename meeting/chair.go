package meeting

import (
	"time"

	"thuky/meeting/name"
)

// ChairTaken records that somebody presides from now on, as the deputy does while the chair stands for election. The officers stay
// who they are, and sign: OfficerChanged only corrects who was down as one.
type ChairTaken struct {
	Who string `json:"who"`
}

// Handover is a change in the chair.
type Handover struct {
	At   time.Time `json:"at"`
	Item ID        `json:"item"` // in or after which it was
	Who  string    `json:"who"`
}

var _ = register[ChairTaken]()

// Kind is the body's name in the record.
func (ChairTaken) Kind() string { return "chair-taken/1" }

func (b ChairTaken) check(m *Meeting, at time.Time) error {
	return first(m.running(at), notBlank(b.Who), refuseIf(name.Equal(b.Who, m.Presiding()), ErrNoChange))
}

func (b ChairTaken) apply(m *Meeting, e Event) {
	m.Handovers = append(m.Handovers, Handover{e.Occurred, m.business(), b.Who})
}

// Presiding is who took the chair last; empty while it is with those who were named to it.
func (m *Meeting) Presiding() string {
	if len(m.Handovers) == 0 {
		return ""
	}
	return m.Handovers[len(m.Handovers)-1].Who
}
