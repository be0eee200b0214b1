package meeting

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"thuky/meeting/markup"
)

// A Fact is the decision or action that an entry of the minutes states. In an
// [EntryEdit], it adds, corrects or removes that decision or action, so that the
// minutes and every other document have one text.
//
// The editor reads a Fact from the secretary's line, once. Replay never does.
type Fact struct {
	Text     string   `json:"text,omitempty"`  // the words, without a label such as "Action:"
	Owner    string   `json:"owner,omitempty"` // empty for a decision
	Due      string   `json:"due,omitempty"`   // as in NewAction; empty for a decision
	Mentions Mentions `json:"mentions,omitzero"`
	Removed  bool     `json:"removed,omitempty"` // the entry was deleted; the other fields are empty
}

// Mentions records which details of an action its own text gives, so that a
// sentence need not repeat them.
type Mentions struct {
	Owner bool `json:"owner,omitempty"`
	Due   bool `json:"due,omitempty"`
}

// Fact returns the action or decision that the entry with the given key states.
// It returns the zero Fact for any other entry, including the result of a vote,
// a cancelled decision and an action from an earlier meeting.
func (m *Meeting) Fact(key EntryKey) Fact {
	if id := key.ActionID(); id != "" {
		if a := m.findAction(id); a != nil && a.Own() {
			return Fact{Text: a.Text, Owner: a.Owner, Due: a.Due, Mentions: a.Mentions}
		}
	}
	if id := key.DecisionID(); id != "" {
		if d := m.Decision(id); d != nil && d.Struck == "" {
			return Fact{Text: d.Text}
		}
	}
	return Fact{}
}

// IsTypedLine reports whether key identifies an action or decision that began as
// a line of the minutes, and not in a form.
func (m *Meeting) IsTypedLine(key EntryKey) bool { return m.history.facts.typedLines[key] }

// isTyped reports whether the secretary typed the whole entry with the given key.
func (m *Meeting) isTyped(key EntryKey) bool { return key.IsTypedText() || m.IsTypedLine(key) }

// factHistory holds the changes that edits of the minutes made to actions,
// decisions, headings and details. Undo never reverses them, so a rebuild of the
// meeting repeats each in its place among the events in force.
type factHistory struct {
	changes    []factChange // oldest first
	typedLines map[EntryKey]bool
}

// A factChange adds, corrects or removes one action or decision.
type factChange struct {
	Fact
	key   EntryKey
	seq   uint64 // of the edit
	at    time.Time
	frame *MinutesEdited // if set, the change is that edit's headings and details instead
	adds  bool           // the meeting had no such action or decision

	restoresPlace bool            // see MinutesEdited.RestoresPlaces
	revision      *CarriedRevised // if set, the change is that revision instead
}

// deletedFacts holds the actions and decisions whose entries were deleted from
// the minutes. An entry that returns gets back its number, status and other
// details.
type deletedFacts struct {
	decisions []*Decision
	actions   []*Action
}

// allActions returns the meeting's actions, followed by any that are deleted.
func (m *Meeting) allActions() []*Action { return slices.Concat(m.Actions, m.deleted.actions) }

// addsFact reports whether e is the line of a new action or decision.
func (m *Meeting) addsFact(e EntryEdit) bool {
	id := e.Key.factID()
	deleted := findByID(m.deleted.decisions, id) != nil
	if e.Key.ActionID() != "" {
		deleted = findByID(m.deleted.actions, id) != nil
	}
	return e.Fact.Text != "" && len(e.Lines) > 0 && m.Fact(e.Key) == Fact{} && !deleted
}

// checkFact validates the Fact of e. It accepts the correction or removal of a
// fact that has been undone, which then has no effect.
func (m *Meeting) checkFact(e EntryEdit, isPlaced bool) error {
	f, id := e.Fact, e.Key.factID()
	switch {
	case f == Fact{}:
		return nil
	case !id.valid():
		return refuse(ErrUnknown, e.Key)
	case m.Round(id) != nil:
		return refuse(ErrDeclaredFinal)
	case f.Removed:
		return refuseIf(f != Fact{Removed: true} || len(e.Lines) > 0, ErrRange, e.Key)
	case e.Key.ActionID() == "" && f != Fact{Text: f.Text}:
		return refuse(ErrRange, e.Key)
	case m.addsFact(e):
		isListed := e.Key == DecisionListEntryKey(id)
		return firstError(checkNotBlank(f.Text), m.checkNewID(id), refuseIf(!isPlaced || isListed, ErrUnknown, e.Key))
	}
	return checkNotBlank(f.Text)
}

// changesFact reports whether e adds, corrects or removes an action or decision.
func (m *Meeting) changesFact(e EntryEdit) bool {
	if e.Fact.Removed {
		return m.Fact(e.Key) != Fact{}
	}
	return e.Fact != Fact{} && e.Fact != m.Fact(e.Key)
}

// recordFactChange applies the Fact of the edit e, which belongs to the event ev,
// and adds it to the history.
func (m *Meeting) recordFactChange(e EntryEdit, ev Event, restoresPlace bool) {
	if e.Fact == (Fact{}) {
		return
	}
	facts := &m.history.facts
	c := factChange{Fact: e.Fact, key: e.Key, seq: ev.Seq, at: ev.Occurred, adds: m.addsFact(e)}
	c.restoresPlace = restoresPlace
	if facts.typedLines == nil {
		facts.typedLines = map[EntryKey]bool{}
	}
	if c.adds {
		facts.typedLines[e.Key] = true
	}
	facts.changes = append(facts.changes, c)
	c.apply(m)
}

// applyFactChanges applies the changes that precede the event numbered seq, and
// returns the others.
func (m *Meeting) applyFactChanges(changes []factChange, seq uint64) (rest []factChange) {
	for len(changes) > 0 && changes[0].seq < seq {
		changes[0].apply(m)
		changes = changes[1:]
	}
	return changes
}

func (c factChange) apply(m *Meeting) {
	if c.revision != nil {
		c.revision.revise(m)
		return
	}
	if c.frame != nil {
		c.frame.applyFrame(m, Event{Seq: c.seq, Occurred: c.at})
		return
	}

	id := c.key.factID()
	if c.Removed {
		if m.Fact(c.key) != (Fact{}) {
			m.rankActions()
			moveFact(id, &m.Decisions, &m.deleted.decisions, &m.Actions, &m.deleted.actions)
		}
		return
	}

	returning := findByID(m.deleted.actions, id)
	moveFact(id, &m.deleted.decisions, &m.Decisions, &m.deleted.actions, &m.Actions)
	if returning != nil && c.restoresPlace {
		m.restorePlaceOfLastAction()
	}
	if c.adds && m.findAction(id) == nil && m.Decision(id) == nil {
		c.add(m)
	}

	switch {
	case m.Fact(c.key) == Fact{}:
	case c.key.ActionID() != "":
		a := m.findAction(id)
		a.Text, a.Owner, a.Due, a.Mentions = c.Text, c.Owner, c.Due, c.Mentions
		a.tickedSinceEdit = false
	default:
		d := m.Decision(id)
		matter := m.decisionCategory(d)
		d.Text = c.Text
		if m.decisionCategory(d) != matter { // the page does not show a new proposal
			d.matter = matter
		}
		m.updateActionForDecision(d)
	}
}

// add adds the action or decision of c to m, under no agenda item. A decision is
// one of substance, whatever its words.
func (c factChange) add(m *Meeting) {
	if id := c.key.ActionID(); id != "" {
		m.Actions = append(m.Actions, &Action{ID: id, Text: c.Text, At: c.at})
		return
	}
	m.addDecision(Decision{ID: c.key.DecisionID(), Text: c.Text, At: c.at, matter: Business})
}

// rankActions notes the order of the actions, so that one which is deleted can return to its place.
func (m *Meeting) rankActions() {
	last := 0
	for _, a := range m.allActions() {
		last = max(last, a.rank)
	}
	for _, a := range m.Actions {
		if a.rank == 0 {
			last++
			a.rank = last
		}
	}
}

// restorePlaceOfLastAction moves the action that has just returned to where it was before its deletion.
func (m *Meeting) restorePlaceOfLastAction() {
	others, a := m.Actions[:len(m.Actions)-1], m.Actions[len(m.Actions)-1]
	if at := slices.IndexFunc(others, func(x *Action) bool { return x.rank == 0 || x.rank > a.rank }); at >= 0 {
		m.Actions = slices.Insert(others, at, a)
	}
}

// moveFact moves the action or decision with the given ID to the end of another
// list. The action that carries out a decision moves with it.
func moveFact(id ID, fromDecisions, toDecisions *[]*Decision, fromActions, toActions *[]*Action) {
	if d := findByID(*fromDecisions, id); d != nil {
		*fromDecisions, *toDecisions = removeByID(*fromDecisions, id), append(*toDecisions, d)
	}
	if a := findFunc(*fromActions, func(a *Action) bool { return a.ID == id || a.Decision == id }); a != nil {
		*fromActions, *toActions = removeByID(*fromActions, a.ID), append(*toActions, a)
	}
}

// currentWording returns stored, the wording of the entry with the given key, as
// it is after any later change to the entry's action or decision. If a form has
// corrected the text, the new text replaces the old. If the action or decision
// is gone, so is the wording.
func (m *Meeting) currentWording(key EntryKey, stored EntryWording) EntryWording {
	if stored.Fact == (Fact{}) {
		return stored
	}
	old, now := stored.Fact.Text, m.Fact(key)
	if now == (Fact{}) {
		return EntryWording{}
	}
	stored.Lines = m.linesWithCurrentBox(key, stored)
	stored.Fact = now
	if now.Text == old {
		return stored
	}
	text, corrected := strings.Join(stored.Lines, "\n"), now.Text
	if before, after, found := strings.CutLast(text, old); found {
		corrected = before + now.Text + after
	}
	stored.Lines = strings.Split(corrected, "\n")
	return stored
}

// linesWithCurrentBox returns the lines of stored, the wording of the entry with the given
// key, with any tick box showing a later change of the action's status.
// A box that is part of the action's own text stays as it is.
func (m *Meeting) linesWithCurrentBox(key EntryKey, stored EntryWording) []string {
	if len(stored.Lines) == 0 || key.ActionID() == "" {
		return stored.Lines
	}
	_, _, isInText := markup.CutBox(stored.Fact.Text)
	if a := m.findAction(key.ActionID()); a != nil && a.tickedSinceEdit && !isInText {
		return append([]string{markup.SetBox(stored.Lines[0], a.Done)}, stored.Lines[1:]...)
	}
	return stored.Lines
}

// arrangeTypedLines puts each action and decision that was typed as a line under
// the agenda item that has the line, and puts such decisions in page order.
func (m *Meeting) arrangeTypedLines() {
	if len(m.history.facts.typedLines) == 0 {
		return
	}
	place := func(key EntryKey, item *ID) {
		if m.IsTypedLine(key) {
			*item = m.SectionOf(key).AgendaItemID()
		}
	}
	for _, a := range m.allActions() {
		place(ActionKey(a.ID), &a.Item)
	}
	for _, d := range m.allDecisions() {
		place(DecisionKey(d.ID), &d.Item)
	}
	m.sortTypedDecisions()
}

// sortTypedDecisions puts the decisions that were typed as lines in page order,
// among the others.
func (m *Meeting) sortTypedDecisions() {
	var typed, others []*Decision
	places := make(map[ID]pagePlace, len(m.Decisions))
	for _, d := range m.Decisions {
		if m.IsTypedLine(DecisionKey(d.ID)) {
			typed = append(typed, d)
		} else {
			others = append(others, d)
		}
		places[d.ID] = m.placeOnPage(d)
	}
	slices.SortFunc(typed, func(a, b *Decision) int { return places[a.ID].compare(places[b.ID]) })
	m.Decisions = m.Decisions[:0]
	for _, d := range others { // these keep the order in which they were recorded
		for len(typed) > 0 && places[typed[0].ID].compare(places[d.ID]) < 0 {
			m.Decisions, typed = append(m.Decisions, typed[0]), typed[1:]
		}
		m.Decisions = append(m.Decisions, d)
	}
	m.Decisions = append(m.Decisions, typed...)
}

// A pagePlace is the position of an entry in the minutes.
type pagePlace struct{ section, entry int }

func (p pagePlace) compare(q pagePlace) int {
	return cmp.Or(cmp.Compare(p.section, q.section), cmp.Compare(p.entry, q.entry))
}

// placeOnPage returns the position of the entry that reports d. An entry that was
// never placed comes last in its section.
func (m *Meeting) placeOnPage(d *Decision) pagePlace {
	key := DecisionKey(d.ID)
	if d.Round != "" {
		key = VoteKey(d.Round)
	}
	section := cmp.Or(m.SectionOf(key), ItemSection(d.Item))
	keys := m.EntryOrderInSection(section)
	p := pagePlace{m.positionOfItem(section.AgendaItemID()), slices.Index(keys, key)}
	if p.section < 0 && section != HeadSection {
		p.section = len(m.Items)
	}
	if p.entry < 0 {
		p.entry = len(keys)
	}
	return p
}

// PrintedNumber returns the number of d on screens and in documents, or 0 if it
// has none. Unlike d.Number, it follows the order of the lines in the minutes,
// and leaves no gap for a line that was deleted.
func (m *Meeting) PrintedNumber(d *Decision) int {
	if m.IsRedacted() { // the confidential minutes have the same numbers
		m = m.history.withheld.m
	}
	if d.Number == 0 || len(m.history.facts.changes) == 0 {
		return d.Number
	}
	return countFunc(m.Decisions[:indexByID(m.Decisions, d.ID)+1], func(x *Decision) bool { return x.Number > 0 })
}
