package meeting

import "time"

// AwardMotionMarked records that a motion proposes an award, so that the proposal for awards
// (Tờ trình) includes it if it is carried. It changes nothing in the minutes, and may follow their signing.
type AwardMotionMarked struct {
	Round ID `json:"round"`
}

var _ = registerEvent[AwardMotionMarked]()

// Kind returns the name and version of the event in the record.
func (AwardMotionMarked) Kind() string { return "award-motion-marked/1" }

func (b AwardMotionMarked) check(m *Meeting, _ time.Time) error {
	r, err := requireByID(m.Rounds, b.Round)
	if err != nil {
		return err
	}
	return firstError(refuseIf(!r.IsMotion(), ErrWrongMethod), refuseIf(r.ProposesAward, ErrNoChange))
}

func (b AwardMotionMarked) apply(m *Meeting, _ Event) { m.Round(b.Round).ProposesAward = true }
