package minutebook

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/slice"
)

// A record holds what can be learnt from one meeting without the others. It never
// changes, so libraries share it until the meeting gets another event.
type record struct {
	meeting.Summary
	// Record is the whole meeting as stored, with its confidential content. It has only a
	// few details if the events were not read. It must not be changed.
	Record *meeting.Meeting
	Err    error // why the record cannot be read, if that is known

	organisation, series string    // see organisationKey and seriesKey
	origin               string    // see meeting.Meeting.NameAsOrigin
	day, created         time.Time // put the meetings in order
	changed              time.Time // the time of the last event, apart from ticks
	startedWithAgenda    bool
	firstEvent           meeting.Hash // the same in every copy of the meeting
	approval             meeting.ID   // see approvalItem

	members           []member
	namesakes         map[string]int // the number of members with each name
	assigned, carried []*actionCopy
	inherited         []matter
	secretMatters     map[matterKey]bool
	whole             *meeting.Meeting // Record, after shareConfidentiality
	public            *meeting.Meeting
	passages          []Passage // of public
}

// A member is a member's identity in one record.
type member struct {
	id   meeting.ID
	keys []string // the words of the present name, and of each former name
}

// outlineRecord returns the record of a meeting whose events have not been read.
func outlineRecord(s meeting.Summary) *record {
	info := meeting.Info{
		Title: s.Title, Organisation: s.Organisation, Year: s.Year, Start: s.Start, Locale: s.Locale,
		Settings: s.Settings,
	}
	return &record{
		Summary: s, Record: &meeting.Meeting{Info: info},
		organisation: organisationKey(info.KnownOrganisation()), day: dayOf(s.Start.In(s.Locale.Zone())),
	}
}

// dayOf returns the date of t, in a form that compares across time zones.
func dayOf(t time.Time) time.Time {
	return time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, time.UTC)
}

// newRecord studies m, which must have an event.
func newRecord(id string, m *meeting.Meeting) *record {
	r, first := outlineRecord(meeting.Summarize(id, m)), m.Trail()[0]
	r.Record, r.public, r.origin, r.series = m, m.Public(), m.NameAsOrigin(), seriesKey(m.Info.Title)
	r.whole, r.firstEvent, r.changed = m, first.Event.Hash, m.BeforeTicks().Head().At
	created, _ := first.Body.(meeting.Created)
	r.created, r.startedWithAgenda = first.Event.At, len(created.Items) > 0
	r.namesakes = make(map[string]int, len(m.Units))
	for _, u := range m.Units {
		keys := u.Names()
		for i := range keys {
			keys[i] = strings.Join(words(keys[i]), " ")
		}
		r.members = append(r.members, member{u.ID, keys})
		r.namesakes[keys[0]]++
	}
	r.readActions()
	r.readMatters()
	r.passages, r.approval = passagesOf(r.public), approvalItem(m)
	return r
}

// An actionCopy is the history of one action within one record.
type actionCopy struct {
	past       []meeting.CarriedFollowUp // every wording, oldest first; never empty
	latest     meeting.CarriedFollowUp   // the last wording in force
	now        *meeting.Action           // nil if the record no longer has the action
	edited     fieldSet                  // the fields that the secretary changed in this meeting
	ticked     time.Time                 // when the secretary last marked it as done or open; zero if she has not
	tickedOff  bool                      // that mark was "done"
	isSecret   bool                      // it is confidential in this meeting
	isStruck   bool                      // the secretary removed it
	isDropped  bool                      // a revision removed or withheld it
	isWithheld bool
}

// actionReader collects the history of the actions in one record.
type actionReader struct {
	*record
	byID      map[meeting.ID]*actionCopy
	decisions map[meeting.ID][]string // every wording of each decision
}

func (r *record) readActions() {
	reader, m := actionReader{r, map[meeting.ID]*actionCopy{}, map[meeting.ID][]string{}}, r.Record
	for _, s := range m.Trail() {
		reader.readWordings(s.Body)
	}
	for _, s := range stepsInEffect(m) {
		reader.readWordings(s.Body) // a correction may have inserted it
		reader.readEdit(s)
	}

	for _, a := range m.Actions {
		if by := m.AssignerOf(a); by != a.By {
			a = new(*a)
			a.By = by
		}
		c := reader.add(asCarried(a))
		c.now = a
		c.edit(asCarried(a))
	}

	secrets := m.Secrets()
	for _, s := range m.Trail() {
		if task, ok := s.Body.(meeting.TaskGiven); ok { // its decision may have been reworded since
			reader.addTask(task)
		}
	}

	for id, c := range reader.byID {
		c.isSecret = secrets.IsConfidential(id)
	}
	if m.HasClosedSession() {
		reader.markRemovedSecrets(secrets)
	}
}

// stepsInEffect returns the events of m that are in force, with the revisions and ticks that no
// undo reverses, oldest first.
func stepsInEffect(m *meeting.Meeting) []meeting.Step {
	steps := slices.Clone(m.InForce())
	for _, s := range m.Trail() {
		switch s.Body.(type) {
		case meeting.CarriedRevised, meeting.ActionTicked:
			steps = append(steps, s)
		}
	}
	slices.SortStableFunc(steps, func(a, b meeting.Step) int { return cmp.Compare(a.Event.Seq, b.Event.Seq) })
	return steps
}

// markRemovedSecrets marks the actions that were removed from items which are now
// confidential. A later meeting may have closed with a copy.
func (r actionReader) markRemovedSecrets(secrets meeting.Secrets) {
	if !slices.ContainsFunc(r.assigned, func(c *actionCopy) bool { return c.now == nil && !c.isSecret }) {
		return
	}

	seqs := slice.Map(r.Record.Trail(), func(s meeting.Step) uint64 { return s.Event.Seq })
	for then := range r.Record.StatesAfter(slices.Values(seqs)) {
		for _, a := range then.Actions {
			if c := r.byID[a.ID]; c != nil && c.now == nil {
				c.isSecret = c.isSecret || secrets.HasItem(a.Item) || secrets.IsConfidential(a.Decision)
			}
		}
	}
}

// add notes a wording of an action, and returns the action's history.
func (r actionReader) add(f meeting.CarriedFollowUp) *actionCopy {
	c := r.byID[f.ID]
	if c == nil {
		c = &actionCopy{latest: f}
		r.byID[f.ID] = c
		if f.Origin == "" {
			r.assigned = append(r.assigned, c)
		} else {
			r.carried = append(r.carried, c)
		}
	}
	if !slices.Contains(c.past, f) {
		c.past = append(c.past, f)
	}
	return c
}

// addTask notes every wording that the action which carries out a decision may have had.
func (r actionReader) addTask(task meeting.TaskGiven) {
	for _, wording := range r.decisions[task.Decision] {
		action := meeting.NewAction{ID: task.ID, Text: wording, Owner: task.Owner, Due: task.Due}
		r.add(meeting.CarriedFollowUp{NewAction: action, With: task.With})
	}
}

// readWordings notes the wordings in an event, even if it was undone later.
func (r actionReader) readWordings(body meeting.Body) {
	switch b := body.(type) {
	case meeting.ActionGiven:
		r.add(meeting.CarriedFollowUp{NewAction: b.NewAction, With: b.With})
	case meeting.ActionChanged:
		r.add(meeting.CarriedFollowUp{NewAction: b.NewAction, With: b.With})
	case meeting.PledgeGiven:
		r.add(meeting.CarriedFollowUp{NewAction: b.NewAction, Pledge: true})
	case meeting.TaskGiven:
		r.addTask(b)
	case meeting.DecisionMade:
		r.decisions[b.ID] = append(r.decisions[b.ID], b.Text)
	case meeting.DecisionChanged:
		r.decisions[b.Decision] = append(r.decisions[b.Decision], b.Text)
	case meeting.RoundDeclared:
		r.readMotion(b.Round)
	case meeting.ResultStated:
		r.readMotion(b.VoteID())
	case meeting.FollowUpsCarried:
		for _, f := range b.FollowUps {
			r.add(f)
		}
	case meeting.CarriedRevised:
		for _, f := range slices.Concat(b.Added, b.Changed) {
			r.add(f)
		}
	case meeting.MinutesEdited:
		for _, e := range b.Entries {
			r.readFact(e.Key, e.Fact)
		}
	}
}

// readMotion notes the wordings of an action that carries out the motion with the given ID. A copy
// from an earlier release has only the motion's text.
func (r actionReader) readMotion(id meeting.ID) {
	if vote := r.Record.Round(id); vote != nil {
		r.decisions[id] = append(r.decisions[id], vote.Subject, r.Record.ActionTextFor(vote))
	}
}

func (r actionReader) readFact(key meeting.EntryKey, f meeting.Fact) {
	switch {
	case f.Text == "":
	case key.ActionID() != "":
		action := meeting.NewAction{ID: key.ActionID(), Text: f.Text, Owner: f.Owner, Due: f.Due}
		r.add(meeting.CarriedFollowUp{NewAction: action})
	default:
		r.decisions[key.DecisionID()] = append(r.decisions[key.DecisionID()], f.Text)
	}
}

func (r actionReader) readRevision(b meeting.CarriedRevised) {
	for _, id := range slices.Concat(b.Removed, b.Withheld) {
		if c := r.byID[id]; c != nil {
			c.isDropped, c.isWithheld = true, slices.Contains(b.Withheld, id)
		}
	}
	for _, f := range slices.Concat(b.Added, b.Changed) {
		c := r.add(f)
		c.latest, c.isDropped, c.isWithheld, c.isStruck = f, false, false, false
	}
}

// readEdit notes what an event from stepsInEffect did to the actions.
func (r actionReader) readEdit(s meeting.Step) {
	switch b := s.Body.(type) {
	case meeting.ActionChanged:
		c := r.byID[b.ID]
		changed := c.latest
		changed.NewAction, changed.With = b.NewAction, b.With
		c.edit(changed)
	case meeting.ActionDone:
		if c := r.byID[b.Action]; c != nil {
			c.ticked, c.tickedOff = s.Event.At, b.Done
		}
	case meeting.ActionTicked:
		if c := r.byID[b.Action]; c != nil {
			c.ticked, c.tickedOff = s.Event.At, b.Done
		}
	case meeting.CarriedRevised:
		r.readRevision(b)
	case meeting.ActionStruck:
		if c := r.byID[b.Action]; c != nil {
			c.isStruck = true
		}
	}
}

// edit notes that the secretary changed the action to f.
func (c *actionCopy) edit(f meeting.CarriedFollowUp) {
	before := fieldsOf(&c.latest)
	for i, field := range fieldsOf(&f) {
		c.edited[i] = c.edited[i] || *field != *before[i]
	}
	c.latest = f
}

// A fieldSet has a flag for each result of fieldsOf.
type fieldSet [5]bool

// fieldsOf returns the fields of an action that the secretary can edit.
func fieldsOf(f *meeting.CarriedFollowUp) [len(fieldSet{})]*string {
	return [...]*string{&f.Text, &f.Owner, &f.Due, &f.By, &f.With}
}

func asCarried(a *meeting.Action) meeting.CarriedFollowUp {
	return meeting.CarriedFollowUp{
		NewAction: a.NewAction, Origin: a.Origin, Done: a.Done, Pledge: a.Pledge,
		With: a.With, Mentions: a.Mentions,
	}
}
