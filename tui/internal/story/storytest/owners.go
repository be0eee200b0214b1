package storytest

import (
	"strconv"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/story"
)

// Roof is the text of [RoofMotion].
const Roof = "That the roof be replaced"

// FiveOwners returns a meeting of five owners with 20 votes each, at its item
// "Resolutions". The first three are present. Owner 1 holds 12 of the votes of owner 4,
// with the given instruction.
func FiveOwners(language meeting.Language, instruction tally.Mark) []meeting.Body {
	created := NumberedPeople(5, "Owner %d", language, tally.Fraction{Num: 1, Den: 5})
	created.Items[1].Name, created.Items[1].Type = "Resolutions", meeting.Other
	weights := meeting.VotesWeighted{Measure: meeting.Percentage}
	for i, u := range created.Units {
		created.Units[i].Representative = meeting.Person{Name: u.Name, Office: "Flat " + strconv.Itoa(i+1)}
		weights.Stakes = append(weights.Stakes, meeting.MemberStake{Unit: u.ID, Stake: 20 * meeting.WholeStake})
	}
	part := Proxy(4, meeting.Party{Unit: story.MemberID(1)},
		meeting.Instruction{On: story.ItemID(2), Mark: instruction}).(meeting.HoldingGiven)
	part.Part = 12 * meeting.WholeStake
	return []meeting.Body{
		created, ConciseFromStart, weights, Present(1, 3), part,
		meeting.ItemBegun{Item: story.ItemID(1)},
		meeting.ItemFinished{Item: story.ItemID(1)},
		meeting.ItemBegun{Item: story.ItemID(2)},
	}
}

// RoofMotion opens a vote on a motion among [FiveOwners].
func RoofMotion(method meeting.Method, weighted bool) meeting.RoundOpened {
	rule := meeting.MotionRule()
	rule.Method, rule.Weighted = method, weighted
	return meeting.RoundOpened{ID: "r1", Question: Roof, Rule: &rule}
}

// OwnersWithWholeProxy is like [FiveOwners], but owner 1 holds all 20 votes of
// owner 4, who wants them cast against.
func OwnersWithWholeProxy(events ...meeting.Body) []meeting.Body {
	bodies := FiveOwners(meeting.Britain, tally.Disagree)
	for i, b := range bodies {
		if given, ok := b.(meeting.HoldingGiven); ok {
			given.Part = 0
			bodies[i] = given
		}
	}
	teller := meeting.Officer{ID: "teller", Role: meeting.Teller, Person: meeting.Person{Name: "Tess Teller"}}
	return append(append(bodies, meeting.OfficerAdded{Officer: teller}), events...)
}

// ForAndAgainst returns the tellers' totals for [RoofMotion].
func ForAndAgainst(agree, against int) meeting.TotalsEntered {
	n := agree + against
	votes := []tally.Votes{{Agree: agree, Disagree: against}}
	return meeting.TotalsEntered{Round: "r1", Totals: tally.Totals{Returned: n, Valid: n, Names: votes}}
}
