package meeting

import (
	"fmt"
	"slices"
	"time"

	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// SecondCount is an independent count of the same ballot papers by another
// teller, who does not see the first count.
type SecondCount struct {
	Teller string
	Papers []Paper
	Loose  bool // the papers are unnumbered, so may have been entered in another order
	Ended  bool

	entryOrigin
}

// entryOrigin tracks the machines on which the ballot papers of a count were
// entered.
type entryOrigin struct {
	Apart   bool // entered on several machines, so the numbers do not reflect one pile
	machine string
}

// recordEnteringMachine notes the machine on which a ballot paper was entered
// by the event e, and whether the count has used more than one machine. The
// parameter "earlier" is the number of ballot papers entered before this one.
func (o *entryOrigin) recordEnteringMachine(e Event, earlier int) {
	_, machine := e.EnteredBy()
	o.Apart = o.Apart || (earlier > 0 && machine != o.machine)
	o.machine = machine
}

// Difference is a ballot paper on which the first count and the recount
// disagree. The First or Second field is nil if that count lacks the paper.
type Difference struct {
	Number        int
	First, Second *Paper
}

// Differences returns the ballot papers on which the first count and the
// recount disagree. It returns nil until the recount has ended.
func (r *Round) Differences() []Difference {
	if r.Second == nil || !r.Second.Ended {
		return nil
	}
	var out []Difference
	for i := range max(len(r.Papers), len(r.Second.Papers)) {
		d := Difference{Number: i + 1}
		if i < len(r.Papers) {
			d.First = &r.Papers[i]
		}
		if i < len(r.Second.Papers) {
			d.Second = &r.Second.Papers[i]
		}
		if d.First == nil || d.Second == nil || !haveSameContent(*d.First, *d.Second) {
			out = append(out, d)
		}
	}
	return out
}

// haveSameContent reports whether two entries of a ballot paper have
// the same marks and votes, and the same reason for rejection, if any.
func haveSameContent(a, b Paper) bool {
	sameContent := slices.Equal(a.Marks, b.Marks) && a.Equal(b.PaperVotes)
	return sameContent && name.Recorded(a.Spoiled) == name.Recorded(b.Spoiled)
}

// Reading is the content of a ballot paper as one teller entered it.
type Reading struct {
	Marks   tally.Marks
	Spoiled string
	PaperVotes
}

// Reading returns the current content of p.
func (p Paper) Reading() Reading { return Reading{p.Marks, p.Spoiled, p.PaperVotes} }

// Reading returns the content of the ballot paper that b enters.
func (b PaperSealed) Reading() Reading { return Reading{b.Marks, b.Spoiled, b.PaperVotes} }

// Reading returns the content of the ballot paper that b enters.
func (b PaperRecounted) Reading() Reading { return Reading{b.Marks, b.Spoiled, b.PaperVotes} }

// Reading returns the content of the ballot paper that b corrects.
func (b PaperCorrected) Reading() Reading { return Reading{b.Marks, b.Spoiled, b.PaperVotes} }

// Reading returns the content of the ballot paper that b settles.
func (b DifferenceSettled) Reading() Reading { return Reading{b.Marks, b.Spoiled, b.PaperVotes} }

// correct replaces the content of p, and adds the old content to p.Corrections.
func (p *Paper) correct(to Reading, reason string) {
	p.Corrections = append(p.Corrections, PaperCorrection{p.Marks, p.Spoiled, reason, p.PaperVotes})
	p.Marks, p.Spoiled, p.PaperVotes = to.Marks, to.Spoiled, to.PaperVotes
}

// Correction records the correction of a wrongly entered ballot paper.
type Correction struct {
	Paper         int
	Before, After Reading
	Reason        string
}

// Agreement records how the tellers resolved a ballot paper on which the first
// count and the recount disagreed. A nil Reading means that there is no such
// paper.
type Agreement struct {
	Paper                int
	First, Second, Final *Reading
	Reason               string
}

// Recounting reports whether a second count is in progress. Totals stay hidden
// until it ends.
func (r *Round) Recounting() bool { return r.Second != nil && !r.Second.Ended }

// RecountBegun begins a second, independent count of the ballot papers. Loose
// means that the papers are unnumbered, so the counts are compared regardless
// of order.
type RecountBegun struct {
	Round  ID     `json:"round"`
	Teller string `json:"teller"`
	Loose  bool   `json:"loose,omitempty"`
}

// PaperRecounted enters the next ballot paper of the second count.
type PaperRecounted struct {
	Round   ID          `json:"round"`
	Marks   tally.Marks `json:"marks"`
	Spoiled string      `json:"spoiled"`
	PaperVotes
	Pile []PaperVotes `json:"pile,omitempty"` // as in PaperSealed
}

// RecountEnded ends the second count, after which the two counts are compared.
type RecountEnded struct {
	Round ID `json:"round"`
}

// DifferenceSettled records the agreed content of a ballot paper on which the
// two counts disagree. Absent means that the paper does not exist, which is
// allowed only for the last one.
type DifferenceSettled struct {
	Round   ID          `json:"round"`
	Paper   int         `json:"paper"`
	Marks   tally.Marks `json:"marks"`
	Spoiled string      `json:"spoiled"`
	Absent  bool        `json:"absent"`
	Reason  string      `json:"reason"`
	PaperVotes
}

var (
	_ = registerEvent[RecountBegun]("recount-begun/2")
	_ = registerEvent[PaperRecounted]()
	_ = registerEvent[RecountEnded]()
	_ = registerEvent[DifferenceSettled]()
)

// Kind returns the name and version of the event in the record. Version 2 adds
// Loose.
func (b RecountBegun) Kind() string { return versionedKind("recount-begun", b.Loose) }

func (b RecountBegun) check(m *Meeting, _ time.Time) error {
	r, err := m.requireActiveRound(b.Round)
	if err != nil {
		return err
	}
	return firstError(
		refuseIf(r.Method != SecretPapers, ErrWrongMethod),
		refuseIf(len(r.Papers) == 0, ErrNoCount),
		refuseIf(r.Second != nil, ErrRecount),
		checkNotBlank(b.Teller),
	)
}

func (b RecountBegun) checkCanApplyOnLoad(m *Meeting) error {
	r, err := m.requireOpenRound(b.Round)
	return firstError(err, refuseIf(err == nil && r.Sheet != "", ErrSheetOnce))
}

func (b RecountBegun) apply(m *Meeting, _ Event) {
	m.Round(b.Round).Second = &SecondCount{Teller: b.Teller, Loose: b.Loose}
}

// requireRecounting returns the open vote with the given ID. It returns an
// error unless the vote's ballot papers are being counted for a second time.
func (m *Meeting) requireRecounting(id ID) (*Round, error) {
	r, err := m.requireActiveRound(id)
	if err != nil {
		return nil, err
	}
	return r, refuseIf(!r.Recounting(), ErrNoRecount)
}

// requireSecondCount returns the open vote with the given ID, and an error
// unless it has a second count, finished or not.
func (m *Meeting) requireSecondCount(id ID) (*Round, error) {
	r, err := m.requireOpenRound(id)
	if err != nil {
		return nil, err
	}
	return r, refuseIf(r.Second == nil, ErrNoRecount)
}

// Kind returns the name and version of the event in the record.
func (b PaperRecounted) Kind() string {
	return eventKindWithFeatures("paper-recounted/1", paperFeatures(b.Marks, b.PaperVotes),
		paperFeatures(nil, b.Pile...))
}

func (b PaperRecounted) check(m *Meeting, _ time.Time) error {
	r, err := m.requireRecounting(b.Round)
	if err != nil {
		return err
	}
	return r.CheckCardsCanBeEntered(0, ballotPapersAsList(b.PaperVotes, b.Pile)...)
}

func (b PaperRecounted) checkCanApplyOnLoad(m *Meeting) error {
	r, err := m.requireSecondCount(b.Round)
	if err != nil {
		return err
	}
	return firstError(r.checkMarks(b.Marks), r.checkEnteredPapersFitRule(b.PaperVotes, b.Pile, b.Spoiled))
}

func (b PaperRecounted) apply(m *Meeting, e Event) {
	s := m.Round(b.Round).Second
	s.recordEnteringMachine(e, len(s.Papers))
	s.Papers = appendPapers(s.Papers, b.Marks, b.Spoiled, ballotPapersAsList(b.PaperVotes, b.Pile))
}

// Kind returns the name and version of the event in the record.
func (RecountEnded) Kind() string { return "recount-ended/1" }

func (b RecountEnded) check(m *Meeting, _ time.Time) error {
	r, err := m.requireRecounting(b.Round)
	if err != nil {
		return err
	}
	return refuseIf(len(r.Second.Papers) == 0, ErrNoCount)
}

func (b RecountEnded) checkCanApplyOnLoad(m *Meeting) error {
	return errorOf(m.requireSecondCount(b.Round))
}

func (b RecountEnded) apply(m *Meeting, _ Event) {
	r := m.Round(b.Round)
	r.Second.Ended = true
	mayBeShuffled := r.Second.Loose || r.Apart || r.Second.Apart
	if mayBeShuffled || r.Rule.Weighted {
		r.Second.Papers = reorderRecountToMatch(r.Papers, r.Second.Papers)
	}
}

// reorderRecountToMatch reorders and renumbers the ballot papers of a recount
// to match the first count. It is for papers that may have been counted in a
// different order. Each paper is paired with the paper of the same card, or
// else with an identical paper if possible, and the rest fill the remaining
// positions.
func reorderRecountToMatch(first, second []Paper) []Paper {
	type content struct {
		card                  CardNumber
		marks, spoiled, votes string
	}
	contentOf := func(p Paper) content {
		if p.Card != 0 {
			return content{card: p.Card}
		}
		marks, _ := p.Marks.MarshalText() // cannot fail for valid marks
		return content{marks: string(marks), spoiled: name.Recorded(p.Spoiled), votes: fmt.Sprint(p.PaperVotes)}
	}

	unpaired := map[content][]int{} // indexes into second
	for i, p := range second {
		unpaired[contentOf(p)] = append(unpaired[contentOf(p)], i)
	}
	const none = -1
	places := make([]int, len(first)) // for each paper in first, its index in second
	for i, p := range first {
		places[i] = none
		if at := unpaired[contentOf(p)]; len(at) > 0 {
			places[i], unpaired[contentOf(p)] = at[0], at[1:]
		}
	}

	for i := range second {
		switch free := slices.Index(places, none); {
		case slices.Contains(places, i):
		case free == none:
			places = append(places, i)
		default:
			places[free] = i
		}
	}

	// If the second count has fewer papers, fill each gap with the last one.
	for free := slices.Index(places, none); free != none; free = slices.Index(places, none) {
		last := len(places) - 1
		places[free], places = places[last], places[:last]
	}

	out := make([]Paper, len(places))
	for i, at := range places {
		out[i] = second[at]
		out[i].Number = i + 1
	}
	return out
}

// Kind returns the name and version of the event in the record.
func (b DifferenceSettled) Kind() string {
	return eventKindWithFeatures("difference-settled/1", paperFeatures(b.Marks, b.PaperVotes))
}

func (b DifferenceSettled) check(m *Meeting, _ time.Time) error {
	r, err := m.requireActiveRound(b.Round)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(r.Differences(), func(d Difference) bool { return d.Number == b.Paper })
	if i < 0 {
		return refuse(ErrRange, b.Paper)
	}
	last := max(len(r.Papers), len(r.Second.Papers))
	lone := len(r.Papers) != len(r.Second.Papers) && b.Paper == last
	// A paper that one count lacks is appended to it, so such papers must be
	// settled in order.
	ahead := b.Paper > min(len(r.Papers), len(r.Second.Papers))+1
	return firstError(
		refuseIf(b.Absent && !lone, ErrStillNeeded, b.Paper),
		refuseIf(!b.Absent && ahead, ErrStillNeeded, b.Paper),
		// A missing paper has no content.
		refuseIf(b.Absent && (len(b.Marks) > 0 || b.Spoiled != "" || !b.IsZero()), ErrRange, b.Paper),
		checkReason(b.Reason),
	)
}

func (b DifferenceSettled) checkCanApplyOnLoad(m *Meeting) error {
	r, err := m.requireSecondCount(b.Round)
	if err != nil {
		return err
	}
	next := min(len(r.Papers), len(r.Second.Papers)) + 1
	if err := r.checkPaperVotesFitRule(b.PaperVotes, b.Spoiled); err != nil && !b.Absent {
		return err
	}
	outOfRange := b.Paper < 1 || (!b.Absent && b.Paper > next)
	return firstError(
		refuseIf(outOfRange, ErrRange, b.Paper),
		refuseIf(!b.Absent && len(b.Marks) != len(r.Candidates), ErrRange, len(b.Marks)),
	)
}

func (b DifferenceSettled) apply(m *Meeting, _ Event) {
	r := m.Round(b.Round)
	i := b.Paper - 1
	agreed := Agreement{
		Paper:  b.Paper,
		First:  paperContentAt(r.Papers, i),
		Second: paperContentAt(r.Second.Papers, i),
		Reason: b.Reason,
	}
	if !b.Absent {
		agreed.Final = new(b.Reading())
	}
	r.Agreed = append(r.Agreed, agreed)
	if b.Absent {
		r.Papers, r.Second.Papers = r.Papers[:min(i, len(r.Papers))], r.Second.Papers[:min(i, len(r.Second.Papers))]
		return
	}
	r.Papers = applyAgreedPaperContent(r.Papers, b)
	r.Second.Papers = applyAgreedPaperContent(r.Second.Papers, b)
}

// paperContentAt returns the content of the ballot paper at the given index, or nil
// if there is none.
func paperContentAt(papers []Paper, at int) *Reading {
	if at >= len(papers) {
		return nil
	}
	return new(papers[at].Reading())
}

// applyAgreedPaperContent corrects one ballot paper in a list to the marks that
// the tellers agreed on after a recount. It appends the paper if it is missing.
// The previous marks are kept in the paper's Corrections field.
func applyAgreedPaperContent(papers []Paper, b DifferenceSettled) []Paper {
	if b.Paper > len(papers) {
		return appendPapers(papers, b.Marks, b.Spoiled, []PaperVotes{b.PaperVotes})
	}
	p := &papers[b.Paper-1]
	if !slices.Equal(p.Marks, b.Marks) || p.Spoiled != b.Spoiled || !p.Equal(b.PaperVotes) {
		p.correct(b.Reading(), b.Reason)
	}
	return papers
}
