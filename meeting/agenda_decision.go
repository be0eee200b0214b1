package meeting

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// Decision is a decision of the meeting: either the declared result of a vote
// or free text. The announcement of the organisation's leaders for next year is
// also listed as a Decision, although another organisation appoints them.
type Decision struct {
	ID      ID
	Number  int    // from 1, never reused; 0 for an announcement or an approval of minutes
	Round   ID     // the vote that was declared; the decision has the same ID
	Whole   bool   // also covers the election's later rounds and the settlement of ties
	Settles bool   // records how the vote's open seats were settled (old records only)
	Heads   bool   // the announcement of next year's heads
	Text    string // the wording, if the decision is not a result
	Item    ID     // the item under which it was made
	At      time.Time
	Struck  string // why it was cancelled; empty while it is in force

	Settlement *Settlement // set if Settles is true; kept even if the vote is voided

	matter Matter // as chosen in Classified; see Meeting.Matter

	cancelledAction *Directive // the action that was removed when the decision was cancelled; may be nil
}

// Heads holds the organisation's head and deputies for next year, as announced
// at the meeting, and details of the official decision that appoints them.
// Unknown fields are empty, and are printed as gaps to fill in by hand.
type Heads struct {
	ID       ID       `json:"id"`
	Year     int      `json:"year"`
	Head     Person   `json:"head"`
	Deputies []Person `json:"deputies"`
	Number   string   `json:"number"` // the reference number of the appointment (số, ký hiệu)
	Date     string   `json:"date"`   // the date as written on the appointment
	Signer   string   `json:"signer"`

	Agreed bool `json:"agreed,omitempty"` // the meeting agreed on them itself, so there is no appointment
}

// Decision returns the decision with the given ID, or nil if there is none.
func (m *Meeting) Decision(id ID) *Decision { return findByID(m.Decisions, id) }

// addDecision assigns the next number to d and appends it to the meeting's
// decisions. A vote whose recorded category is the approval of minutes gets no
// number. A vote that was recorded without a category is always numbered,
// because signed documents already cite that number.
func (m *Meeting) addDecision(d Decision) {
	r := m.Round(d.Round)
	if r == nil || !r.About.approvesMinutes() {
		d.Number = m.nextDecisionNumber()
	}
	m.Decisions = append(m.Decisions, &d)
}

// nextDecisionNumber returns the number after the highest that a decision has.
func (m *Meeting) nextDecisionNumber() int {
	number := 1
	for _, d := range m.allDecisions() {
		number = max(number, d.Number+1)
	}
	return number
}

// decisionIDFor returns the ID of the decision that will hold the result of the
// vote r. All rounds of an election share one decision, so this is the decision
// of an earlier round, unless it was cancelled. If there is none, it is r.ID.
func (m *Meeting) decisionIDFor(r *Round) ID {
	for _, d := range m.Decisions {
		if d.Whole && d.Struck == "" && !r.IsMotion() && m.Round(d.Round).Title == r.Title {
			return d.ID
		}
	}
	return r.ID
}

// DecisionMade records a decision as free text, without a vote.
type DecisionMade struct {
	ID   ID     `json:"id"`
	Text string `json:"text"`
}

// DecisionChanged changes the wording of a free-text decision.
type DecisionChanged struct {
	Decision ID     `json:"decision"`
	Text     string `json:"text"`
}

// DecisionStruck cancels a decision that is not the result of a vote. Its
// number is not reused.
type DecisionStruck struct {
	Decision ID     `json:"decision"`
	Reason   string `json:"reason"`
}

// HeadsAnnounced announces the organisation's head and deputies for next year.
// Another organisation appoints them, so the announcement is not numbered among
// the meeting's own decisions. A later announcement cancels the earlier one.
type HeadsAnnounced struct {
	Heads
}

// Superseded marks an announcement of next year's leaders that a later
// announcement replaced. It is stored in Decision.Struck, as the reason for the
// cancellation.
const Superseded = "→"

var (
	_ = registerEvent[DecisionMade]()
	_ = registerEvent[DecisionChanged]()
	_ = registerEvent[DecisionStruck]()
	_ = registerEvent[HeadsAnnounced]("heads-announced/3")
)

// Kind returns the name and version of the event in the record.
func (DecisionMade) Kind() string { return "decision-made/1" }

func (b DecisionMade) check(m *Meeting, at time.Time) error {
	return firstError(m.checkBegun(at), m.checkNewID(b.ID), checkNotBlank(b.Text))
}

func (b DecisionMade) apply(m *Meeting, e Event) {
	m.addDecision(Decision{ID: b.ID, Text: b.Text, Item: m.currentItemID(), At: e.Occurred})
}

// Kind returns the name and version of the event in the record.
func (DecisionChanged) Kind() string { return "decision-changed/1" }

func (b DecisionChanged) check(m *Meeting, _ time.Time) error {
	d, err := requireByID(m.Decisions, b.Decision)
	if err != nil {
		return err
	}
	return firstError(
		refuseIf(d.Text == "", ErrDeclaredFinal),
		refuseIf(d.Struck != "", ErrStruck, d.Number),
		checkNotBlank(b.Text),
		refuseIf(d.Text == b.Text, ErrNoChange),
	)
}

func (b DecisionChanged) apply(m *Meeting, _ Event) {
	d := m.Decision(b.Decision)
	d.Text = b.Text
	m.updateActionForDecision(d)
}

// Kind returns the name and version of the event in the record.
func (DecisionStruck) Kind() string { return "decision-struck/1" }

func (b DecisionStruck) check(m *Meeting, _ time.Time) error {
	d, err := requireByID(m.Decisions, b.Decision)
	if err != nil {
		return err
	}
	return firstError(
		refuseIf(d.Round != "", ErrDeclaredFinal),
		refuseIf(d.Struck != "", ErrStruck, d.Number),
		checkReason(b.Reason),
	)
}

func (b DecisionStruck) apply(m *Meeting, _ Event) {
	d := m.Decision(b.Decision)
	d.Struck = b.Reason
	m.updateActionForDecision(d)
	if d.Heads {
		m.Heads = nil
	}
}

// Kind returns the name and version of the event in the record. Version 3 adds Agreed.
func (b HeadsAnnounced) Kind() string {
	if b.Agreed {
		return "heads-announced/3"
	}
	return "heads-announced/2"
}

func (b HeadsAnnounced) check(m *Meeting, at time.Time) error {
	return firstError(m.checkBegun(at), m.checkNewID(b.ID), b.Heads.check())
}

func (h Heads) check() error {
	return firstError(refuseIf(h.Head.IsZero(), ErrEmpty), refuseIf(h.Year < 1900 || h.Year > 9999, ErrRange, h.Year))
}

func (b HeadsAnnounced) apply(m *Meeting, e Event) {
	if d := m.headsAnnouncement(); m.Finishing() && d != nil {
		// The head is unchanged; only the deputies or the appointment's details are new.
		d.ID, m.Heads = b.ID, &b.Heads
		return
	}
	m.setNextHeads(b.Heads, Superseded)
	m.Decisions = append(m.Decisions,
		&Decision{ID: b.ID, Heads: true, Item: m.itemIDForBusiness(Placement{Part: NewHeads}), At: e.Occurred})
}

// headsAnnouncement returns the current announcement of the organisation's
// leaders for next year, or nil if there is none.
func (m *Meeting) headsAnnouncement() *Decision {
	return findFunc(m.Decisions, func(d *Decision) bool { return d.Heads && d.Struck == "" })
}

// setNextHeads stores the organisation's leaders for next year. It cancels any
// earlier announcement of them, with the given reason.
func (m *Meeting) setNextHeads(heads Heads, reason string) {
	if d := m.headsAnnouncement(); d != nil {
		d.Struck = reason
	}
	m.Heads = &heads
}

// ClusterHeads holds the organisation's head and deputies for this year (Trưởng
// Cụm, Phó Trưởng Cụm). They need not be the people who chair the meeting. For
// next year's head and deputies, see [Heads].
type ClusterHeads struct {
	Head     Person   `json:"head"` // zero if only the deputies are known
	Deputies []Person `json:"deputies"`
}

// ClusterHeadsNamed records the organisation's head and deputies for this year.
// An event that names nobody clears them.
type ClusterHeadsNamed struct {
	ClusterHeads
}

var _ = registerEvent[ClusterHeadsNamed]()

// Kind returns the name and version of the event in the record.
func (ClusterHeadsNamed) Kind() string { return "cluster-heads-named/1" }

func (b ClusterHeadsNamed) check(m *Meeting, _ time.Time) error {
	nameless := b.Head.IsZero() && b.Head != Person{}
	var now ClusterHeads
	if m.ClusterHeads != nil {
		now = *m.ClusterHeads
	}
	return firstError(
		refuseIf(nameless || slices.ContainsFunc(b.Deputies, Person.IsZero), ErrEmpty),
		refuseIf(b.Head == now.Head && slices.Equal(b.Deputies, now.Deputies), ErrNoChange),
	)
}

func (b ClusterHeadsNamed) apply(m *Meeting, _ Event) {
	m.ClusterHeads = nil
	if heads := b.ClusterHeads; !heads.Head.IsZero() || len(heads.Deputies) > 0 {
		m.ClusterHeads = &heads
	}
}

// Headship records that a person is the organisation's head or deputy for a
// year. Post is the organisation's own term for the position.
type Headship struct {
	Person Person
	Post   string // "Trưởng Cụm", "Phó Trưởng Cụm"
	Year   int
}

// Headships returns the organisation's known head and deputies for this year,
// followed by those for next year.
func (m *Meeting) Headships() []Headship {
	var out []Headship
	add := func(year int, head Person, deputies []Person) {
		if !head.IsZero() {
			out = append(out, Headship{head, m.Info.Head, year})
		}
		for _, p := range deputies {
			if !p.IsZero() {
				out = append(out, Headship{p, m.Info.Deputy, year})
			}
		}
	}
	if now := m.ClusterHeads; now != nil {
		add(m.Info.Year, now.Head, now.Deputies)
	}
	if next := m.NextHeads(); next != nil {
		add(next.Year, next.Head, next.Deputies)
	}
	return out
}

// electsDeputy reports whether the election t is for the deputy of the
// organisation's head. It has to check the election's name, because the value
// DeputyOffice also covers posts such as treasurer or committee member.
func (m *Meeting) electsDeputy(t *Title) bool {
	if m.Info.conventions().deputyByDefault {
		return !hasTitlePrefix(t.Name, otherOfficePrefixes)
	}
	return name.Equal(t.Name, m.Info.Deputy)
}

// NextHeads returns the organisation's head and deputies for next year. It uses
// the announcement of their appointment or, failing that, the election results.
// It returns nil if there is neither.
func (m *Meeting) NextHeads() *Heads {
	if m.Heads != nil {
		return m.Heads
	}
	h := &Heads{Year: m.Info.Year + 1}
	for _, t := range m.Titles {
		for _, w := range m.Winners(t) {
			switch {
			case t.Office == HeadOffice && h.Head.IsZero():
				h.Head = Person{Name: w.Name}
			case t.Office == DeputyOffice && m.electsDeputy(t):
				h.Deputies = append(h.Deputies, Person{Name: w.Name})
			}
		}
	}
	if h.Head.IsZero() && len(h.Deputies) == 0 {
		return nil
	}
	return h
}

// Ceremony holds what the secretary has prepared for the ceremonial items of the
// agenda. None of it has happened yet, so no document or slide uses it. It becomes
// a fact only through [HeadsAnnounced] and [DirectiveGiven].
type Ceremony struct {
	Heads      *Heads   `json:"heads,omitempty"`      // the appointment of next year's heads; its ID is unused
	Directions []string `json:"directions,omitempty"` // the directions that a leader is expected to give
}

// CeremonyPrepared replaces what is prepared for the ceremony.
type CeremonyPrepared struct {
	Ceremony
}

var _ = registerEvent[CeremonyPrepared]("ceremony-prepared/2")

// Kind returns the name and version of the event in the record. Version 2 adds Heads.Agreed.
func (b CeremonyPrepared) Kind() string {
	return versionedKind("ceremony-prepared", b.Heads != nil && b.Heads.Agreed)
}

func (b CeremonyPrepared) check(m *Meeting, _ time.Time) error {
	if b.Heads != nil {
		if err := b.Heads.check(); err != nil {
			return err
		}
	}
	return firstError(checkNotBlank(b.Directions...), refuseIf(b.equal(m.Ceremony), ErrNoChange))
}

func (b CeremonyPrepared) apply(m *Meeting, _ Event) { m.Ceremony = b.Ceremony }

func (c Ceremony) equal(other Ceremony) bool {
	return reflect.DeepEqual(c.Heads, other.Heads) && slices.Equal(c.Directions, other.Directions)
}

// A consent motion decides the ticked sub-items of its item, which are those with [Slot.WithParent].
// The ticks count until its vote ends. The vote then covers those sub-items for good.

// ConsentPlanned records which of an item's planned or submitted motions is its consent motion. A
// planned motion remains so if it is reworded.
type ConsentPlanned struct {
	Item   ID     `json:"item"`
	Motion string `json:"motion"` // its present words
}

var _ = registerEvent[ConsentPlanned]()

// Kind returns the name and version of the event in the record.
func (ConsentPlanned) Kind() string { return "consent-planned/1" }

// check accepts any words, because the motion may be submitted later in the same action.
func (b ConsentPlanned) check(m *Meeting, _ time.Time) error {
	return firstError(errorOf(requireByID(m.Items, b.Item)), checkNotBlank(b.Motion))
}

func (b ConsentPlanned) apply(m *Meeting, _ Event) {
	m.link(b.Item, Placement{Part: Moving, Offer: b.Motion, Item: b.Item})
}

// ConsentMotion returns the motion of parent that decides its ticked sub-items, or the zero value if
// it decides none. If no [ConsentPlanned] names one, it is the one in the item's own words, or else the first.
func (m *Meeting) ConsentMotion(parent *Item) Placement {
	if parent == nil || !slices.ContainsFunc(m.Items, func(it *Item) bool { return m.tickedUnder(it) == parent }) {
		return Placement{}
	}

	rows := m.storedMotions(parent)
	for _, s := range parent.Submissions {
		rows = append(rows, Placement{Part: Moving, Offer: s.Question, Item: parent.ID})
	}
	withWords := func(words string) Placement {
		return findFunc(rows, func(b Placement) bool { return words != "" && b.Offer == words })
	}
	return cmp.Or(withWords(m.linkedRows[parent.ID].Offer), withWords(parent.AsMotion()), rows[0])
}

// ConsentItemOf returns the item whose [Meeting.ConsentMotion] the vote r puts, or nil if there is none.
func (m *Meeting) ConsentItemOf(r *Round) *Item {
	if !r.IsMotion() || r.Amends != "" {
		return nil
	}

	for _, it := range m.Items {
		if parent := m.tickedUnder(it); parent != nil && m.putsMotion(r, parent, m.ConsentMotion(parent).Offer) {
			return parent
		}
	}
	return nil
}

// SharesParentsVote reports whether the secretary has left a sub-item to the motion of an item
// above it. That lapses if the motion is removed, or if the sub-item gets business of its own.
func (m *Meeting) SharesParentsVote(it *Item) bool { return m.decidingParent(it) != nil }

// decidingParent returns the item whose motion decides the sub-item it, or nil if there is none.
func (m *Meeting) decidingParent(it *Item) *Item {
	if !it.Slot.WithParent || len(it.Submissions)+len(m.BusinessUnder(it)) > 0 {
		return nil
	}
	return m.tickedUnder(it)
}

// tickedUnder returns the nearest item above it that has a motion. It returns nil if there is
// none, or if it is not ticked.
func (m *Meeting) tickedUnder(it *Item) *Item {
	if !it.Slot.WithParent {
		return nil
	}

	parent := m.Parent(it)
	for parent != nil && len(parent.Submissions)+len(m.storedMotions(parent)) == 0 {
		parent = m.Parent(parent)
	}
	return parent
}

// ConsentCandidates returns the sub-items that a consent motion of parent can still decide. Those
// have not begun, and have no business but guessed motions. There are none once that motion is carried.
func (m *Meeting) ConsentCandidates(parent *Item) []*Item {
	subItems := m.ItemWithSubItems(parent)[1:]
	if slices.ContainsFunc(subItems, func(it *Item) bool { return m.tickedUnder(it) == parent && m.wasApproved(it) }) {
		return nil
	}

	return filter(subItems, func(it *Item) bool {
		hasOwnMotion := len(it.Submissions)+len(m.ChosenMotions(it)) > 0
		hasOtherBusiness := slices.ContainsFunc(m.BusinessUnder(it), func(b Placement) bool { return !b.isMotion() })
		isFree := cmp.Or(m.decidingParent(it), parent) == parent
		return it.State() == ItemPending && isFree && !hasOwnMotion && !hasOtherBusiness
	})
}

// EventsToTickSubItems returns the event payloads that tick or untick the listed sub-items, or nil if
// nothing would change. A ticked sub-item loses its guessed motions, and an unticked one regains them.
// Pass the payloads to [AsOneAction].
func (m *Meeting) EventsToTickSubItems(isTicked map[ID]bool) (bodies []Body) {
	var set ProgrammeSet
	plan := m.planToEdit()
	for _, it := range m.Items {
		tick, isListed := isTicked[it.ID]
		if !isListed || tick == m.SharesParentsVote(it) {
			continue
		}

		var own []Placement
		if !tick {
			own = m.proposeMotions(it, nil)
		}
		plan = WithRowsReplaced(plan, m.motionsUnder(it), own)

		if slot := it.Slot; slot.WithParent != tick {
			slot.WithParent = tick
			set.Items = append(set.Items, ItemSlot{it.ID, slot})
		}
	}

	if !slices.Equal(plan, m.planToEdit()) {
		bodies = append(bodies, eventToSetPlan(plan))
	}
	if set.Items != nil {
		bodies = append(bodies, set)
	}
	return bodies
}

// noteCoveredItems stores in the vote r, which has ended, the sub-items that are ticked for it. It does
// nothing if r covers any already, so that later business under them cannot change what it decided.
func (m *Meeting) noteCoveredItems(r *Round) {
	if r.covered != nil || (r.State != Declared && r.State != PutOff) {
		return
	}

	parent := m.ConsentItemOf(r)
	if parent == nil {
		return
	}
	for _, it := range m.Items {
		if m.decidingParent(it) == parent && it.State() == ItemPending && !m.wasApproved(it) {
			r.covered = append(r.covered, it.ID)
		}
	}
}

// voteCovering returns the last consent vote on the sub-item it, if that carried or postponed it.
// Otherwise it returns nil.
func (m *Meeting) voteCovering(it *Item) *Round {
	for _, r := range slices.Backward(m.Rounds) {
		if r.State == Void || !m.covers(r, it) {
			continue
		}
		if r.State == PutOff || (r.Carried() && r.Reversed != Reconsidered) {
			return r
		}
		break
	}
	return nil
}

// covers reports whether the consent vote r covers it. In a public view, a confidential item stands
// for its hidden sub-items.
func (m *Meeting) covers(r *Round, it *Item) bool {
	return slices.ContainsFunc(r.covered, func(id ID) bool {
		return id == it.ID || (m.IsRedacted() && m.history.withheld.items[id] == it.ID)
	})
}

// wasApproved reports whether a consent vote has carried the sub-item it.
func (m *Meeting) wasApproved(it *Item) bool {
	r := m.voteCovering(it)
	return r != nil && r.Carried()
}

// WasTakenWithParent reports whether a sub-item need not begin, because the motion that it shares
// with an item above it has been carried.
func (m *Meeting) WasTakenWithParent(it *Item) bool {
	return it.State() == ItemPending && m.wasApproved(it)
}

// awaitsConsent reports whether it is, or is above, a ticked sub-item that the meeting has not dealt with.
func (m *Meeting) awaitsConsent(it *Item) bool {
	return slices.ContainsFunc(m.ItemWithSubItems(it), func(sub *Item) bool {
		return m.SharesParentsVote(sub) && sub.State() == ItemPending && !m.wasApproved(sub)
	})
}

// motionsIfPulledOut returns the motion of a ticked sub-item that has begun, although no consent
// vote approved it. It returns nil for any other item. The last minutes have a step of their own.
func (m *Meeting) motionsIfPulledOut(it *Item) []Placement {
	if len(it.Spans) == 0 || m.tickedUnder(it) == nil || m.wasApproved(it) {
		return nil
	}

	hasOwnBusiness := len(it.Submissions)+len(rowsUnder(m.storedPlan, it)) > 0
	if hasOwnBusiness || (it.Part == LastTime && it.ImpliedMotion() == "") {
		return nil
	}
	return motionRows(it, []string{it.AsMotion()})
}

// CoveredItemsClause returns the words that name the sub-items which the consent vote r carried or
// postponed, as in "items covered: Hall lease; Mowing". It returns "" for any other vote.
func (m *Meeting) CoveredItemsClause(r *Round) string {
	if r.covered == nil || (!r.Carried() && r.State != PutOff) {
		return ""
	}

	var titles []string
	l := m.Info.Locale.Lang()
	for _, it := range m.Items {
		if title := m.titleIfCovered(l, r, it); title != "" {
			titles = append(titles, title)
		}
	}
	if titles == nil {
		return ""
	}

	return coveredItemsLabel.In(l) + ": " + strings.Join(titles, "; ")
}

var (
	coveredItemsLabel = lang.Text{"gồm các nội dung", "items covered"}
	coveredInPart     = lang.Text{"%s (một phần)", "%s (in part)"}
)

// titleIfCovered returns the words for the item it in the [Meeting.CoveredItemsClause] of r, such as
// "Mowing" or "Personnel (in part)". It returns "" if the clause does not name the item.
func (m *Meeting) titleIfCovered(l lang.Lang, r *Round, it *Item) string {
	whole := m.unredacted()
	isCovered := func(part *Item) bool { return slices.Contains(r.covered, part.ID) }
	isLeftOut := func(part *Item) bool { return !isCovered(part) && len(whole.SubItems(part)) == 0 }

	parts, title := whole.itemsNamedAs(it.ID, r), strings.TrimRight(it.Name, ".;")
	switch {
	case !slices.ContainsFunc(parts, isCovered):
		return ""
	case slices.ContainsFunc(parts, isLeftOut):
		return coveredInPart.In(l, title)
	}
	return title
}

// itemsNamedAs returns the items that one item's name represents in the report of the vote r.
// Outside its closed session, a confidential item stands for its sub-items too, and those for nothing.
func (m *Meeting) itemsNamedAs(item ID, r *Round) []*Item {
	it, session := m.Item(item), m.OutermostConfidentialItem(item)
	switch {
	case it == nil:
		return nil
	case session == nil, session == m.OutermostConfidentialItem(r.Item):
		return []*Item{it}
	case session == it:
		return m.ItemWithSubItems(it)
	}
	return nil
}
