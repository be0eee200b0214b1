package meeting

import (
	"slices"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// nominatedOffices matches an item such as "Nominations for the post of Treasurer". Its group has the offices.
var nominatedOffices = lazy.Regexp(`(?i)^nominations? (?:for|of) (?:the (?:post|office|position|role) of )?(.+)`)

// placeNominatedElections reads an agenda that names its offices only in their items for nominations, as in
// "Nominations for Chair", "Nominations for Treasurer", "Ballots". It places their votes under the item
// voting, and reports whether the agenda has that form.
func (g *planGuess) placeNominatedElections(voting *Item) bool {
	earlier := g.m.Items[:slices.Index(g.m.Items, voting)]
	items := filter(earlier, func(it *Item) bool { return g.isLowest(it) && slices.Contains(g.nominating, it) })
	if len(items) < 2 || len(g.named) > 0 { // a single item may be "Nominations for next year"
		return false
	}

	var lists []string
	for _, it := range items {
		found := nominatedOffices().FindStringSubmatch(name.Normalize(it.Name))
		if found == nil || allOffices().MatchString(found[1]) {
			return false
		}
		lists = append(lists, found[1])
	}

	for i, it := range items {
		known := len(g.votesUnder(voting))
		g.placeElections(voting, lists[i])
		for _, vote := range g.votesUnder(voting)[known:] {
			g.place(Placement{Part: Nomination, Title: vote.Title, Offer: vote.Offer, Item: it.ID})
		}
	}
	return len(g.named) > 0
}
