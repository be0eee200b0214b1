package meeting

import (
	"cmp"
	"iter"
	"slices"
	"strconv"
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

// MayShare reports whether the election e can be on the same ballot paper as
// other elections. It must not have been voted on, and its candidates must not
// be the winners of another vote. Its ballot papers must have boxes to mark,
// and be entered one by one rather than as totals.
func (m *Meeting) MayShare(e *Election) bool {
	return e.Rule.Method == SecretPapers && ballot.UsesOrdinaryBallotPaper(e.Rule.Rule) &&
		e.From == "" && m.LastRound(e) == nil
}

// UsesCombinedPaper reports whether the election e will share a ballot paper
// with other elections. The user must have chosen that, and [Meeting.MayShare]
// must allow it.
func (m *Meeting) UsesCombinedPaper(e *Election) bool { return e.Shared && m.MayShare(e) }

// sharesPaperWith reports whether the election o uses a combined ballot paper under the
// same agenda item as e.
func (m *Meeting) sharesPaperWith(o, e *Election) bool {
	return m.UsesCombinedPaper(o) && slices.Equal(m.reportingItemsFor(voteOn(o.ID)), m.reportingItemsFor(voteOn(e.ID)))
}

// SheetOf returns the elections that will be on the same combined ballot paper
// as e, including e, in order. It returns nil if e has its own paper.
func (m *Meeting) SheetOf(e *Election) []*Election {
	elections := filter(m.Elections, func(o *Election) bool {
		return m.sharesPaperWith(o, e) && len(m.Candidates(o)) > 0
	})
	if len(elections) < 2 || !slices.Contains(elections, e) {
		return nil
	}
	return elections
}

// waitsForCombinedPaper reports whether the vote on e cannot open by itself
// yet, because it shares a ballot paper with other elections. Either it will
// open together with an earlier election on that paper, or one of those
// elections is still taking nominations.
func (m *Meeting) waitsForCombinedPaper(e *Election) bool {
	if sheet := m.SheetOf(e); len(sheet) > 0 && sheet[0] != e {
		return true
	}
	return m.UsesCombinedPaper(e) && slices.ContainsFunc(m.Elections, func(o *Election) bool {
		return m.sharesPaperWith(o, e) && !o.Closed && (len(m.Candidates(o)) > 0 || !m.isElectionDue(o))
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
		if e := m.Election(part.Election); !m.MayShare(e) {
			return refuse(ErrOwnPaper, e.Name)
		}
	}
	return nil
}

func (b RoundOpened) checkCombinedPaperReplay(m *Meeting) error {
	var rounds, elections []ID
	for _, part := range b.splitByVote() {
		fits := part.Election != "" && !slices.Contains(elections, part.Election)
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
		rounds, elections = append(rounds, part.ID), append(elections, part.Election)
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
func (b PaperCorrected) changesPaper(part *Round, marks tally.Marks) bool {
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

// isMotionOnCancelledPaper reports whether r is a motion whose ballot paper,
// shared with other votes, was cancelled before r had a result. Such a motion
// waits for a vote again if it was submitted in advance.
func (r *Round) isMotionOnCancelledPaper() bool {
	return r.IsMotionOnCombinedPaper() && r.State == Void && len(r.Verdict.Names) == 0
}

// opensCombinedMotions reports whether b opens several motions on one ballot paper.
func (b RoundOpened) opensCombinedMotions() bool { return b.Election == "" && len(b.With) > 0 }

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
	standsAlone := b.Election == "" && b.Amends == "" && len(b.Together) == 0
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

// Submission is a motion that was submitted for an agenda item. It waits
// until it is put to the vote.
type Submission struct {
	ID       ID     `json:"id"`
	Question string `json:"question"`
	Rule     Rule   `json:"rule"`
	Motion
}

// MotionSubmitted submits a motion for an item, or changes one that is still
// waiting. An empty Question removes the motion.
type MotionSubmitted struct {
	Item ID `json:"item"`
	Submission
}

// MotionDivided ends a vote on a motion before any count, so that the motion's
// parts can be voted on separately. The caller sets the Round field, and the By
// field to whoever asked for the division. If several motions were combined in
// one vote, the caller also sets the Out field to the motion to separate. The
// Clauses field is derived from the motion's text and stored in the event.
type MotionDivided struct {
	Round   ID           `json:"round"`
	By      string       `json:"by"`
	Out     ID           `json:"out,omitempty"`
	Clauses []Submission `json:"clauses,omitempty"`
}

var (
	_ = registerEvent[MotionSubmitted]()
	_ = registerEvent[MotionDivided]()
)

// Waiting returns the motions submitted for an agenda item that still await a
// vote. These include motions whose combined vote with other motions was
// divided or cancelled. A motion whose own vote was cancelled is omitted,
// because it is put again from the cancelled [Round].
func (m *Meeting) Waiting(it *Item) []*Submission {
	return filter(it.Submissions, func(s *Submission) bool {
		among := func(r *Round) bool {
			return r.State != Divided && r.State != Void && findByID(r.Together, s.ID) != nil
		}
		return !m.wasPutSinceItemBegan(it, s.Question) && !slices.ContainsFunc(m.Rounds, among)
	})
}

// wasPutSinceItemBegan reports whether a motion with the given wording has been
// put to the vote since the agenda item began. Earlier votes do not count,
// because the same wording, such as "that the report be received", is a
// different motion under each item.
func (m *Meeting) wasPutSinceItemBegan(it *Item, words string) bool {
	return len(it.Spans) > 0 && slices.ContainsFunc(m.Rounds, func(r *Round) bool {
		isLater := r.Item == it.ID || r.Opened.After(it.Spans[0].From)
		return r.IsMotion() && isLater && !r.isMotionOnCancelledPaper() && name.Equal(r.AsMoved, words)
	})
}

// Combinable returns the motions that await a vote under an agenda item and can
// be decided together, because they have the same voting rule as the first. It
// omits motions that a member asked to have voted on separately.
func (m *Meeting) Combinable(it *Item) []*Submission {
	eligible := filter(m.Waiting(it), func(s *Submission) bool {
		return !slices.ContainsFunc(m.Rounds, func(r *Round) bool { return r.Division.Out == s.ID })
	})
	return filter(eligible, func(s *Submission) bool { return s.Rule.sameProcedure(eligible[0].Rule) })
}

// sameProcedure reports whether two rules have the same method, threshold and
// ways of settling ties.
func (r Rule) sameProcedure(other Rule) bool {
	return r.Method == other.Method && r.Rule == other.Rule && slices.Equal(r.Ties, other.Ties)
}

// Put returns the event payload that opens a single vote on the given submitted
// motions. There must be at least one motion. The vote is on a special resolution
// only if every motion is one.
func Put(id ID, motions ...*Submission) RoundOpened {
	b := RoundOpened{ID: id, Question: motions[0].Question, Rule: new(motions[0].Rule), Motion: motions[0].Motion}
	if len(motions) == 1 {
		return b
	}
	var texts []string
	b.Motion = Motion{About: b.About, Chosen: b.Chosen, Special: b.Special}
	for _, s := range motions {
		b.Together, texts = append(b.Together, s.ID), append(texts, strings.TrimRight(s.Question, ".;"))
		b.Special = b.Special && s.Special
		if s.About != b.About {
			b.About, b.Chosen = Business, b.Chosen || b.About.isAddedLater()
		}
	}
	b.Question = strings.Join(texts, "; ")
	return b
}

// submittedMotionsByID returns the submitted motions with the given IDs, from any
// item.
func (m *Meeting) submittedMotionsByID(ids []ID) (submissions []*Submission) {
	for _, it := range m.Items {
		for _, s := range it.Submissions {
			if slices.Contains(ids, s.ID) {
				submissions = append(submissions, s)
			}
		}
	}
	return submissions
}

// Kind returns the name and version of the event in the record.
func (b MotionSubmitted) Kind() string {
	return eventKindWithFeatures("motion-submitted/1", b.features())
}

func (b MotionSubmitted) check(m *Meeting, _ time.Time) error {
	it, err := requireByID(m.Items, b.Item)
	if err != nil {
		return err
	}
	old, waiting := findByID(it.Submissions, b.ID), m.Waiting(it)
	if old == nil {
		err = checkNotBlank(b.Question)
	} else {
		same := old.Question == b.Question && old.Motion == b.Motion && old.Rule.sameProcedure(b.Rule)
		err = firstError(
			refuseIf(findByID(waiting, b.ID) == nil, ErrVotedOn, old.Question),
			refuseIf(same, ErrNoChange),
		)
	}
	twice := slices.ContainsFunc(it.Submissions, func(s *Submission) bool {
		return s != old && name.Equal(s.Question, b.Question)
	})
	return firstError(
		err,
		refuseIf(twice || m.wasPutSinceItemBegan(it, b.Question), ErrSameName, b.Question),
		refuseIf(b.Amends != "", ErrWrongMethod),
		b.Motion.check(m),
		b.Rule.check(),
		refuseIf(b.Rule.Quota != 0, ErrRange, b.Rule.Quota),
	)
}

func (b MotionSubmitted) checkCanApplyOnLoad(m *Meeting) error {
	it, err := requireByID(m.Items, b.Item)
	if err == nil && findByID(it.Submissions, b.ID) == nil {
		err = m.checkNewID(b.ID)
	}
	return firstError(err, b.checkSupported())
}

// checkSupported returns an error if s has a value that this version does not
// support for motions.
func (s Submission) checkSupported() error {
	return firstError(
		errorOf(s.Rule.unsupportedField()),
		checkOneOf(s.Rule.Nobody, ""),
		refuseIf(!ballot.UsesOrdinaryBallotPaper(s.Rule.Rule), ErrBallot),
		checkOneOf(cmp.Or(s.About, Business), Matters()...),
	)
}

func (b MotionSubmitted) apply(m *Meeting, _ Event) {
	it := m.Item(b.Item)
	switch at := indexByID(it.Submissions, b.ID); {
	case b.Question == "":
		it.Submissions = removeByID(it.Submissions, b.ID)
	case at >= 0:
		it.Submissions[at] = &b.Submission
	default:
		it.Submissions = append(it.Submissions, &b.Submission)
	}
}

// Kind returns the name and version of the event in the record.
func (b MotionDivided) Kind() string {
	var features []feature
	for _, clause := range b.Clauses {
		features = append(features, clause.features()...)
	}
	return eventKindWithFeatures("motion-divided/1", features)
}

func (b MotionDivided) withDerivedFields(m *Meeting) Body {
	r := m.Round(b.Round)
	if r == nil || len(b.Clauses) > 0 || len(r.Together) > 0 {
		return b
	}
	lead, clauses := Clauses(r.Subject)
	for i, c := range clauses {
		b.Clauses = append(b.Clauses, Submission{
			ID: r.ID + ID("-"+strconv.Itoa(i+1)), Question: clauseAsMotion(lead, c), Motion: r.Motion,
			Rule: Rule{Method: r.MethodForRepeatVote(), Rule: r.Rule, Ties: r.Ties, Source: r.Source},
		})
	}
	return b
}

func (b MotionDivided) check(m *Meeting, at time.Time) error {
	r, err := m.requireActiveRound(b.Round)
	if err != nil {
		return err
	}
	return firstError(
		refuseIf(!r.IsMotion() || r.Amends != "", ErrWrongMethod),
		refuseIf(r.IsMotionOnCombinedPaper(), ErrOnPrintedPaper),
		refuseIf(r.Counted(), ErrVotedOn, r.Subject),
		refuseIf(len(b.Clauses) == 0 && findByID(r.Together, b.Out) == nil, ErrUndivided),
		checkMovers(b.By, ""),
		checkNotBefore(at, r.Opened),
	)
}

func (b MotionDivided) checkCanApplyOnLoad(m *Meeting) error {
	r, err := m.requireOpenRound(b.Round)
	if err != nil {
		return err
	}
	var ids []ID
	for _, s := range b.Clauses {
		ids, err = append(ids, s.ID), firstError(err, s.checkSupported())
	}
	return firstError(
		err,
		refuseIf(!r.IsMotion(), ErrWrongMethod),
		errorOf(requireByID(m.Items, r.Item)),
		m.checkNewIDs(ids),
		refuseIf(b.Out != "" && findByID(r.Together, b.Out) == nil, ErrUnknown, b.Out),
	)
}

func (b MotionDivided) apply(m *Meeting, e Event) {
	r := m.Round(b.Round)
	r.State, r.Ended, r.Division = Divided, e.Occurred, b
	it := m.Item(r.Item)
	for _, s := range slices.Backward(b.Clauses) { // the clauses go to the front of the queue
		it.Submissions = slices.Insert(it.Submissions, 0, &s)
	}
}

// Lines splits the text of a motion for display. It returns the introduction
// and the clauses or, if several motions share the vote, the list of those
// motions. The list is empty for a motion without clauses, an amendment and an
// election.
func (r *Round) Lines() (lead string, parts []string) {
	for _, s := range r.Together {
		parts = append(parts, "- "+s.Question)
	}
	isMotion := r.IsMotion() && r.Amends == "" && r.parts == nil
	if !isMotion || len(parts) > 0 {
		return "", parts
	}
	return Clauses(r.Subject)
}

// numberings lists the sequences of labels that clauses can have.
var numberings = []string{
	"1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20", "a b c d e f g h i j k l", "a b c d đ e g h i k l m",
	"i ii iii iv v vi vii viii ix x",
}

// Clauses splits the text of a motion into an introduction and its clauses,
// which are labelled "1." "2.", "(a)" "(b)" or with bullets. Each clause keeps
// its label. If there are fewer than two clauses, it returns the whole text and
// nil.
func Clauses(text string) (lead string, clauses []string) {
	words := strings.Fields(text)
	at := bulletIndexes(words)
	for _, numbering := range numberings {
		for _, form := range [][2]string{{"", "."}, {"", ")"}, {"(", ")"}} {
			marks, found := strings.Fields(numbering), []int(nil)
			for i, word := range words[:max(0, len(words)-1)] {
				if !strings.HasSuffix(word, form[1]) {
					continue
				}
				isNextLabel := len(found) < len(marks) && word == form[0]+marks[len(found)]+form[1]
				if isNextLabel && (i == 0 || !precedesCrossReference(words[i-1])) {
					found = append(found, i)
				}
			}
			if len(found) < 2 {
				continue
			}
			// Prefer the outermost list: the one that starts first or, failing
			// that, the longer one.
			if len(at) < 2 || found[0] < at[0] || (found[0] == at[0] && len(found) > len(at)) {
				at = found
			}
		}
	}
	if len(at) < 2 {
		return text, nil
	}
	for i, from := range at {
		clauses = append(clauses, strings.Join(words[from:append(at, len(words))[i+1]], " "))
	}
	return strings.Join(words[:at[0]], " "), clauses
}

// precedesCrossReference reports whether a number after the given word refers
// to another text, as in "rule 1.", rather than labelling a clause of a motion.
func precedesCrossReference(word string) bool {
	return slices.Contains(strings.Fields("rule article clause section item paragraph điều khoản mục điểm số"),
		strings.ToLower(word))
}

// bulletIndexes returns the indexes of the words that are bullets. A dash
// counts only at the start of the text or after punctuation.
func bulletIndexes(words []string) (at []int) {
	for i, word := range words[:max(0, len(words)-1)] {
		ended := i == 0 || strings.TrimRight(words[i-1], ":;.,") != words[i-1]
		isDash := word == "-" || word == "–"
		if word == "•" || (ended && isDash) {
			at = append(at, i)
		}
	}
	return at
}

// clauseAsMotion turns one clause of a motion into a motion of its own. It
// joins the motion's introduction and the clause, without the clause's trailing
// conjunction and punctuation. The clause's label, such as "(a)", is dropped
// unless the introduction ends in a colon.
func clauseAsMotion(lead, clause string) string {
	if !strings.HasSuffix(lead, ":") {
		_, clause, _ = strings.Cut(clause, " ")
	}
	clause = strings.TrimRight(strings.TrimSuffix(strings.TrimSuffix(clause, " and"), " và"), ";,.")
	return strings.TrimSpace(lead + " " + clause)
}
