package meeting

import (
	"reflect"
	"slices"
	"time"
)

// Ceremony holds what the secretary has prepared for the ceremonial items of the
// agenda. None of it has happened yet, so no document or slide uses it. It becomes
// a fact only through [HeadsAnnounced] and [DirectiveGiven].
type Ceremony struct {
	Heads      *Heads   `json:"heads,omitempty"`      // the appointment of next year's heads; its ID is unused
	Directions []string `json:"directions,omitempty"` // the directions that a leader is expected to give
}

// CeremonyPrepared replaces what is prepared for the ceremony.
type CeremonyPrepared struct {
	Ceremony
}

var _ = registerEvent[CeremonyPrepared]()

// Kind returns the name and version of the event in the record.
func (CeremonyPrepared) Kind() string { return "ceremony-prepared/1" }

func (b CeremonyPrepared) check(m *Meeting, _ time.Time) error {
	if b.Heads != nil {
		if err := b.Heads.check(); err != nil {
			return err
		}
	}
	return firstError(checkNotBlank(b.Directions...), refuseIf(b.equal(m.Ceremony), ErrNoChange))
}

func (b CeremonyPrepared) apply(m *Meeting, _ Event) { m.Ceremony = b.Ceremony }

func (c Ceremony) equal(other Ceremony) bool {
	return reflect.DeepEqual(c.Heads, other.Heads) && slices.Equal(c.Directions, other.Directions)
}
