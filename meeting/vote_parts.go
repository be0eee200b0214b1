package meeting

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting/ballot"
	"thuky/meeting/name"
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
		return r.IsMotion() && isLater && !r.IsMotionOnCancelledPaper() && name.Equal(r.AsMoved, words)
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
