package nominations

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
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

// DescribeRule returns the rule of t for a screen, with a show of hands if its heading proposes one.
func DescribeRule(c *ui.Context, t *meeting.Title) string {
	if c.Meeting.IsHeadedAsShowOfHands(t) {
		t = new(*t)
		t.Rule = WithMethod(t.Rule, meeting.ShowOfHands)
	}
	return text.Capitalise(text.FormatElectionRule(c, c.Meeting, t))
}
