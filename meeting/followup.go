package meeting

import "time"

// NewDirective is something the meeting was told to do (ý kiến chỉ đạo): a follow-up until it is done.
type NewDirective struct {
	ID    ID     `json:"id"`
	By    string `json:"by"` // who directed it
	Text  string `json:"text"`
	Owner string `json:"owner"` // who must do it
	Due   string `json:"due"`   // 2006-01-02, or in words ("Quý I năm 2021"), or empty
}

// Directive is what must be followed up, and whether it is done: a directive, a commitment of the pledge, or what an
// earlier meeting left of either.
type Directive struct {
	NewDirective
	Item   ID // while which it was given; empty where it was not given as a directive of this meeting
	At     time.Time
	Done   bool
	Origin string // the earlier meeting it is from; empty for this one's
	Pledge bool   // a commitment of the pledge

	Decision ID     // that it carries out: see TaskGiven
	With     string // who helps the owner
}

// DirectiveGiven records a directive. The first version names nobody who helps its owner.
type DirectiveGiven struct {
	NewDirective
	With string `json:"with,omitempty"`
}

// DirectiveChanged words it anew, or gives it an owner, who helps, or a date. The first version names nobody who helps.
type DirectiveChanged struct {
	NewDirective
	With string `json:"with,omitempty"`
}

// DirectiveDone says whether it is done.
type DirectiveDone struct {
	Directive ID   `json:"directive"`
	Done      bool `json:"done"`
}

// DirectiveStruck takes a directive back that was recorded wrongly.
type DirectiveStruck struct {
	Directive ID `json:"directive"`
}

var _, _, _, _ = register[DirectiveGiven]("directive-given/2"), register[DirectiveChanged]("directive-changed/2"), register[DirectiveDone](), register[DirectiveStruck]()

func (m *Meeting) directive(id ID) *Directive { return find(m.Directives, id) }

func (n NewDirective) check() error { return notBlank(n.Text) }

// Kind is the body's name in the record.
func (b DirectiveGiven) Kind() string { return versioned("directive-given", b.With != "") }

func (b DirectiveGiven) check(m *Meeting, at time.Time) error {
	return first(m.begun(at), m.fresh(b.ID), b.NewDirective.check())
}

func (b DirectiveGiven) apply(m *Meeting, e Event) {
	m.Directives = append(m.Directives,
		&Directive{NewDirective: b.NewDirective, With: b.With, Item: m.business(), At: e.Occurred})
}

// Kind is the body's name in the record.
func (b DirectiveChanged) Kind() string { return versioned("directive-changed", b.With != "") }

func (b DirectiveChanged) check(m *Meeting, _ time.Time) error {
	d, err := require(m.Directives, b.ID)
	if err != nil {
		return err
	}
	return first(
		refuseIf(d.Decision != "", ErrOfDecision),
		b.NewDirective.check(),
		refuseIf(d.NewDirective == b.NewDirective && d.With == b.With, ErrNoChange),
	)
}

func (b DirectiveChanged) apply(m *Meeting, _ Event) {
	d := m.directive(b.ID)
	d.NewDirective, d.With = b.NewDirective, b.With
}

// Kind is the body's name in the record.
func (DirectiveDone) Kind() string { return "directive-done/1" }

func (b DirectiveDone) check(m *Meeting, _ time.Time) error {
	d, err := require(m.Directives, b.Directive)
	if err != nil {
		return err
	}
	return refuseIf(d.Done == b.Done, ErrNoChange)
}

func (b DirectiveDone) apply(m *Meeting, _ Event) { m.directive(b.Directive).Done = b.Done }

// Kind is the body's name in the record.
func (DirectiveStruck) Kind() string { return "directive-struck/1" }

func (b DirectiveStruck) check(m *Meeting, _ time.Time) error {
	return whyNot(require(m.Directives, b.Directive))
}

func (b DirectiveStruck) apply(m *Meeting, _ Event) { m.Directives = remove(m.Directives, b.Directive) }

// TaskGiven says who carries a decision out, with whom and by when (giao việc): something to follow up from then on. Given again
// it replaces what was said.
type TaskGiven struct {
	ID       ID     `json:"id"`
	Decision ID     `json:"decision"`
	Owner    string `json:"owner"`
	With     string `json:"with"`
	Due      string `json:"due"` // as a directive's
}

var _ = register[TaskGiven]()

// Task is what was given to somebody to carry a decision out, or nil.
func (m *Meeting) Task(decision ID) *Directive {
	return which(m.Directives, func(d *Directive) bool { return decision != "" && d.Decision == decision })
}

// duty is what a decision says is to be done: its words, or the motion that was carried. An award is no duty of the meeting's.
func (m *Meeting) duty(d *Decision) string {
	if r := m.Round(d.Round); r != nil && r.Title == "" && len(r.Verdict.Elected) > 0 {
		return r.Subject
	}
	return d.Text
}

// Kind is the body's name in the record.
func (TaskGiven) Kind() string { return "task-given/1" }

func (b TaskGiven) check(m *Meeting, _ time.Time) error {
	d, err := require(m.Decisions, b.Decision)
	if err != nil {
		return err
	}
	if err := first(refuseIf(d.Struck != "", ErrStruck, d.Number), refuseIf(m.duty(d) == "", ErrNoDuty), notBlank(b.Owner)); err != nil {
		return err
	}
	given := m.Task(b.Decision)
	if given == nil || given.ID != b.ID {
		return first(m.fresh(b.ID), refuseIf(given != nil, ErrTaken, b.ID))
	}
	return refuseIf(given.Owner == b.Owner && given.With == b.With && given.Due == b.Due, ErrNoChange)
}

func (b TaskGiven) apply(m *Meeting, _ Event) {
	t := m.Task(b.Decision)
	if t == nil {
		t = &Directive{Decision: b.Decision}
		m.Directives = append(m.Directives, t)
	}
	t.NewDirective = NewDirective{ID: b.ID, Text: m.duty(m.Decision(b.Decision)), Owner: b.Owner, Due: b.Due}
	t.With = b.With
}

// reword has the task say what its decision says now, and none where that no longer holds.
func (m *Meeting) reword(d *Decision) {
	t := m.Task(d.ID)
	switch {
	case t == nil:
	case d.Struck != "":
		m.Directives = remove(m.Directives, t.ID)
	default:
		t.Text = m.duty(d)
	}
}

// CarriedFollowUp is what an earlier meeting was told to do, or pledged, and how far it is.
type CarriedFollowUp struct {
	NewDirective
	Origin string `json:"origin"` // the meeting it is from: "Hội nghị tổng kết công tác thi đua năm 2020"
	Done   bool   `json:"done"`
	Pledge bool   `json:"pledge,omitempty"` // a commitment of the pledge, not a directive
}

// FollowUpsCarried takes over what earlier meetings left to do. All of them are one action.
type FollowUpsCarried struct {
	FollowUps []CarriedFollowUp `json:"follow_ups"`
}

// PledgeGiven records a commitment of the pledge that somebody must keep by some day.
type PledgeGiven struct {
	NewDirective
}

var _, _ = register[FollowUpsCarried](), register[PledgeGiven]()

// Own reports whether it was given at this meeting as a directive: neither carried over, nor a commitment, nor the task of a
// decision.
func (d *Directive) Own() bool { return d.Origin == "" && !d.Pledge && d.Decision == "" }

// Carried is what earlier meetings left to do, in the order in which it was carried over.
func (m *Meeting) Carried() []*Directive {
	return where(m.Directives, func(d *Directive) bool { return d.Origin != "" })
}

// FollowUps are all there is to follow up, directives, commitments and what earlier meetings left: what is open first,
// each part in the order recorded.
func (m *Meeting) FollowUps() []*Directive {
	open := where(m.Directives, func(d *Directive) bool { return !d.Done })
	return append(open, where(m.Directives, func(d *Directive) bool { return d.Done })...)
}

func (f CarriedFollowUp) check() error { return first(f.NewDirective.check(), notBlank(f.Origin)) }

// Kind is the body's name in the record.
func (FollowUpsCarried) Kind() string { return "follow-ups-carried/1" }

func (b FollowUpsCarried) check(m *Meeting, _ time.Time) error {
	if len(b.FollowUps) == 0 {
		return refuse(ErrEmpty)
	}
	var added []ID
	for _, f := range b.FollowUps {
		if err := f.check(); err != nil {
			return err
		}
		added = append(added, f.ID)
	}
	return m.allFresh(added)
}

// apply gives them no item: they were not given while one of this meeting's ran.
func (b FollowUpsCarried) apply(m *Meeting, _ Event) {
	for _, f := range b.FollowUps {
		m.Directives = append(m.Directives,
			&Directive{NewDirective: f.NewDirective, Origin: f.Origin, Pledge: f.Pledge, Done: f.Done})
	}
}

// Kind is the body's name in the record.
func (PledgeGiven) Kind() string { return "pledge-given/1" }

func (b PledgeGiven) check(m *Meeting, _ time.Time) error {
	return first(m.fresh(b.ID), b.NewDirective.check())
}

func (b PledgeGiven) apply(m *Meeting, _ Event) {
	m.Directives = append(m.Directives, &Directive{NewDirective: b.NewDirective, Pledge: true})
}

// PledgeSigned records that units signed the pledge (giao ước thi đua).
type PledgeSigned struct {
	Units []ID   `json:"units"`
	By    string `json:"by"` // who signed; empty: whoever sits for the unit
}

// PledgeStruck takes a signature back that was recorded wrongly.
type PledgeStruck struct {
	Unit   ID     `json:"unit"`
	Reason string `json:"reason"`
}

var _, _ = register[PledgeSigned](), register[PledgeStruck]()

// Signed counts the units that have signed the pledge.
func (m *Meeting) Signed() int { return howMany(m.Units, func(u *Unit) bool { return u.Signed }) }

// Signatories are the units whose pledge it is: who has resigned is not asked for it.
func (m *Meeting) Signatories() []*Unit {
	return where(m.Units, func(u *Unit) bool { return u.Signed || u.Resigned == nil })
}

// Kind is the body's name in the record.
func (PledgeSigned) Kind() string { return "pledge-signed/1" }

func (b PledgeSigned) check(m *Meeting, at time.Time) error {
	if len(b.Units) == 0 {
		return refuse(ErrEmpty)
	}
	seen := map[ID]bool{}
	for _, id := range b.Units {
		u, err := m.findUnit(id)
		if err != nil {
			return err
		}
		if u.Signed || seen[id] {
			return refuse(ErrStatusTwice, u.Name)
		}
		seen[id] = true
	}
	return m.running(at)
}

func (b PledgeSigned) apply(m *Meeting, _ Event) {
	for _, id := range b.Units {
		u := m.Unit(id)
		u.Signed, u.SignedBy = true, b.By
		if b.By == "" {
			u.SignedBy = u.Attendee().Called()
		}
	}
}

// Kind is the body's name in the record.
func (PledgeStruck) Kind() string { return "pledge-struck/1" }

func (b PledgeStruck) check(m *Meeting, _ time.Time) error {
	u, err := m.findUnit(b.Unit)
	if err != nil {
		return err
	}
	return refuseIf(!u.Signed, ErrNoChange)
}

func (b PledgeStruck) apply(m *Meeting, _ Event) {
	u := m.Unit(b.Unit)
	u.Signed, u.SignedBy = false, ""
}
