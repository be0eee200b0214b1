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

// changeOfMethod returns the event payload that makes the award n follow a new heading, to hands or back. ok is
// false if its method stays, as it does if its rule cites a source or needs ballot papers.
//
// A new award is added with its usual method, and then changed. A method carries over only between awards that
// were added with the same one.
func changeOfMethod(m *meeting.Meeting, n meeting.NewTitle, heading string) (_ meeting.TitleChanged, ok bool) {
	t, hadHands := m.Title(n.ID), false
	if t != nil {
		hadHands = callsForHands(ui.OrZero(m.Item(m.ItemForElection(t.ID))).Name)
	}

	isFree := n.Office == meeting.Award && n.Rule.Source == "" && (t == nil || m.LastRound(t) == nil)
	method := n.Rule.Method
	switch {
	case !isFree, hadHands == callsForHands(heading):
	case !hadHands && method.Secret():
		method = meeting.ShowOfHands
	case hadHands && method == meeting.ShowOfHands:
		method = m.ProposedElection(n.Name, n.Rule.Quota).Rule.Method
	}

	changed := meeting.TitleChanged{NewTitle: n}
	changed.Rule = WithMethod(n.Rule, method)
	_, err := changed.Rule.Fault()
	return changed, err == nil && method != n.Rule.Method
}

// ChangesOfMethod returns the event payloads that must follow a new heading for the item, so that its awards are
// decided as that heading says.
func ChangesOfMethod(m *meeting.Meeting, it *meeting.Item, heading string) (bodies []meeting.Body) {
	for _, t := range m.Titles {
		if changed, ok := changeOfMethod(m, t.NewTitle, heading); ok && m.ItemForElection(t.ID) == it.ID {
			bodies = append(bodies, meeting.EventsJoined{}, changed)
		}
	}
	return bodies
}
