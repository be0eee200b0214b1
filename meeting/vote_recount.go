package meeting

import (
	"slices"
	"time"

	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// SecondCount is the same pile entered again by another teller, who does not see the first count.
type SecondCount struct {
	Teller string
	Papers []Paper
	Loose  bool // they bear no numbers, and may have been entered in another order
	Ended  bool

	origin
}

// origin is where the papers of a count were entered.
type origin struct {
	Apart   bool // at several machines: their numbers are no order of one pile
	machine string
}

// entered notes where one more paper was, after so many.
func (o *origin) entered(e Event, after int) {
	_, machine := e.EnteredBy()
	o.Apart = o.Apart || after > 0 && machine != o.machine
	o.machine = machine
}

// Difference is a paper that the two counts read differently, or that only one of them has (the other is nil).
type Difference struct {
	Number        int
	First, Second *Paper
}

// Differences compares the two counts paper by paper, once the second has ended.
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
		if d.First == nil || d.Second == nil || !slices.Equal(d.First.Marks, d.Second.Marks) || name.Recorded(d.First.Spoiled) != name.Recorded(d.Second.Spoiled) {
			out = append(out, d)
		}
	}
	return out
}

// Reading is what stands on a paper as somebody read it.
type Reading struct {
	Marks   tally.Marks
	Spoiled string
}

// Correction is a paper that was entered wrongly, and set right.
type Correction struct {
	Paper         int
	Before, After Reading
	Reason        string
}

// Agreement is a paper that the two counts read differently, and what was agreed on: nil where there is no such paper.
type Agreement struct {
	Paper                int
	First, Second, Final *Reading
	Reason               string
}

// Recounting reports whether a second count is under way: until it ends nobody sees totals.
func (r *Round) Recounting() bool { return r.Second != nil && !r.Second.Ended }

// RecountBegun begins a second, independent count of the pile. Loose says that its papers bear no numbers: then the two counts are compared
// whatever the order in which it is read.
type RecountBegun struct {
	Round  ID     `json:"round"`
	Teller string `json:"teller"`
	Loose  bool   `json:"loose,omitempty"`
}

// PaperRecounted enters the next paper of the pile in the second count.
type PaperRecounted struct {
	Round   ID          `json:"round"`
	Marks   tally.Marks `json:"marks"`
	Spoiled string      `json:"spoiled"`
}

// RecountEnded ends the second count: from then on the two are compared.
type RecountEnded struct {
	Round ID `json:"round"`
}

// DifferenceSettled says what a paper bears that the two counts read differently. Absent says that there is no such
// paper: possible for the last one of a pile.
type DifferenceSettled struct {
	Round   ID          `json:"round"`
	Paper   int         `json:"paper"`
	Marks   tally.Marks `json:"marks"`
	Spoiled string      `json:"spoiled"`
	Absent  bool        `json:"absent"`
	Reason  string      `json:"reason"`
}

var _, _, _, _ = register[RecountBegun]("recount-begun/2"), register[PaperRecounted](),
	register[RecountEnded](), register[DifferenceSettled]()

// Kind is the body's name in the record: its second version tells of papers without numbers.
func (b RecountBegun) Kind() string { return versioned("recount-begun", b.Loose) }

func (b RecountBegun) check(m *Meeting, _ time.Time) error {
	r, err := m.findOpen(b.Round)
	if err != nil {
		return err
	}
	return first(refuseIf(r.Method != SecretPapers, ErrWrongMethod), refuseIf(len(r.Papers) == 0, ErrNoCount),
		refuseIf(r.Second != nil, ErrRecount), notBlank(b.Teller))
}

func (b RecountBegun) fits(m *Meeting) error {
	r, err := m.findUndecided(b.Round)
	return first(err, refuseIf(err == nil && r.Sheet != "", ErrSheetOnce))
}

func (b RecountBegun) apply(m *Meeting, _ Event) {
	m.Round(b.Round).Second = &SecondCount{Teller: b.Teller, Loose: b.Loose}
}

// findRecount finds an open round whose second count is under way.
func (m *Meeting) findRecount(id ID) (*Round, error) {
	r, err := m.findOpen(id)
	if err != nil {
		return nil, err
	}
	return r, refuseIf(!r.Recounting(), ErrNoRecount)
}

// findCountedTwice finds an open round of which there is a second count, be it that this has ended.
func (m *Meeting) findCountedTwice(id ID) (*Round, error) {
	r, err := m.findUndecided(id)
	if err != nil {
		return nil, err
	}
	return r, refuseIf(r.Second == nil, ErrNoRecount)
}

// Kind is the body's name in the record.
func (PaperRecounted) Kind() string { return "paper-recounted/1" }

func (b PaperRecounted) check(m *Meeting, _ time.Time) error { return whyNot(m.findRecount(b.Round)) }

func (b PaperRecounted) fits(m *Meeting) error {
	r, err := m.findCountedTwice(b.Round)
	if err != nil {
		return err
	}
	return r.checkMarks(b.Marks)
}

func (b PaperRecounted) apply(m *Meeting, e Event) {
	s := m.Round(b.Round).Second
	s.entered(e, len(s.Papers))
	s.Papers = append(s.Papers, Paper{Number: len(s.Papers) + 1, Marks: b.Marks, Spoiled: b.Spoiled})
}

// Kind is the body's name in the record.
func (RecountEnded) Kind() string { return "recount-ended/1" }

func (b RecountEnded) check(m *Meeting, _ time.Time) error {
	r, err := m.findRecount(b.Round)
	if err != nil {
		return err
	}
	return refuseIf(len(r.Second.Papers) == 0, ErrNoCount)
}

func (b RecountEnded) fits(m *Meeting) error { return whyNot(m.findCountedTwice(b.Round)) }

func (b RecountEnded) apply(m *Meeting, _ Event) {
	r := m.Round(b.Round)
	if r.Second.Ended = true; r.Second.Loose || r.Apart || r.Second.Apart {
		r.Second.Papers = alongside(r.Papers, r.Second.Papers)
	}
}

// alongside puts the papers of a second count into the order of the first, where nothing tells that: each beside
// one that bears the same, and those that are left in the places that are left.
func alongside(first, second []Paper) []Paper {
	type bears struct{ marks, spoiled string }
	read := func(p Paper) bears {
		marks, _ := p.Marks.MarshalText() // made of known marks
		return bears{string(marks), name.Recorded(p.Spoiled)}
	}
	same := map[bears][]int{} // places in the second count
	for i, p := range second {
		same[read(p)] = append(same[read(p)], i)
	}
	const none = -1
	places := make([]int, len(first)) // for each paper of the first count that in the second
	for i, p := range first {
		places[i] = none
		if at := same[read(p)]; len(at) > 0 {
			places[i], same[read(p)] = at[0], at[1:]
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
	for free := slices.Index(places, none); free != none; free = slices.Index(places, none) { // a paper is missing: the last takes its place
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

// Kind is the body's name in the record.
func (DifferenceSettled) Kind() string { return "difference-settled/1" }

func (b DifferenceSettled) check(m *Meeting, _ time.Time) error {
	r, err := m.findOpen(b.Round)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(r.Differences(), func(d Difference) bool { return d.Number == b.Paper })
	if i < 0 {
		return refuse(ErrRange, b.Paper)
	}
	last := max(len(r.Papers), len(r.Second.Papers))
	lone := len(r.Papers) != len(r.Second.Papers) && b.Paper == last
	// A paper that one count lacks joins it in the order of the pile.
	ahead := b.Paper > min(len(r.Papers), len(r.Second.Papers))+1
	return first(
		refuseIf(b.Absent && !lone, ErrStillNeeded, b.Paper),
		refuseIf(!b.Absent && ahead, ErrStillNeeded, b.Paper),
		refuseIf(b.Absent && (len(b.Marks) > 0 || b.Spoiled != ""), ErrRange, b.Paper), // nothing stands on it
		reasoned(b.Reason),
	)
}

func (b DifferenceSettled) fits(m *Meeting) error {
	r, err := m.findCountedTwice(b.Round)
	if err != nil {
		return err
	}
	next := min(len(r.Papers), len(r.Second.Papers)) + 1
	return first(refuseIf(b.Paper < 1 || !b.Absent && b.Paper > next, ErrRange, b.Paper),
		refuseIf(!b.Absent && len(b.Marks) != len(r.Candidates), ErrRange, len(b.Marks)))
}

func (b DifferenceSettled) apply(m *Meeting, _ Event) {
	r := m.Round(b.Round)
	i := b.Paper - 1
	agreed := Agreement{
		Paper: b.Paper, First: readOn(r.Papers, i), Second: readOn(r.Second.Papers, i), Reason: b.Reason,
	}
	if !b.Absent {
		agreed.Final = &Reading{b.Marks, b.Spoiled}
	}
	r.Agreed = append(r.Agreed, agreed)
	if b.Absent {
		r.Papers, r.Second.Papers = r.Papers[:min(i, len(r.Papers))], r.Second.Papers[:min(i, len(r.Second.Papers))]
		return
	}
	r.Papers = settlePaper(r.Papers, b)
	r.Second.Papers = settlePaper(r.Second.Papers, b)
}

// readOn is what a count read on the paper at a place; nil where it has none there.
func readOn(papers []Paper, at int) *Reading {
	if at >= len(papers) {
		return nil
	}
	return &Reading{papers[at].Marks, papers[at].Spoiled}
}

// settlePaper sets a paper of one count to what was agreed; what stood there stays as its trace.
func settlePaper(papers []Paper, b DifferenceSettled) []Paper {
	if b.Paper > len(papers) {
		return append(papers, Paper{Number: b.Paper, Marks: b.Marks, Spoiled: b.Spoiled})
	}
	p := &papers[b.Paper-1]
	if !slices.Equal(p.Marks, b.Marks) || p.Spoiled != b.Spoiled {
		p.Mends = append(p.Mends, Mend{p.Marks, p.Spoiled, b.Reason})
		p.Marks, p.Spoiled = b.Marks, b.Spoiled
	}
	return papers
}
