package minutebook

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/search"
	"thuky/tui/internal/text"
)

// An Action is one piece of work in its present state, however often it was carried over.
type Action struct {
	meeting.CarriedFollowUp
	From   *Meeting  // where it was assigned or, if that record is missing, first carried
	Last   *Meeting  // the latest meeting that was held and lists it, or else From
	Item   string    // the heading under which it was assigned; may be empty
	Owners []*Person // the members whom Owner names
	Secret bool      // it is confidential; see Library.WithConfidential

	copies    map[*Meeting]*actionCopy
	series    map[string]*Meeting // the latest meeting of each series that was held and lists it
	past      []meeting.CarriedFollowUp
	ticked    time.Time
	isRemoved bool
	searchKey string
}

// actionTracer links the copies of a book's actions to their sources.
type actionTracer struct {
	all    []*Action
	byID   map[meeting.ID][]*Action
	byText map[string][]*Action
	own    map[*Meeting][]*Action
}

// traceActions finds the book's actions, and what each meeting must revise in its copies.
func (b *Book) traceActions(shown scope) {
	t := actionTracer{byID: map[meeting.ID][]*Action{}, byText: map[string][]*Action{}, own: map[*Meeting][]*Action{}}
	// Sources come first, because a mistaken date can put a copy before its source.
	for _, m := range b.Meetings {
		for _, c := range m.assigned {
			t.addSource(m, c)
		}
	}
	t.adoptPlannedTicks(b.Meetings)
	for _, m := range b.Meetings {
		for _, c := range m.carried {
			t.addCopy(m, c)
		}
		if m.State != meeting.Ended {
			t.addMissing(m)
		}
		for _, a := range t.own[m] {
			a.listIn(m)
		}
	}
	for _, a := range t.all {
		if !a.isRemoved && (!a.Secret || shown == withConfidential) {
			status := text.Outcomes[a.Outcome()]
			about := []string{a.Text, a.Owner, a.With, a.By, a.Item, strconv.Itoa(a.From.Year), status[0], status[1]}
			a.searchKey = name.Search(strings.Join(about, " "))
			b.Actions = append(b.Actions, a)
		}
	}
}

// adoptPlannedTicks applies the ticks in meetings that have not begun. They also hold in any
// meeting that is held before those.
func (t *actionTracer) adoptPlannedTicks(meetings []*Meeting) {
	for _, m := range meetings {
		for _, c := range m.carried {
			if m.State != meeting.Planned || c.ticked.IsZero() {
				continue
			}
			if a := t.sourceOf(m, c.past[0]); a != nil {
				a.adoptTick(c)
			}
		}
	}
}

// Outcome returns [meeting.Done] or [meeting.ToDo].
func (a *Action) Outcome() meeting.Outcome {
	if a.Done {
		return search.Done
	}
	return search.ToDo
}

// Rank returns how well the action matches a query; see [name.RankSearched].
func (a *Action) Rank(query string) int { return name.RankSearched(a.searchKey, query) }

func (t *actionTracer) newAction(m *Meeting, f meeting.CarriedFollowUp) *Action {
	a := &Action{
		CarriedFollowUp: f, From: m, Last: m, copies: map[*Meeting]*actionCopy{}, series: map[string]*Meeting{},
	}
	t.all, t.byID[f.ID] = append(t.all, a), append(t.byID[f.ID], a)
	return a
}

// link notes that c is the copy of a in m.
func (t *actionTracer) link(a *Action, m *Meeting, c *actionCopy) {
	a.copies[m], a.Secret = c, a.Secret || c.isSecret
	for _, f := range c.past {
		if !slices.ContainsFunc(a.past, func(known meeting.CarriedFollowUp) bool { return known.Text == f.Text }) {
			t.byText[f.Text] = append(t.byText[f.Text], a)
		}
		f.ID = a.ID
		if !slices.Contains(a.past, f) {
			a.past = append(a.past, f)
		}
	}
}

// addSource adds an action that m assigned. The forks of a record share theirs.
func (t *actionTracer) addSource(m *Meeting, c *actionCopy) {
	var a *Action
	for _, other := range t.byID[c.latest.ID] {
		if other.From.original == m.original {
			a = other
		}
	}
	if a == nil {
		a = t.newAction(m, c.latest)
	}
	t.link(a, m, c)
	if m.superseded && a.From != m {
		a.adoptTick(c)
		return
	}
	wasDone := a.Done
	a.CarriedFollowUp, a.From, a.Last, a.isRemoved = c.latest, m, m, c.now == nil
	if !a.ticked.IsZero() { // by another fork
		a.Done = wasDone
	}
	a.adoptTick(c)
	a.Origin, t.own[m] = m.origin, append(t.own[m], a)
	if c.now != nil && m.public.Item(c.now.Item) != nil && !m.public.Item(c.now.Item).Untitled {
		a.Item = m.public.Item(c.now.Item).Name
	}
}

// listIn notes that m lists the action, so that its series carries it on.
func (a *Action) listIn(m *Meeting) {
	if m.State != meeting.Planned {
		a.series[m.series], a.Last = m, m
	}
}

// unknownFields returns the fields of f whose values the action has never had.
func (a *Action) unknownFields(f meeting.CarriedFollowUp) (unknown fieldSet) {
	for i, field := range fieldsOf(&f) {
		unknown[i] = !slices.ContainsFunc(a.past, func(known meeting.CarriedFollowUp) bool {
			return *fieldsOf(&known)[i] == *field
		})
	}
	return unknown
}

// sourceOf returns the action that was carried to m as given, or nil if it is not in the
// book. A copy with a new ID matches any wording that its source ever had.
func (t *actionTracer) sourceOf(m *Meeting, given meeting.CarriedFollowUp) *Action {
	for _, candidates := range [][]*Action{t.byID[given.ID], t.byText[given.Text]} {
		var best *Action
		highest := 1
		for _, a := range candidates {
			if likeness := a.likeness(m, given); a.copies[m] == nil && likeness >= highest {
				best, highest = a, likeness
			}
		}
		if best != nil {
			return best
		}
	}
	return nil
}

// likeness returns how much suggests that given, which m carried, is a copy of a. It
// returns 0 if there is too little evidence.
func (a *Action) likeness(m *Meeting, given meeting.CarriedFollowUp) (score int) {
	isNamed, isOpen := a.Origin == given.Origin, !a.Done || a.ticked.After(m.created)
	wasThere := isOpen && !a.From.created.After(m.created)
	if a.ID != given.ID && !isNamed && !wasThere {
		return 0
	}
	isAlike := a.unknownFields(given) == fieldSet{}
	if a.ID != given.ID && !isNamed && !isAlike {
		return 0
	}
	for _, evidence := range []bool{true, isNamed, isAlike, a.Secret, !a.isRemoved, isOpen} { // strongest first
		score *= 2
		if evidence {
			score++
		}
	}
	return score
}

// addCopy applies what m did to its copy c of an action, and notes what m must revise.
func (t *actionTracer) addCopy(m *Meeting, c *actionCopy) {
	a, own := t.sourceOf(m, c.past[0]), c.edited
	if a == nil {
		a = t.newAction(m, c.latest)
		a.Secret, a.isRemoved = c.isWithheld, c.now == nil
	} else {
		for i, isUnknown := range a.unknownFields(c.latest) { // a meeting that is missing may have edited it
			own[i] = own[i] || isUnknown
		}
	}
	t.link(a, m, c)
	a.adopt(c, own)
	isReworded := len(m.Record.Wording(meeting.CarriedActionKey(c.latest.ID)).Lines) > 0
	switch {
	case c.isStruck && m.series == a.From.series:
		a.isRemoved = true
	case c.now != nil && (c.edited != fieldSet{} || isReworded):
		a.isRemoved = false
	}
	if c.now != nil {
		a.listIn(m)
	}
	m.reviseCopy(a, c)
}

// adopt takes the given fields from a copy of the action, and its tick if that is the latest.
func (a *Action) adopt(c *actionCopy, own fieldSet) {
	theirs := fieldsOf(&c.latest)
	for i, field := range fieldsOf(&a.CarriedFollowUp) {
		if own[i] {
			*field, a.Mentions = *theirs[i], c.latest.Mentions
		}
	}
	a.adoptTick(c)
}

// adoptTick takes the tick from a copy of the action, if that is the latest.
func (a *Action) adoptTick(c *actionCopy) {
	if !c.ticked.IsZero() && !c.ticked.Before(a.ticked) {
		a.Done, a.ticked = c.tickedOff, c.ticked
	}
}

// reviseCopy adds to the revision of m whatever makes its copy c agree with a.
func (m *Meeting) reviseCopy(a *Action, c *actionCopy) {
	want, r := a.CarriedFollowUp, &m.Revision
	want.ID = c.latest.ID
	has := c.latest
	has.Mentions = want.Mentions // old records lack them
	switch {
	case a.Secret && !c.isSecret:
		m.withholdAction(a, c)
	case m.State == meeting.Ended:
	case c.now == nil:
		if c.isDropped && !c.isStruck && !a.isRemoved {
			r.Added = append(r.Added, want)
		}
	case a.isRemoved:
		r.Removed = append(r.Removed, want.ID)
	case has != want:
		r.Changed = append(r.Changed, want)
	}
}

// addMissing adds to the revision of m the open actions of its series that it never had.
func (t *actionTracer) addMissing(m *Meeting) {
	for _, a := range t.all {
		if a.isOpen() && a.copies[m] == nil && m.continues(a.series[m.series]) {
			m.Revision.Added = append(m.Revision.Added, a.CarriedFollowUp)
		}
	}
	m.Revision.Added = withDistinctIDs(m.Revision.Added, m.Record)
}

// isOpen reports whether the action is public and has yet to be done.
func (a *Action) isOpen() bool { return !a.Done && !a.isRemoved && !a.Secret }

// withDistinctIDs changes the ID of any action that shares it with another, or with an
// action of m. Records that other programs made may each number their actions from 1.
func withDistinctIDs(actions []meeting.CarriedFollowUp, m *meeting.Meeting) []meeting.CarriedFollowUp {
	taken := map[meeting.ID]bool{}
	for _, a := range m.Actions {
		taken[a.ID] = true
	}
	for i := range actions {
		for n := len(taken); taken[actions[i].ID]; n++ {
			actions[i].ID = meeting.ID("carried-" + strconv.Itoa(n))
		}
		taken[actions[i].ID] = true
	}
	return actions
}

// Ticks returns the number of actions from earlier meetings that m marked as done or open.
func (m *Meeting) Ticks() (n int) {
	for _, c := range m.carried {
		if !c.ticked.IsZero() {
			n++
		}
	}
	return n
}
