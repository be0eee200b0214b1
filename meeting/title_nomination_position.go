package meeting

import "time"

// NomineePositionSet records the position, such as "Teacher", of a nominee who is not a member.
// An empty Position removes it.
type NomineePositionSet struct {
	Title    ID     `json:"title"`
	Nominee  ID     `json:"nominee"`
	Position string `json:"position"`
	With     bool   `json:"with,omitempty"` // it is undone together with the previous event
}

var _ = registerEvent[NomineePositionSet]()

// Kind returns the name and version of the event in the record.
func (NomineePositionSet) Kind() string { return "nominee-position-set/1" }

func (b NomineePositionSet) isUndoneWithPreviousEvent() bool { return b.With }

func (b NomineePositionSet) check(m *Meeting, _ time.Time) error {
	t, err := requireByID(m.Titles, b.Title)
	if err != nil {
		return err
	}
	n, err := requireByID(t.Nominees, b.Nominee)
	if err != nil {
		return err
	}
	return refuseIf(n.Position == b.Position, ErrNoChange)
}

func (b NomineePositionSet) apply(m *Meeting, _ Event) {
	findByID(m.Title(b.Title).Nominees, b.Nominee).Position = b.Position
}
