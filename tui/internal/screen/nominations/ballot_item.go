package nominations

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/parse/line"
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
	return line.HasPhrase(heading, "bỏ phiếu", "phiếu kín", "ballot") &&
		!line.HasPhrase(heading, "không bỏ phiếu", "giơ tay", "hands", "no ballot", "without a ballot")
}
