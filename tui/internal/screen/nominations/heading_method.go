package nominations

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
)

// OverrulesLastMethod reports whether the heading of the item calls for a ballot, so that method, which the
// last vote had, must not be proposed under it. After a vote under the same item, the secretary's choice stands.
func OverrulesLastMethod(m *meeting.Meeting, item meeting.ID, method meeting.Method) bool {
	it := m.Item(item)
	isEarlierVote := func(r *meeting.Round) bool { return r.Item == item && !r.IsMotion() }
	return it != nil && !method.Secret() && NamesBallot(it.Name) && !slices.ContainsFunc(m.Rounds, isEarlierVote)
}

// NamesBallot reports whether a heading says that votes are cast on ballot papers.
func NamesBallot(heading string) bool {
	return name.HasPhrase(name.Search, heading, "bỏ phiếu", "phiếu kín", "ballot") &&
		!name.HasPhrase(name.Search, heading, "không bỏ phiếu", "giơ tay", "hands", "no ballot", "without a ballot")
}

// NamesHands reports whether a heading says that hands are raised, and names no ballot.
func NamesHands(heading string) bool {
	return name.HasPhrase(name.Search, heading, "giơ tay", "show of hands") && !mentionsBallot(heading)
}

// mentionsBallot is like [NamesBallot], but one word is enough, as in "Biểu quyết kín".
func mentionsBallot(heading string) bool {
	return name.HasPhrase(name.Search, heading, "phiếu", "kín", "ballot")
}

// callsForHands reports whether an award under the heading is decided by hands. An office may need a ballot even
// under "Biểu quyết…", so this does not apply to offices.
func callsForHands(heading string) bool {
	return NamesHands(heading) || (name.HasPhrase(name.Search, heading, "biểu quyết") && !mentionsBallot(heading))
}

// changeOfMethod returns the event payload that makes the award n follow a new heading, from its usual method to
// hands or back. ok is false if its method stays, as it does if its rule cites a source or needs ballot papers, or
// if the secretary has chosen another kind of ballot.
//
// A new award is added with its usual method, and then changed. A method carries over only between awards that
// were added with the same one.
func changeOfMethod(m *meeting.Meeting, n meeting.NewTitle, heading string) (_ meeting.TitleChanged, ok bool) {
	t, usual := m.Title(n.ID), m.ProposedElection(n.Name, n.Rule.Quota).Rule
	isFree, isUsual, hadHands := n.Office == meeting.Award && n.Rule.Source == "", true, false
	if t != nil {
		isFree = isFree && m.LastRound(t) == nil && m.SheetOf(t) == nil
		isUsual = n.Rule.Method == usual.Method && n.Rule.Sealed == usual.Sealed
		hadHands = callsForHands(headingAbove(m, t))
	}

	changed := meeting.TitleChanged{NewTitle: n}
	switch {
	case !isFree, hadHands == callsForHands(heading):
	case !hadHands && isUsual && n.Rule.Method.Secret():
		changed.Rule = WithMethod(n.Rule, meeting.ShowOfHands)
	case hadHands && n.Rule.Method == meeting.ShowOfHands:
		changed.Rule.Method, changed.Rule.Sealed = usual.Method, usual.Sealed
	}
	_, err := changed.Rule.Fault()
	return changed, err == nil && changed.Rule.Method != n.Rule.Method
}

// headingAbove returns the heading of the item that votes on t, or "" if t has no item.
func headingAbove(m *meeting.Meeting, t *meeting.Title) string {
	return ui.OrZero(m.Item(m.ItemForElection(t.ID))).Name
}

// ChangesOfMethod returns the event payloads that make each award follow its heading, once an action has turned
// before into after. It omits an award that had no item, because that gets one as its vote opens, when the
// secretary has already chosen the method.
func ChangesOfMethod(before, after *meeting.Meeting) (bodies []meeting.Body) {
	for _, t := range after.Titles {
		old := before.Title(t.ID)
		if old == nil || headingAbove(before, old) == "" || old.Rule.Method != t.Rule.Method || after.LastRound(t) != nil {
			continue
		}
		if changed, ok := changeOfMethod(before, t.NewTitle, headingAbove(after, t)); ok {
			bodies = append(bodies, meeting.EventsJoined{}, changed)
		}
	}
	return bodies
}
