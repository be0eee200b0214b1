package backups

import (
	"reflect"
	"slices"

	"thuky/meeting"
	"thuky/meeting/tally"
)

// Milestones is a snapshot of the facts of a meeting that must never be lost: the
// results of its votes, and its closing. A change to them starts a backup, whichever
// event made it.
type Milestones struct {
	results []result
	closed  bool
}

// A result is the outcome of one declared vote.
type result struct {
	vote      meeting.ID
	figures   []tally.NameResult
	statement meeting.Statement
	winners   []string
	grades    []int
	unsettled bool // seats are still open, or the chair has yet to give a casting vote
}

// MilestonesOf returns the milestones of m, which may be nil.
func MilestonesOf(m *meeting.Meeting) (s Milestones) {
	if m == nil {
		return s
	}
	s.closed = m.Phase() == meeting.Ended
	for _, r := range m.Rounds {
		if r.State == meeting.Declared {
			s.results = append(s.results, resultOf(r))
		}
	}
	return s
}

func resultOf(r *meeting.Round) result {
	outcome := result{
		vote: r.ID, figures: slices.Clone(r.Verdict.Names), winners: r.Winners(), grades: r.CandidateGrades(),
		unsettled: r.Unsettled() || r.Casting(),
	}
	if r.Stated != nil {
		outcome.statement = *r.Stated
	}
	return outcome
}

// BackupReason returns the word that names the backup for the change from before to s.
// It returns "" if the change needs no backup.
func (s Milestones) BackupReason(before Milestones) string {
	switch {
	case s.closed && !before.closed:
		return "adjourned"
	case !reflect.DeepEqual(s.results, before.results):
		return "declared"
	}
	return ""
}
