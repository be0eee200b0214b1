package vote

import (
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
)

// Position encodes which vote is open and whether its result is shown, for
// [Screen.RestorePosition].
func (v *Screen) Position() string {
	position := string(v.roundID)
	if v.showingResult {
		position += " result"
	}
	return position
}

// RestorePosition returns to a position encoded by [Screen.Position]. It
// ignores a position that names no vote.
func (v *Screen) RestorePosition(position string) {
	if f := strings.Fields(position); !strings.HasPrefix(position, " ") && len(f) > 0 {
		v.ShowRound(meeting.ID(f[0]))
		v.showingResult, v.justOpened = f[len(f)-1] == "result", false
	}
}

// A RollCallPlace is the part of the position in a roll call that the record does not show. Its
// JSON is stored.
type RollCallPlace struct {
	Round          meeting.ID `json:"round"`
	IsAlphabetical bool       `json:"alphabetical,omitempty"`
	Candidate      int        `json:"candidate,omitempty"`
	Member         meeting.ID `json:"member,omitempty"` // set only if an earlier member has been passed over
}

// RollCallPlace returns the place in the latest roll call, or the zero value unless that is open.
func (v *Screen) RollCallPlace(m *meeting.Meeting) RollCallPlace {
	ro, r := &v.rollCall, m.Round(v.rollCall.roundID)
	if r == nil || r.State != meeting.Open || r.Method != meeting.RollCallVote || ro.isNew {
		return RollCallPlace{}
	}

	t := RollCallPlace{Round: r.ID, IsAlphabetical: ro.alphabetical, Candidate: ro.candidate}
	for _, earlier := range ro.memberIDs[:min(ro.Index, len(ro.memberIDs))] {
		if ro.Index < len(ro.memberIDs) && !r.Answered(earlier, ro.candidate) {
			t.Member = ro.memberIDs[ro.Index]
			break
		}
	}
	return t
}

// RestoreRollCallPlace moves the cursor to t, a result of [Screen.RollCallPlace]. It never selects
// a member who has answered, because Enter would change that answer.
func (v *Screen) RestoreRollCallPlace(c *ui.Context, t RollCallPlace) {
	r := c.Meeting.Round(t.Round)
	if r == nil || t.Candidate < 0 || t.Candidate >= len(r.Candidates) {
		return
	}

	v.rollCall = rollCallCursor{roundID: r.ID, alphabetical: t.IsAlphabetical, candidate: t.Candidate}
	if t.Member != "" && !r.Answered(t.Member, t.Candidate) {
		v.rollCall.memberIDs = []meeting.ID{t.Member} // the next refresh finds that member's row
	}
}
