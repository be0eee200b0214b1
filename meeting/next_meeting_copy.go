package meeting

import (
	"cmp"
	"slices"
	"time"
)

// A Review says how far the secretary reviews the likely facts of a new meeting. See [Inheritance.Copy].
type Review int

// The ways of treating likely facts.
const (
	// Reviewed is for a caller that shows the secretary the agenda and the details before it records them.
	// The other likely facts are only [Proposals].
	Reviewed Review = iota
	// Unreviewed records every likely fact except the guests.
	Unreviewed
	// HeadingsOnly records no likely fact except the title and the names of the items.
	HeadingsOnly

	// verbatim also records the guests, and leaves the agenda and the house style as they
	// were, which [After] promises.
	verbatim
)

// CopyOptions describes the meeting that [Inheritance.Copy] sets up.
type CopyOptions struct {
	// Own holds the event payloads of a meeting that has its own type and agenda, starting
	// with [Created]. If it is nil, the meeting has those of the last one.
	Own []Body
	// InSeries is true if the meeting of Own continues the series of the last one.
	InSeries bool

	Review  Review
	Actions []CarriedFollowUp
	Local   *time.Location // see [AfterIn]; nil keeps the UTC offset of the last meeting
	NewID   func() ID      // must never repeat a value
}

// A Successor is a meeting that [Inheritance.Copy] has set up.
type Successor struct {
	Bodies     []Body    // to be recorded in order in an empty meeting record
	Proposals  Proposals // the likely facts that Bodies lacks
	Unfinished []ID      // the postponed items and elections in Bodies, which any new agenda should keep
	ReviewItem string    // the name of the item to offer for reviewing the actions; empty if there are none
}

// Copy sets up the meeting after h.Last. It treats each fact according to its class:
//
//   - The meeting has the standing facts, such as the members and the house style. It has
//     the quorum, the members without a vote and the voting rules only within one series.
//   - It has the unfinished business of its series.
//   - It has the likely facts, such as the place and the agenda, as far as o.Review allows.
//   - It never has the facts of one day, such as presenters and decided motions.
//
// Copy reads nothing confidential. An error comes from validating a payload.
func (h Inheritance) Copy(o CopyOptions) (Successor, error) { return h.builder(o).build() }

// build is the only function that assembles a meeting from an earlier one.
func (b nextMeetingBuilder) build() (Successor, error) {
	business, own := b.nextBusiness(), b.own
	if own == nil {
		setup := Setup{Info: b.nextInfo(), Items: business.agenda, Titles: business.elections}
		own = NewMeetingEvents(setup, cmp.Or(b.last.minutesStyle, ConciseMinutes))
	}
	base, err := rehearse(own)
	if err != nil {
		return Successor{Bodies: own}, err
	}

	b.inSeries = b.own == nil || (b.inSeries && b.isSameTypeAs(base))
	next := b.withStandingFacts(own, base)
	if b.own == nil {
		next.Bodies = append(next.Bodies, b.eventsToRepeat(business)...)
	} else if b.inSeries && !base.hasOpenAgenda {
		next.Bodies = append(next.Bodies, b.eventsToResume(business, base)...)
	}
	if len(b.actions) > 0 {
		next.Bodies = append(next.Bodies, FollowUpsCarried{b.actions})
		next.ReviewItem = b.last.Info.itemToReviewActions("").Name
	}

	m, err := rehearse(next.Bodies)
	if err != nil {
		return next, err
	}
	isCopied := func(id ID) bool { return m.Item(id) != nil || m.Title(id) != nil }
	next.Unfinished = filter(b.unfinishedIn(business), isCopied)
	return next, nil
}

// isSameTypeAs reports whether m can be in the series of the last meeting. A page has no frequency.
func (b nextMeetingBuilder) isSameTypeAs(m *Meeting) bool {
	isAsFrequent := m.Info.Form.Every == b.last.Info.Form.Every || m.hasOpenAgenda || b.last.hasOpenAgenda
	return isAsFrequent && b.hasSameSortOfMembers(m) && m.Info.Locale.sharesLanguageWith(b.last.Info.Locale)
}

func (b nextMeetingBuilder) hasSameSortOfMembers(m *Meeting) bool {
	return m.Info.conventions().membersArePersons == b.last.Info.conventions().membersArePersons
}

// rehearse returns the meeting that bodies create, or the reason why one is refused. Its events
// have no hashes, which would be slow to compute for a long list of members.
func rehearse(bodies []Body) (*Meeting, error) {
	m, at := &Meeting{}, bodies[0].(Created).Info.Start
	for i, body := range bodies {
		if err := m.Check(body, at); err != nil {
			return nil, err
		}
		m.applyStep(Step{Event{Seq: uint64(i + 1), At: at, Occurred: at}, body})
	}
	return m, nil
}

// inheritedBusiness holds the agenda and the elections that follow from the last meeting.
type inheritedBusiness struct {
	agenda    []NewItem
	elections []NewTitle
	verbs     []Body

	itemIDs, electionIDs map[ID]ID // the new ID of each recurring item and election, by its old one
}

func (b nextMeetingBuilder) nextBusiness() (x inheritedBusiness) {
	x.agenda, x.itemIDs = b.nextAgenda()
	x.elections, x.verbs, x.electionIDs = b.nextElections()
	return x
}

// eventsToRepeat returns the event payloads that complete a meeting which was created with x.
func (b nextMeetingBuilder) eventsToRepeat(x inheritedBusiness) []Body {
	return slices.Concat(
		b.eventsToLeaveAgendaOpen(),
		b.eventsToCopyAgendaNesting(x.agenda, x.itemIDs),
		b.eventsToCopyProgramme(x.itemIDs),
		x.verbs,
		b.eventsToCopyPlan(x.agenda, x.itemIDs, x.electionIDs),
		b.eventsToKeepOwnAgenda(),
		b.eventsToProposeItems(x.itemIDs),
		b.eventsToKeepItemsConfidential(x.agenda, x.itemIDs),
		b.carryOverNotesAndMotionsEvents(x.agenda),
	)
}
