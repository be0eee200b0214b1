package roomview

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
)

// A Reveal is the progress of reading out the winners of a vote.
type Reveal struct {
	Vote        meeting.ID `json:"vote"`
	WinnersRead int        `json:"read"` // as in Choice
}

// IsUnfinished reports whether the reading has begun, and has not reached the whole result. That
// stays true if the result is undone or reopened, because it may be declared again.
func (rv Reveal) IsUnfinished(m *meeting.Meeting) bool {
	r := m.Round(rv.Vote)
	if r == nil || rv.WinnersRead == 0 {
		return false
	}
	winners := len(DeclaredWinners(r))
	return r.State == meeting.Open || (winners > 0 && rv.WinnersRead <= winners)
}

// IsOvertaken reports whether the meeting has passed the unread winners. That is so while a later
// election, or a later motion under another item, has a result.
func (rv Reveal) IsOvertaken(m *meeting.Meeting) bool {
	r := m.Round(rv.Vote)
	if r == nil || r.State != meeting.Declared {
		return false
	}

	return slices.ContainsFunc(m.Rounds, func(later *meeting.Round) bool {
		isOtherBusiness := !later.IsMotion() || later.Item != r.Item
		return later.State == meeting.Declared && later.Opened.After(r.Ended) && isOtherBusiness
	})
}

// Unread returns the declared winners whose names the room has yet to see, or nil if there are none.
func (rv Reveal) Unread(m *meeting.Meeting) []string {
	if !rv.IsUnfinished(m) {
		return nil
	}
	winners := DeclaredWinners(m.Round(rv.Vote))
	return winners[min(max(0, rv.WinnersRead), len(winners)):]
}

// IsSpoiltBy reports whether s names an unread winner as a winner: beside the name of the election,
// or of another winner. A name alone, as in the list of members, gives nothing away.
func (rv Reveal) IsSpoiltBy(m *meeting.Meeting, s string) bool {
	unread := rv.Unread(m)
	if len(unread) == 0 {
		return false
	}
	r := m.Round(rv.Vote)
	isNamed := func(who string) bool { return name.HasPhrase(name.Search, s, who) }
	named := slices.DeleteFunc(append([]string{r.Subject}, DeclaredWinners(r)...), func(who string) bool {
		return !isNamed(who)
	})
	return len(named) > 1 && slices.ContainsFunc(unread, isNamed)
}
