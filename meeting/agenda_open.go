package meeting

import (
	"slices"
	"time"

	"thuky/meeting/lang"
)

// AgendaLeftOpen is the event that lets a meeting open without an agenda. It adds
// an untitled item, which [ItemBegun] can begin and the first heading names. If Item
// is empty, the meeting's items become its first headings instead.
//
// Such a meeting has adopted no agenda, so nothing counts as added to it or as
// taken out of order. Its items are numbered 1, 2, 3 as they stand, unless AsTyped is set.
type AgendaLeftOpen struct {
	Item    ID   `json:"item"`
	AsTyped bool `json:"as_typed,omitempty"` // see Meeting.PrintsAsTyped

	// Untimed is set if a start at midnight gives only the day of the meeting.
	Untimed bool `json:"untimed,omitempty"`
}

var _ = registerEvent[AgendaLeftOpen]("agenda-left-open/2")

// untitledName is the name of an untitled item, wherever items are listed.
var untitledName = lang.Text{"Nội dung họp", "Business"}

// Kind returns the name and version of the event in the record. Version 2 adds AsTyped.
func (b AgendaLeftOpen) Kind() string {
	return eventKindWithFeatures(versionedKind("agenda-left-open", b.AsTyped), untimedFeature.asSliceIf(b.Untimed))
}

func (b AgendaLeftOpen) check(m *Meeting, _ time.Time) error {
	if b.Item == "" && len(m.Items) > 0 {
		return refuseIf(m.hasOpenAgenda || !m.hasNotBegun(), ErrPlanFixed)
	}
	return firstError(refuseIf(len(m.Items) > 0, ErrPlanFixed), m.checkNewID(b.Item))
}

func (b AgendaLeftOpen) apply(m *Meeting, _ Event) {
	m.hasOpenAgenda, m.printsAsTyped, m.opening.isUntimed = true, b.AsTyped, b.Untimed
	m.Unnumbered = m.Unnumbered || b.AsTyped
	m.storedPlan, m.storesPlan, m.storesMotions = nil, false, false // headings come and go
	if b.Item != "" {
		m.Items = []*Item{{ID: b.Item, Type: Other, Level: 1}}
		m.renameItem(m.Items[0], "")
	}
	for _, it := range m.Items {
		it.Written = true
	}
	m.numberItems()
}

// HasOpenAgenda reports whether the meeting started without an agenda. See
// [AgendaLeftOpen].
func (m *Meeting) HasOpenAgenda() bool { return m.hasOpenAgenda }

// PrintsAsTyped reports whether the meeting is a page whose minutes add nothing that
// the secretary did not ask for, such as a time from the clock or an item's number.
func (m *Meeting) PrintsAsTyped() bool { return m.printsAsTyped }

// renameItem sets the name of the item, or makes it untitled if name is empty. The caller
// must number the items again.
func (m *Meeting) renameItem(it *Item, name string) {
	it.Name, it.Untitled = name, name == ""
	if it.Untitled {
		it.Name = untitledName.In(m.Info.Locale.Lang())
	}
}

// hasFixedNumbers reports whether the items keep their numbers when the agenda
// changes. They do once a meeting has opened with an agenda.
func (m *Meeting) hasFixedNumbers() bool { return m.Phase() != Planned && !m.hasOpenAgenda }

// openingIndex returns the index in history.done of the event that opened the
// meeting, or -1 if it has not opened.
func (m *Meeting) openingIndex() int {
	return slices.IndexFunc(m.history.done, func(s Step) bool { _, ok := s.Body.(ItemBegun); return ok })
}

// recurringAgenda returns a meeting whose items the next meeting should repeat.
// Those are the items that were planned or, if there was no plan, the headings after
// an item that approves the minutes.
func (m *Meeting) recurringAgenda() *Meeting {
	if !m.hasOpenAgenda {
		return m.Prepared()
	}
	headed := *m
	headed.Unnumbered = true
	approval := &Item{ID: "approval", Type: LastTime, Level: 1}
	headed.Items = append([]*Item{approval}, filter(m.Items, func(it *Item) bool {
		approvesMinutes := it.Type == LastTime || (it.Type == Other && ItemTypeOf(it.Name) == LastTime)
		return !it.Untitled && !approvesMinutes
	})...)
	headed.Items = copyAndModifyEach(headed.Items, func(it *Item) {
		it.Label, it.plannedMinutes = "", it.Minutes // a number such as 24/117 belongs to one meeting
	})
	return &headed
}

// eventsToLeaveAgendaOpen returns the event payloads, if any are needed, that let the
// meeting after one without an agenda treat its items as headings too.
func (b nextMeetingBuilder) eventsToLeaveAgendaOpen() []Body {
	if !b.last.hasOpenAgenda {
		return nil
	}
	return []Body{AgendaLeftOpen{AsTyped: true, Untimed: b.startTime().Format(givenTimeLayout) == midnight}}
}

// itemsAhead returns the items that the meeting has not moved past. In a meeting
// without an agenda, writing under a heading passes those above it.
func (m *Meeting) itemsAhead() []*Item {
	if !m.hasOpenAgenda || m.hasNotBegun() {
		return m.Items
	}
	for i, it := range slices.Backward(m.Items) {
		if len(it.Spans) > 0 || m.hasMinutesContent(it) {
			return m.Items[i+1:]
		}
	}
	return m.Items
}

// UnderItem returns a view of m in which new business belongs to the given item, as it
// would once that item had begun. Use the view only to check or describe such business.
func (m *Meeting) UnderItem(item ID) *Meeting {
	view := *m
	view.chosenItem = item
	return &view
}

// StartsBusiness reports whether b starts something that is minuted under the current
// item. An amendment or a submitted motion already has its item.
func (m *Meeting) StartsBusiness(b Body) bool {
	isSubmitted := func(ids ...ID) bool { return len(m.submittedMotionsByID(ids)) > 0 }
	switch b := b.(type) {
	case RoundOpened:
		return b.Amends == "" && !isSubmitted(b.ID) && !isSubmitted(b.Together...)
	case ResultStated:
		return b.Round == "" && b.Amends == "" && !isSubmitted(b.ID)
	case ElectionAdded, Nominated, NominatedAll, UnopposedDeclared, ElectionsPostponed, MembershipChanged,
		InterestDeclared, ChairTaken, ChairPassed, SpeechBegun, DecisionMade, ActionGiven:
		return true
	}
	return false
}

// resumesItemFor reports whether the event s only resumed an item of a page for the
// business that next starts. The two were then recorded together.
func (m *Meeting) resumesItemFor(s, next Step) bool {
	_, begins := s.Body.(ItemBegun)
	resumes := m.printsAsTyped && begins && s.Event.Seq != m.opening.seq
	return resumes && next.Event.Seq == s.Event.Seq+1 && next.Event.At.Equal(s.Event.At) && m.StartsBusiness(next.Body)
}
