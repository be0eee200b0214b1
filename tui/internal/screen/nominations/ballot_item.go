package nominations

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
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

func mentionsBallot(heading string) bool {
	return name.HasPhrase(name.Search, heading, "phiếu", "kín", "ballot")
}

// ruleUnderHeading returns the rule of n when the heading above it changes from was to now. An award is decided by
// hands under a heading such as "Biểu quyết…". A rule that cites a source, or needs ballot papers, stays.
func ruleUnderHeading(m *meeting.Meeting, n meeting.NewTitle, was, now string) meeting.Rule {
	callsForHands := func(heading string) bool {
		return NamesHands(heading) || (name.HasPhrase(name.Search, heading, "biểu quyết") && !mentionsBallot(heading))
	}

	method := n.Rule.Method
	switch {
	case n.Office != meeting.Award, n.Rule.Source != "", callsForHands(was) == callsForHands(now):
	case callsForHands(now) && method.Secret():
		method = meeting.ShowOfHands
	case callsForHands(was) && method == meeting.ShowOfHands:
		method = m.ProposedElection(n.Name, n.Rule.Quota).Rule.Method
	}

	rule := WithMethod(n.Rule, method)
	if _, err := rule.Fault(); err != nil {
		return n.Rule
	}
	return rule
}

// MethodChanges returns the event payloads that must follow a new heading for the item, so that its awards are
// decided as that heading says.
func MethodChanges(m *meeting.Meeting, it *meeting.Item, heading string) (bodies []meeting.Body) {
	for _, t := range m.Titles {
		changed := meeting.TitleChanged{NewTitle: t.NewTitle}
		changed.Rule = ruleUnderHeading(m, t.NewTitle, it.Name, heading)
		if changed.Rule.Method != t.Rule.Method && m.ItemForElection(t.ID) == it.ID && m.LastRound(t) == nil {
			bodies = append(bodies, meeting.EventsJoined{}, changed)
		}
	}
	return bodies
}
