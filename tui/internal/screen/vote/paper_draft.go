package vote

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/request"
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

// A paperDraft is a ballot paper that has not been recorded yet, as it is autosaved.
type paperDraft struct {
	stamp    string // see draftStamp
	paper    meeting.Paper
	progress draftProgress
}

// draftProgress records how far the user has got with a ballot paper.
type draftProgress struct {
	// Line is the index of the selected line, or the number of lines if all have
	// been typed in order.
	Line int `json:"line,omitempty"`
	// SpaceMarks is false after a typed number, when Space only separates numbers.
	SpaceMarks bool `json:"space,omitempty"`
	// KeptBlank is the value of paperEntry.keptBlank.
	KeptBlank bool `json:"blank,omitempty"`
	// Amounts holds the votes for each candidate exactly as typed, until the user
	// saves their form.
	Amounts []string `json:"amounts,omitempty"`
	// History is the value of paperEntry.history.
	History []paperState `json:"history,omitempty"`
}

// encode returns the stamp, marks, votes and progress of d, separated by spaces.
func (d paperDraft) encode() string {
	marks, _ := d.paper.Marks.MarshalText()      // cannot fail: every mark is valid
	votes, _ := json.Marshal(d.paper.PaperVotes) // cannot fail: it has only numbers
	progress, _ := json.Marshal(d.progress)      // cannot fail: it has only plain values
	return strings.Join([]string{d.stamp, string(marks), string(votes), string(progress)}, " ")
}

// loadDraft returns the next ballot paper in the running count of r, with
// whatever its draft holds. It ignores any part of the draft that does not fit r.
func loadDraft(c *ui.Context, r *meeting.Round) paperDraft {
	lines := len(r.Candidates)
	d := paperDraft{paper: meeting.Paper{Number: len(r.Papers) + 1, Marks: make(tally.Marks, lines)}}
	if r.Recounting() {
		d.paper.Number = len(r.Second.Papers) + 1
	}
	var words [4]string
	copy(words[:], strings.SplitN(c.Draft(currentDraftKey(r)), " ", len(words)))
	// Ignore the draft of a ballot paper that has been recorded.
	if !isDraftStampCurrent(c, r, words[0]) {
		return d
	}
	var marks tally.Marks
	if marks.UnmarshalText([]byte(words[1])) != nil || len(marks) != lines {
		return d
	}
	d.stamp, d.paper.Marks = words[0], marks
	if json.Unmarshal([]byte(words[2]), &d.paper.PaperVotes) != nil || len(d.paper.Amounts) > lines {
		d.paper.PaperVotes = meeting.PaperVotes{}
	}
	err := json.Unmarshal([]byte(words[3]), &d.progress)
	if typed := d.progress.Amounts; err != nil || (typed != nil && len(typed) != lines) {
		d.progress = draftProgress{}
	}
	return d
}

// nextPaper returns the next ballot paper in the running count of r, with any
// marks from its draft.
func nextPaper(c *ui.Context, r *meeting.Round) meeting.Paper { return loadDraft(c, r).paper }

// unfinishedAmounts returns the votes for each candidate as they were typed for the
// ballot paper on screen, if their form has not been saved. Otherwise it returns nil.
func (v *Screen) unfinishedAmounts(c *ui.Context, r *meeting.Round) []string {
	if v.entry.earlier != nil {
		return nil
	}
	return loadDraft(c, r).progress.Amounts
}

// newDraft returns the draft of the new ballot paper p, with the selected line and
// the given unfinished amounts.
func (v *Screen) newDraft(c *ui.Context, r *meeting.Round, p meeting.Paper, amounts []string) paperDraft {
	d := paperDraft{stamp: draftStamp(c, r), paper: p, progress: draftProgress{
		Line: v.entry.Index, SpaceMarks: !v.entry.afterNumber, KeptBlank: v.entry.keptBlank, Amounts: amounts,
		History: v.entry.history,
	}}
	if v.entry.pastLastLine {
		d.progress.Line = len(p.Marks)
	}
	return d
}

// saveMarks is like saveDraft, but keeps any unfinished amounts.
func (v *Screen) saveMarks(c *ui.Context, r *meeting.Round, p meeting.Paper) request.Request {
	return v.saveDraft(c, r, p, v.unfinishedAmounts(c, r))
}

// saveDraft returns a request that autosaves the ballot paper p, with the given
// unfinished amounts. It returns nil if p is a recorded ballot paper that the user
// is correcting, because those changes stay in memory until the correction is
// recorded.
func (v *Screen) saveDraft(c *ui.Context, r *meeting.Round, p meeting.Paper, amounts []string) request.Request {
	if v.entry.earlier != nil {
		v.entry.earlier = &p
		return nil
	}
	return ui.SaveDraft{Key: currentDraftKey(r), Value: v.newDraft(c, r, p, amounts).encode()}
}

// restoreCursor selects the line at which the user left the next ballot paper of r,
// for example before the program restarted. The keys keep their meanings.
func (v *Screen) restoreCursor(c *ui.Context, r *meeting.Round) {
	d := loadDraft(c, r)
	line, lines := max(0, d.progress.Line), len(d.paper.Marks)
	v.entry.Index, v.entry.pastLastLine = min(line, lines-1), line >= lines
	v.entry.afterNumber = !isUnmarked(d.paper) && paperKeys(c, r).ByNumber != nil && !d.progress.SpaceMarks
	v.entry.keptBlank, v.entry.isResumed = d.progress.KeptBlank, !isUnmarked(d.paper)
	v.entry.history = slices.DeleteFunc(d.progress.History, func(s paperState) bool {
		return len(s.Marks) != lines || s.Line < 0 || s.Line >= lines
	})
}

// draftStamp returns a string that identifies the ballot paper being entered
// for the vote r, so that an outdated draft can be detected. The format is
// "author@sequence". The author is this device or machine, and the sequence
// number is that of its last event that entered a ballot paper of r.
//
// The ballot paper's own number is unsuitable, because it changes when other
// tellers enter ballot papers.
func draftStamp(c *ui.Context, r *meeting.Round) string {
	author := cmp.Or(c.Device, "/"+c.Machine)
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
		_, isCorrection := s.Body.(meeting.PaperCorrected)
		byAuthor := s.Event.Seat == author || "/"+machine == author
		if !isCorrection && byAuthor && RoundOfPaperEvent(c, s.Body) == round {
			return strconv.FormatUint(s.Event.Seq, 10)
		}
	}
	return ""
}
