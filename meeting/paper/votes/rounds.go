package votes

import (
	"cmp"
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
)

// FirstRound returns the first round of voting on e, or nil if there is none.
func (w *Writer) FirstRound(e *meeting.Election) *meeting.Round { return cmp.Or(w.M.RoundsOn(e)...) }

// previousRounds returns two earlier rounds of the same election or award as
// the vote r. The first is the round that r continues. The second is the last
// round between those two that was already void when r opened. Either may be
// nil.
func (w *Writer) previousRounds(r *meeting.Round) (previous, voided *meeting.Round) {
	for _, x := range w.M.Rounds {
		switch {
		case x == r:
			return previous, voided
		case x.Election != r.Election:
		case x.State == meeting.Void && !x.Voided.After(r.Opened):
			voided = x
		default:
			previous, voided = x, nil
		}
	}
	return previous, voided
}

// IsElectionOrAwardWithTally reports whether r is a vote on candidates in which
// votes are counted.
func IsElectionOrAwardWithTally(r *meeting.Round) bool {
	return !r.IsMotion() && r.Method != meeting.Consensus && r.Stated == nil
}

// writeRepeatVoteReason explains why the vote r was held after an earlier
// round. It gives the seats, the candidates, and any void round that r
// replaces. It writes nothing for a first round.
func (w *Writer) writeRepeatVoteReason(r *meeting.Round) {
	previous, voided := w.previousRounds(r)
	if previous != nil {
		key, tied := "votes.again-tied", previous.TiedIn(previous.Verdict)
		if slices.ContainsFunc(r.Standing(), func(c meeting.Candidate) bool { return !slices.Contains(tied, c.Name) }) {
			key = "votes.again-short"
		}
		seats, names := w.terms.FormatSeats(r, r.Rule.Quota), w.joinCalled(meeting.Names(r.Standing()))
		text := w.localise(lang.Text{"Bầu lại %s, danh sách gồm: %s.", "A new election was held for %s. Standing: %s."},
			seats, names)
		switch e := w.M.Election(r.Election); {
		case previous.Renominates() && e.IsChoice():
			text = w.localise(lang.Text{"Các phương án lần này: ", "The options were now: "}) + prose.AsSentence(names)
		case !previous.Renominates():
			text = w.terms.PhraseForElectionOrAward(e, key,
				"cách biểu quyết", prose.UpperFirst(w.localise(terms.NounForVotingMethod(r.Method))),
				"số chỗ", seats, "số", w.FormatCount(len(r.Standing())), "loại", w.terms.CandidateNounForVote(r),
				"bằng phiếu", terms.TiedAdjective(previous.Method), "lần", strconv.Itoa(previous.Number), "tên", names)
		}
		w.WriteParagraph(text + w.furtherRoundReasonSentence(r))
	}
	if voided != nil {
		w.WritePhrase("votes.replaces", "lần", strconv.Itoa(voided.Number))
	}
}

// furtherRoundReasonSentence returns the chair's reason for holding r as a
// further round, after a space. It returns "" if no reason was given, or if the
// reason only repeats that there was a tie.
func (w *Writer) furtherRoundReasonSentence(r *meeting.Round) string {
	reason := prose.ReasonClause(r.Again)
	if reason == "" || defaultRunOffReasonPattern().MatchString(reason) {
		return ""
	}
	return " " + w.Phrase("votes.again-why", "lý do", reason)
}

// defaultRunOffReasonPattern matches a reason for a run-off that only repeats
// that there was a tie.
var defaultRunOffReasonPattern = lazy.Regexp(`^(?:Bằng phiếu cho \d+ chỉ tiêu còn lại|A tie for \d+ seats?)$`)
