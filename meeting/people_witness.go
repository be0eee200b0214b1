package meeting

import "time"

// PledgeWitnessNamed names the person who signs the pledge as its witness.
type PledgeWitnessNamed struct {
	Who string `json:"who"` // empty to remove the witness
}

var _ = registerEvent[PledgeWitnessNamed]()

// Kind returns the name and version of the event in the record.
func (PledgeWitnessNamed) Kind() string { return "pledge-witness-named/1" }

func (b PledgeWitnessNamed) check(m *Meeting, _ time.Time) error {
	return refuseIf(b.Who == m.PledgeWitness, ErrNoChange)
}

func (b PledgeWitnessNamed) apply(m *Meeting, _ Event) { m.PledgeWitness = b.Who }
