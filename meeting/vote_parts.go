package meeting

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting/name"
)

// Submission is a motion that was handed in, and waits on its item until it is put.
type Submission struct {
	ID       ID     `json:"id"`
	Question string `json:"question"`
	Rule     Rule   `json:"rule"`
	Motion
}

// MotionSubmitted hands a motion in for an item, or words one anew that still waits there. Without words it is taken off.
type MotionSubmitted struct {
	Item ID `json:"item"`
	Submission
}

// MotionDivided ends a vote before anybody is counted, so that what it was on is voted on apart. One gives the round, who asked for it
// and, of motions that were put together, which is taken out; the event keeps the motions that clauses become.
type MotionDivided struct {
	Round   ID           `json:"round"`
	By      string       `json:"by"`
	Out     ID           `json:"out,omitempty"`
	Clauses []Submission `json:"clauses,omitempty"`
}

var _, _ = register[MotionSubmitted](), register[MotionDivided]()

// Waiting are the motions of an item that have not been put yet, or only in a vote for several that was divided or declared void.
// One whose own vote is void is put again by its round.
func (m *Meeting) Waiting(it *Item) []*Submission {
	return where(it.Submissions, func(s *Submission) bool {
		among := func(r *Round) bool { return r.State != Divided && r.State != Void && find(r.Together, s.ID) != nil }
		return !m.movedFor(it, s.Question) && !slices.ContainsFunc(m.Rounds, among)
	})
}

// movedFor reports whether these words were put since an item began: "that the report be received" is another motion under each.
func (m *Meeting) movedFor(it *Item, words string) bool {
	return len(it.Spans) > 0 && slices.ContainsFunc(m.Rounds, func(r *Round) bool {
		return r.Title == "" && (r.Item == it.ID || r.Opened.After(it.Spans[0].From)) && name.Equal(r.AsMoved, words)
	})
}

// Combinable are those of them that one vote can decide: all that have the rule of the first, but for what a member has taken out.
func (m *Meeting) Combinable(it *Item) []*Submission {
	all := where(m.Waiting(it), func(s *Submission) bool {
		return !slices.ContainsFunc(m.Rounds, func(r *Round) bool { return r.Division.Out == s.ID })
	})
	return where(all, func(s *Submission) bool { return s.Rule.alike(all[0].Rule) })
}

func (r Rule) alike(other Rule) bool {
	return r.Method == other.Method && r.Rule == other.Rule && slices.Equal(r.Ties, other.Ties)
}

// Put opens the vote on one motion that waits, or on several together.
func Put(id ID, motions ...*Submission) RoundOpened {
	b := RoundOpened{ID: id, Question: motions[0].Question, Rule: new(motions[0].Rule), Motion: motions[0].Motion}
	if len(motions) == 1 {
		return b
	}
	var texts []string
	b.Motion = Motion{About: b.About}
	for _, s := range motions {
		b.Together, texts = append(b.Together, s.ID), append(texts, strings.TrimRight(s.Question, ".;"))
		if s.About != b.About {
			b.About = Business
		}
	}
	b.Question = strings.Join(texts, "; ")
	return b
}

// submitted are the motions with these identities, under whatever item.
func (m *Meeting) submitted(ids []ID) (all []*Submission) {
	for _, it := range m.Items {
		all = append(all, where(it.Submissions, func(s *Submission) bool { return slices.Contains(ids, s.ID) })...)
	}
	return all
}

// Kind is the body's name in the record.
func (MotionSubmitted) Kind() string { return "motion-submitted/1" }

func (b MotionSubmitted) check(m *Meeting, _ time.Time) error {
	it, err := require(m.Items, b.Item)
	if err != nil {
		return err
	}
	old, waiting := find(it.Submissions, b.ID), m.Waiting(it)
	if old == nil {
		err = notBlank(b.Question)
	} else {
		same := old.Question == b.Question && old.Motion == b.Motion && old.Rule.alike(b.Rule)
		err = first(refuseIf(find(waiting, b.ID) == nil, ErrVotedOn, old.Question), refuseIf(same, ErrNoChange))
	}
	twice := slices.ContainsFunc(it.Submissions, func(s *Submission) bool {
		return s != old && name.Equal(s.Question, b.Question)
	})
	return first(
		err,
		refuseIf(twice || m.movedFor(it, b.Question), ErrSameName, b.Question),
		refuseIf(b.Amends != "", ErrWrongMethod),
		b.Motion.check(m),
		b.Rule.check(),
		refuseIf(b.Rule.Quota != 0, ErrRange, b.Rule.Quota),
	)
}

func (b MotionSubmitted) fits(m *Meeting) error {
	it, err := require(m.Items, b.Item)
	if err == nil && find(it.Submissions, b.ID) == nil {
		err = m.fresh(b.ID)
	}
	return first(err, b.known())
}

// known refuses words that this program does not know.
func (s Submission) known() error {
	return first(whyNot(s.Rule.known()), oneOf(s.Rule.Nobody, ""), refuseIf(s.Rule.Strike, ErrBallot),
		oneOf(cmp.Or(s.About, Business), Matters()...))
}

func (b MotionSubmitted) apply(m *Meeting, _ Event) {
	it := m.Item(b.Item)
	switch at := index(it.Submissions, b.ID); {
	case b.Question == "":
		it.Submissions = remove(it.Submissions, b.ID)
	case at >= 0:
		it.Submissions[at] = &b.Submission
	default:
		it.Submissions = append(it.Submissions, &b.Submission)
	}
}

// Kind is the body's name in the record.
func (MotionDivided) Kind() string { return "motion-divided/1" }

func (b MotionDivided) complete(m *Meeting) Body {
	r := m.Round(b.Round)
	if r == nil || len(b.Clauses) > 0 || len(r.Together) > 0 {
		return b
	}
	lead, clauses := Clauses(r.Subject)
	for i, c := range clauses {
		b.Clauses = append(b.Clauses, Submission{
			ID: r.ID + ID("-"+strconv.Itoa(i+1)), Question: alone(lead, c), Motion: r.Motion,
			Rule: Rule{Method: r.Method, Rule: r.Rule, Ties: r.Ties},
		})
	}
	return b
}

func (b MotionDivided) check(m *Meeting, at time.Time) error {
	r, err := m.findOpen(b.Round)
	if err != nil {
		return err
	}
	return first(
		refuseIf(r.Title != "" || r.Amends != "", ErrWrongMethod),
		refuseIf(r.Counted(), ErrVotedOn, r.Subject),
		refuseIf(len(b.Clauses) == 0 && find(r.Together, b.Out) == nil, ErrUndivided),
		checkMovers(b.By, ""),
		notBefore(at, r.Opened),
	)
}

func (b MotionDivided) fits(m *Meeting) error {
	r, err := m.findUndecided(b.Round)
	if err != nil {
		return err
	}
	var ids []ID
	for _, s := range b.Clauses {
		ids, err = append(ids, s.ID), first(err, s.known())
	}
	return first(err, refuseIf(r.Title != "", ErrWrongMethod), whyNot(require(m.Items, r.Item)), m.allFresh(ids),
		refuseIf(b.Out != "" && find(r.Together, b.Out) == nil, ErrUnknown, b.Out))
}

func (b MotionDivided) apply(m *Meeting, e Event) {
	r := m.Round(b.Round)
	r.State, r.Ended, r.Division = Divided, e.Occurred, b
	it := m.Item(r.Item)
	for _, s := range slices.Backward(b.Clauses) { // they come before whatever else waits
		it.Submissions = slices.Insert(it.Submissions, 0, &s)
	}
}

// Lines is a motion as it is set out: the words that lead to its clauses and these, or the motions that were put together.
// A motion of one piece has no parts.
func (r *Round) Lines() (lead string, parts []string) {
	for _, s := range r.Together {
		parts = append(parts, "- "+s.Question)
	}
	if r.Title != "" || r.Amends != "" || len(parts) > 0 {
		return "", parts
	}
	return Clauses(r.Subject)
}

// numberings are the ways in which clauses are marked, each with its marks in their order.
var numberings = []string{
	"1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20", "a b c d e f g h i j k l", "a b c d đ e g h i k l m",
	"i ii iii iv v vi vii viii ix x",
}

// Clauses parts a text at its marks, "1." "2." or "(a)" "(b)" or bullets, of which there must be two. Each clause keeps its mark.
func Clauses(text string) (lead string, clauses []string) {
	words := strings.Fields(text)
	at := bulleted(words)
	for _, numbering := range numberings {
		for _, form := range [][2]string{{"", "."}, {"", ")"}, {"(", ")"}} {
			marks, found := strings.Fields(numbering), []int(nil)
			for i, word := range words[:max(0, len(words)-1)] {
				if len(found) < len(marks) && word == form[0]+marks[len(found)]+form[1] && (i == 0 || !cites(words[i-1])) {
					found = append(found, i)
				}
			}
			if len(found) > 1 && (len(at) < 2 || found[0] < at[0] || found[0] == at[0] && len(found) > len(at)) {
				at = found // the outermost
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

// cites reports whether a number behind this word names a place in another text: "rule 1."
func cites(word string) bool {
	return slices.Contains(strings.Fields("rule article clause section item paragraph điều khoản mục điểm số"),
		strings.ToLower(word))
}

// bulleted is where the lines of a list begin. A dash is a bullet only where something has ended before it.
func bulleted(words []string) (at []int) {
	for i, word := range words[:max(0, len(words)-1)] {
		ended := i == 0 || strings.TrimRight(words[i-1], ":;.,") != words[i-1]
		if word == "•" || ended && (word == "-" || word == "–") {
			at = append(at, i)
		}
	}
	return at
}

// alone is a clause as a motion of its own: behind the words that led to it, without what joined it to the next. Where it goes on with
// their sentence it loses its mark; behind a colon it stays as it was written.
func alone(lead, clause string) string {
	if !strings.HasSuffix(lead, ":") {
		_, clause, _ = strings.Cut(clause, " ")
	}
	clause = strings.TrimRight(strings.TrimSuffix(strings.TrimSuffix(clause, " and"), " và"), ";,.")
	return strings.TrimSpace(lead + " " + clause)
}
