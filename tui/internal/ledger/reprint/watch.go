// Package reprint notices when printed ballot papers no longer match the count.
//
// Tellers type the numbers that they read on a ballot paper, so a list that is
// renumbered after printing gives votes to the wrong names. Printing is not an
// event, and the command line can print too. A [Watch] therefore assumes that a
// ballot paper is printed as soon as its list closes. It compares lists, not
// events, and so covers every way in which a list can change.
//
// The package may import meeting, but no UI or storage package.
//
// Its tests are in tui/internal/story/voting/*reprint_test.go.
package reprint

import (
	"encoding/json"
	"maps"
	"slices"

	"thuky/meeting"
)

// A Watch follows the ballot papers of one meeting.
type Watch struct {
	printed  map[voteKey]numbering     // the assumed numbering of the printed papers
	seen     map[voteKey]uncountedVote // each final ballot paper as Check last saw it
	checked  meeting.Hash              // the last event at that time
	outdated bool
	reported []voteKey // the votes that Check last reported, until their counts begin
	expired  bool      // see HasAdviceExpired
}

// Restore returns a Watch that continues from a result of [Watch.Encode]. If
// encoded is empty or unreadable, the Watch starts from the lists as they are at
// its first check.
func Restore(encoded string) Watch {
	w := Watch{printed: map[voteKey]numbering{}, seen: map[voteKey]uncountedVote{}}
	var saved map[voteKey]numbering
	if json.Unmarshal([]byte(encoded), &saved) == nil {
		maps.Copy(w.printed, saved)
	}
	return w
}

// Encode returns what the printed ballot papers are taken to show, or "" if there
// are none.
func (w *Watch) Encode() string {
	if len(w.printed) == 0 {
		return ""
	}
	encoded, _ := json.Marshal(w.printed) // strings and integers always encode
	return string(encoded)
}

// MarkPrinted notes that the ballot papers of m have been printed, drafts included.
// If only has IDs of elections, awards or open motions, the other papers have not.
func (w *Watch) MarkPrinted(m *meeting.Meeting, only ...string) {
	for _, v := range uncountedVotes(m) {
		if only != nil && !slices.Contains(only, string(v.id)) {
			continue
		}
		w.printed[v.key] = v.numbering
		delete(w.seen, v.key)
	}
	w.checked = meeting.Hash{}
}

// Check returns the subjects of the votes whose ballot papers the secretary should
// now be told to print again. It reports a vote whenever its final ballot paper
// changes. If the paper then differs from the printed one, it reports the vote once
// more when it opens, and after a restart.
func (w *Watch) Check(m *meeting.Meeting) (subjects []string) {
	w.expired = false
	if m.Head().Hash == w.checked {
		return nil
	}

	var changed, waiting []voteKey
	w.checked, w.outdated = m.Head().Hash, false
	for _, v := range uncountedVotes(m) {
		if v.final && w.observe(v) {
			subjects, changed = append(subjects, v.subject), append(changed, v.key)
		}
		if slices.Contains(w.reported, v.key) {
			waiting = append(waiting, v.key)
		}
	}

	w.expired, w.reported = w.reported != nil && waiting == nil, waiting
	if changed != nil {
		w.expired, w.reported = false, changed
	}
	return subjects
}

// HasAdviceExpired reports whether the last check found it too late to print any of the ballot papers
// that were last reported, because their counts have begun.
func (w *Watch) HasAdviceExpired() bool { return w.expired }

// observe notes the final ballot paper of v, and reports whether the secretary
// should be told to print it again.
func (w *Watch) observe(v uncountedVote) bool {
	if _, known := w.printed[v.key]; !known {
		w.printed[v.key] = v.numbering
	}
	outdated := !v.equal(w.printed[v.key])
	last, wasSeen := w.seen[v.key]
	w.seen[v.key], w.outdated = v, w.outdated || outdated
	if !wasSeen {
		return outdated
	}
	// A change back counts too, because the command line may have printed the
	// paper in between.
	return !v.equal(last.numbering) || (outdated && v.open && !last.open)
}

// HasOutdatedPapers reports whether the last check found a final ballot paper that
// differs from the printed one. That ends when it is printed again or its count
// begins.
func (w *Watch) HasOutdatedPapers() bool { return w.outdated }
