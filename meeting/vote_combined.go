package meeting

import (
	"iter"
	"slices"
	"strings"
	"time"

	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// Several elections can share a combined ballot paper, which identifiers call a
// sheet. Each election has its own Round, with its own rule, its part of every
// paper and its result. A single event opens them all. Likewise, each event
// that issues, enters or corrects papers covers them all, so the record never
// holds part of a paper.

// MayShare reports whether the election t can be on the same ballot paper as
// other elections. It must not have been voted on, and its candidates must not
// be the winners of another vote. Its ballot papers must have boxes to mark,
// and be entered one by one rather than as totals.
func (m *Meeting) MayShare(t *Title) bool {
	return t.Rule.Method == SecretPapers && ballot.UsesOrdinaryBallotPaper(t.Rule.Rule) &&
		t.From == "" && m.LastRound(t) == nil
}

// usesCombinedPaper reports whether the election t will share a ballot paper
// with other elections. The user must have chosen that, and [Meeting.MayShare]
// must allow it.
func (m *Meeting) usesCombinedPaper(t *Title) bool { return t.Shared && m.MayShare(t) }

// sharesPaperWith reports whether the election o uses a combined ballot paper under the
// same agenda item as t.
func (m *Meeting) sharesPaperWith(o, t *Title) bool {
	return m.usesCombinedPaper(o) && slices.Equal(m.reportingItemsFor(voteOn(o.ID)), m.reportingItemsFor(voteOn(t.ID)))
}

// SheetOf returns the elections that will be on the same combined ballot paper
// as t, including t, in order. It returns nil if t has its own paper.
func (m *Meeting) SheetOf(t *Title) []*Title {
	titles := filter(m.Titles, func(o *Title) bool { return m.sharesPaperWith(o, t) && len(m.Candidates(o)) > 0 })
	if len(titles) < 2 || !slices.Contains(titles, t) {
		return nil
	}
	return titles
}

// waitsForCombinedPaper reports whether the vote on t cannot open by itself
// yet, because it shares a ballot paper with other elections. Either it will
// open together with an earlier election on that paper, or one of those
// elections is still taking nominations.
func (m *Meeting) waitsForCombinedPaper(t *Title) bool {
	if sheet := m.SheetOf(t); len(sheet) > 0 && sheet[0] != t {
		return true
	}
	return m.usesCombinedPaper(t) && slices.ContainsFunc(m.Titles, func(o *Title) bool {
		return m.sharesPaperWith(o, t) && !o.Closed && (len(m.Candidates(o)) > 0 || !m.isElectionDue(o))
	})
}

// splitByVote splits an event that opens several votes on one ballot paper
// into a separate event for each election or motion.
func (b RoundOpened) splitByVote() []RoundOpened {
	parts := append([]RoundOpened{b}, b.With...)
	for i := range parts {
		parts[i].With, parts[i].Written = nil, b.Written
	}
	return parts
}

// mapOtherVotes returns a copy of b in which the given function has been
// applied to each further vote on the same ballot paper (b.With).
func (b RoundOpened) mapOtherVotes(change func(RoundOpened) RoundOpened) RoundOpened {
	b.With = slices.Clone(b.With)
	for i, part := range b.With {
		b.With[i] = change(part)
	}
	return b
}

func (b RoundOpened) checkCombinedPaper(m *Meeting, at time.Time) error {
	if b.opensCombinedMotions() {
		return b.checkCombinedMotions(m)
	}
	for _, part := range b.splitByVote() {
		if err := part.checkElection(m, at); err != nil {
			return err
		}
		if t := m.Title(part.Title); !m.MayShare(t) {
			return refuse(ErrOwnPaper, t.Name)
		}
	}
	return nil
}

func (b RoundOpened) checkCombinedPaperReplay(m *Meeting) error {
	var rounds, titles []ID
	for _, part := range b.splitByVote() {
		fits := part.Title != "" && !slices.Contains(titles, part.Title)
		if b.opensCombinedMotions() {
			fits = part.canShareBallotPaper()
		}
		err := firstError(
			part.checkCanApplyOnLoad(m),
			refuseIf(!fits || (part.Rule != nil && !ballot.UsesOrdinaryBallotPaper(part.Rule.Rule)), ErrBallot),
			refuseIf(part.isWeighted() != b.isWeighted(), ErrMixedWeights),
		)
		if err != nil {
			return err
		}
		rounds, titles = append(rounds, part.ID), append(titles, part.Title)
	}
	return m.checkNewIDs(rounds)
}

// isWeighted reports whether b opens a vote under a weighted rule.
func (b RoundOpened) isWeighted() bool { return b.Rule != nil && b.Rule.Weighted }

// OnSheet returns the votes that share a ballot paper with r, including r.
func (m *Meeting) OnSheet(r *Round) []*Round {
	if r.Sheet == "" {
		return []*Round{r}
	}
	return filter(m.Rounds, func(x *Round) bool { return x.Sheet == r.Sheet })
}

// Pile returns one Round that represents the whole ballot paper on which the
// vote r appears. If several votes share the paper, this is a read-only
// Round with the candidates and marks of them all. It has the ID of the first
// of their votes that is still open, and elects nobody itself. For any other
// vote, and for nil, Pile returns r. It also does so once tellers' totals have
// been entered, because they are entered for one vote at a time.
func (m *Meeting) Pile(r *Round) *Round {
	if r == nil || r.Sheet == "" {
		return r
	}
	parts := m.OnSheet(r)
	if slices.ContainsFunc(parts, func(x *Round) bool { return x.Totals != nil }) {
		return r
	}

	pile := *parts[max(0, slices.IndexFunc(parts, func(x *Round) bool { return x.State == Open }))]
	pile.parts, pile.Candidates, pile.Papers = parts, nil, slices.Clone(pile.Papers)
	pile.Rule, pile.Nobody = tally.Default(tally.Returned), ""
	pile.Rule.Both = tally.BothName // only the tellers can reject a whole paper
	pile.Rule.Weighted = r.Rule.Weighted

	var subjects []string
	for _, part := range parts {
		subjects, pile.Sealed = append(subjects, part.Subject), pile.Sealed || part.Sealed
		lines := part.Candidates
		if !part.IsMotionOnCombinedPaper() {
			lines = Lines(part.Subject, lines)
		}
		pile.Candidates = append(pile.Candidates, lines...)
	}

	for i := range pile.Papers {
		pile.Papers[i].Marks = nil
		for _, part := range parts {
			pile.Papers[i].Marks = append(pile.Papers[i].Marks, part.Papers[i].Marks...)
		}
	}
	pile.Subject = strings.Join(subjects, "; ")
	return &pile
}

// Lines returns the candidates as they appear on a ballot paper that several
// elections share. Each name is prefixed with the name of the election, because
// one person may stand in several.
func Lines(title string, candidates []Candidate) []Candidate {
	lines := slices.Clone(candidates)
	for i := range lines {
		lines[i].Name = title + ": " + lines[i].Name
	}
	return lines
}

// Piles returns the open votes. Votes that share a ballot paper are merged into
// one Round; see [Meeting.Pile].
func (m *Meeting) Piles() (piles []*Round) {
	for _, r := range m.OpenRounds() {
		if findFunc(m.OnSheet(r), func(x *Round) bool { return x.State == Open }) == r {
			piles = append(piles, m.Pile(r))
		}
	}
	return piles
}

// Parts returns the separate votes if r represents a ballot paper that several
// votes share (see [Meeting.Pile]). For any other vote it returns r alone.
func (r *Round) Parts() []*Round {
	if r.parts == nil {
		return []*Round{r}
	}
	return r.parts
}

// Split divides the marks of a ballot paper among the votes that share it.
// It yields each vote with its portion of the marks.
func (r *Round) Split(marks tally.Marks) iter.Seq2[*Round, tally.Marks] {
	return splitMarksByVote(r.Parts(), marks)
}

func splitMarksByVote(parts []*Round, marks tally.Marks) iter.Seq2[*Round, tally.Marks] {
	return func(yield func(*Round, tally.Marks) bool) {
		from := 0
		for _, part := range parts {
			to := from + len(part.Candidates)
			if !yield(part, marks[from:to:to]) {
				return
			}
			from = to
		}
	}
}

// countCombinedPaper returns the current count of a ballot paper that combines
// several votes. The totals refer to whole papers, and each line is judged by
// the rule of its own vote.
func (r *Round) countCombinedPaper() (v tally.Verdict, err error) {
	var lines []tally.NameResult
	for _, part := range r.parts {
		entered := *part
		entered.InterestedVotes = InterestedVotes{} // the running count is of every paper
		if v, err = entered.Count(); err != nil {
			return v, err
		}
		for _, n := range v.Names {
			n.Name = r.Candidates[len(lines)].Name
			if part.Rule.Threshold.Num == 0 { // the most votes win, so there is no minimum
				n.Needed = 0
			}
			lines = append(lines, n)
		}
	}
	whole, err := r.countPapers()
	return tally.Verdict{
		Names: lines, Issued: whole.Issued, Returned: whole.Returned, Valid: whole.Valid, Invalid: whole.Invalid,
		Votes: whole.Votes, Balanced: whole.Balanced, Problems: whole.Problems,
	}, err
}

// requireEditableBallotCount returns the open vote with the given ID, merged
// with any other votes on the same ballot paper (see [Meeting.Pile]). It
// returns an error if one of the other votes has ended, because the number of
// papers can then no longer change.
func (m *Meeting) requireEditableBallotCount(id ID) (*Round, error) {
	r, err := m.requireOpenRound(id)
	if err != nil {
		return nil, err
	}
	if over := findFunc(m.OnSheet(r), func(x *Round) bool { return x.State != Open }); over != nil {
		return nil, refuse(ErrPartDeclared, over.Subject)
	}
	return m.Pile(r), nil
}

// changesPaper reports whether a correction to a ballot paper changes it for
// one of the votes that share the paper. It takes that vote and its corrected
// marks.
func (b PaperMended) changesPaper(part *Round, marks tally.Marks) bool {
	p := part.Papers[b.Paper-1]
	return p.Spoiled != b.Spoiled || !slices.Equal(p.Marks, marks) || !p.Equal(b.PaperVotes)
}

// Several motions can share one ballot paper, as elections can.
// Each is a question with one line on the paper, and has its own Round, rule and
// result. A line with both boxes marked is invalid for that question alone.

// EventToOpenCombinedBallot returns the event payload that opens a secret vote
// on each of the given motions, all on one ballot paper. There must be at least
// two. The function newID supplies the ID of each vote.
func EventToOpenCombinedBallot(newID func() ID, motions ...*Submission) RoundOpened {
	votes := make([]RoundOpened, len(motions))
	for i, s := range motions {
		votes[i] = Put(newID(), s)
		votes[i].Rule.Method = SecretPapers
	}
	votes[0].With = votes[1:]
	return votes[0]
}

// MotionsAwaitingVote returns the submitted motions that still await a vote
// under the agenda items that have begun, in agenda order.
func (m *Meeting) MotionsAwaitingVote() (motions []*Submission) {
	for _, it := range m.Items {
		if len(it.Spans) > 0 {
			motions = append(motions, m.Waiting(it)...)
		}
	}
	return motions
}

// IsMotionOnCombinedPaper reports whether the vote r belongs to a ballot paper
// that lists several motions. r may be the vote on one of those motions, or may
// represent the paper as a whole.
func (r *Round) IsMotionOnCombinedPaper() bool { return r.IsMotion() && r.Sheet != "" }

// IsMotionOnCancelledPaper reports whether r is a motion whose ballot paper,
// shared with other votes, was cancelled before r had a result. Such a motion
// waits for a vote again if it was submitted in advance.
func (r *Round) IsMotionOnCancelledPaper() bool {
	return r.IsMotionOnCombinedPaper() && r.State == Void && len(r.Verdict.Names) == 0
}

// opensCombinedMotions reports whether b opens several motions on one ballot paper.
func (b RoundOpened) opensCombinedMotions() bool { return b.Title == "" && len(b.With) > 0 }

// checkCombinedMotions checks the motions that the new vote b combines on one
// ballot paper. It returns an error if any motion is invalid, or if two have
// the same text.
func (b RoundOpened) checkCombinedMotions(m *Meeting) error {
	parts := b.splitByVote()
	for i, part := range parts {
		twice := slices.ContainsFunc(parts[:i], func(o RoundOpened) bool {
			return name.Equal(o.Question, part.Question)
		})
		if err := firstError(part.checkMotion(m), refuseIf(twice, ErrSameName, part.Question)); err != nil {
			return err
		}
	}
	return nil
}

// canShareBallotPaper reports whether b opens a motion that can share a ballot
// paper.
func (b RoundOpened) canShareBallotPaper() bool {
	standsAlone := b.Title == "" && b.Amends == "" && len(b.Together) == 0
	return standsAlone && b.Rule != nil && b.Rule.Method == SecretPapers
}

// These errors reject an event that does not fit a shared ballot paper.
var (
	ErrOnPrintedPaper = newUserError("the motion shares a ballot paper", lang.Text{
		"Nội dung này nằm trên phiếu chung. Muốn thay đổi, hãy hủy lần bỏ phiếu rồi mở lại.",
		"This motion shares a ballot paper with others. To change it, abandon the ballot and open it again.",
	})
	ErrMixedWeights = newUserError("a shared ballot paper counts both heads and votes", lang.Text{
		"Một phiếu chung không thể vừa tính theo người vừa tính theo số phiếu biểu quyết. Hãy sửa thể lệ, hoặc bỏ phiếu riêng.",
		"One ballot paper cannot count both heads and votes. Change a voting rule, or hold separate ballots.",
	})
)
