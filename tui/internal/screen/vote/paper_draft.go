package vote

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/request"
	"thuky/tui/internal/ui"
)

// firstCountDraftKey returns the key of the draft that autosaves the marks on
// the current ballot paper in the first count of r.
func firstCountDraftKey(r *meeting.Round) string { return "paper/" + string(r.ID) }

// recountDraftKey returns the key of the draft that autosaves the marks on the
// current ballot paper in the second count of r.
func recountDraftKey(r *meeting.Round) string { return firstCountDraftKey(r) + "/second" }

// currentDraftKey returns the draft key for the running count of r, whether
// that is the first or the second.
func currentDraftKey(r *meeting.Round) string {
	if r.Recounting() {
		return recountDraftKey(r)
	}
	return firstCountDraftKey(r)
}

// DraftKeys returns the keys under which a partly entered ballot paper of the
// vote r is autosaved. There is one for each of the two counts.
func DraftKeys(r *meeting.Round) []string { return []string{firstCountDraftKey(r), recountDraftKey(r)} }

// nextPaper returns the next ballot paper in the running count of r, with any
// marks from its draft.
func nextPaper(c *ui.Context, r *meeting.Round) meeting.Paper {
	p := meeting.Paper{Number: len(r.Papers) + 1, Marks: make(tally.Marks, len(r.Candidates))}
	if r.Recounting() {
		p.Number = len(r.Second.Papers) + 1
	}
	draft := strings.Fields(c.Draft(currentDraftKey(r)))
	if len(draft) < 2 {
		return p
	}
	// Ignore the draft of a ballot paper that has been recorded. Older versions
	// stamped a draft with the number of its ballot paper.
	if stamp := draft[0]; isDraftStampCurrent(c, r, stamp) || stamp == strconv.Itoa(p.Number) {
		var marks tally.Marks
		if marks.UnmarshalText([]byte(draft[1])) == nil && len(marks) == len(r.Candidates) {
			p.Marks, p.PaperVotes = marks, decodeDraftVotes(r, draft[2:])
		}
	}
	return p
}

// decodeDraftVotes returns the votes of a ballot paper of r from the words that follow
// the marks in its draft. It returns zero if there are none, or they do not fit r.
func decodeDraftVotes(r *meeting.Round, words []string) (v meeting.PaperVotes) {
	if len(words) == 0 || json.Unmarshal([]byte(words[0]), &v) != nil || len(v.Amounts) > len(r.Candidates) {
		return meeting.PaperVotes{}
	}
	return v
}

// saveMarks returns a request that autosaves the marks on the ballot paper p as
// a draft. It returns nil if p is a recorded ballot paper that the user is
// correcting, because those changes stay in memory until the correction is
// recorded.
func (v *Screen) saveMarks(c *ui.Context, r *meeting.Round, p meeting.Paper) request.Request {
	if v.entry.earlier != nil {
		v.entry.earlier = &p
		return nil
	}
	marks, _ := p.Marks.MarshalText() // cannot fail: every mark is valid
	draft := draftStamp(c, r) + " " + string(marks)
	if !p.IsZero() {
		votes, _ := json.Marshal(p.PaperVotes) // cannot fail: it has only numbers
		draft += " " + string(votes)
	}
	return ui.SaveDraft{Key: currentDraftKey(r), Value: draft}
}

// draftStamp returns a string that identifies the ballot paper being entered
// for the vote r, so that an outdated draft can be detected. The format is
// "author@sequence". The author is this device or machine, and the sequence
// number is that of its last event that entered a ballot paper of r.
//
// The ballot paper's own number is unsuitable, because it changes when other
// tellers enter ballot papers.
func draftStamp(c *ui.Context, r *meeting.Round) string {
	author := cmp.Or(c.Station, "/"+c.Machine)
	return author + "@" + lastPaperEventBy(c, r, author)
}

// isDraftStampCurrent reports whether the draft with the given [draftStamp]
// belongs to a ballot paper that has not been recorded yet. It accepts another
// machine's stamp, so that this machine can finish that ballot paper.
func isDraftStampCurrent(c *ui.Context, r *meeting.Round, stamp string) bool {
	author, last, found := strings.Cut(stamp, "@")
	return found && lastPaperEventBy(c, r, author) == last
}

// lastPaperEventBy returns the sequence number of the last event in which the
// given author entered a ballot paper of r, or "" if there is none. Corrections
// do not count. The author is a device ID, or "/" followed by the name of a
// machine.
func lastPaperEventBy(c *ui.Context, r *meeting.Round, author string) string {
	round := c.Meeting.Round(r.ID)
	for _, s := range slices.Backward(c.Meeting.InForce()) {
		_, machine := s.Event.EnteredBy()
		_, isCorrection := s.Body.(meeting.PaperMended)
		byAuthor := s.Event.Seat == author || "/"+machine == author
		if !isCorrection && byAuthor && RoundOfPaperEvent(c, s.Body) == round {
			return strconv.FormatUint(s.Event.Seq, 10)
		}
	}
	return ""
}
