package dialog

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting/name"
	"thuky/tui/internal/parse/who"
)

// promoteCommandsForPerson handles a search such as "Gus arrives", which no command matches in full.
// It lists first the commands that can ask for Gus, and have the other words.
func (p *Pick) promoteCommandsForPerson(typed string) {
	p.people = map[int]string{}
	if !p.IsMenu() || len(strings.Fields(typed)) < 2 || p.findsListed() {
		return
	}

	words := strings.Join(slices.DeleteFunc(strings.Fields(typed), isFiller), " ")
	type division struct{ named, rest string }
	divisions := map[*who.Directory]division{} // many commands ask about the same people

	var found []int
	distances := map[int]closeness{}
	for i, o := range p.options {
		if o.People == nil {
			continue
		}
		d, isDivided := divisions[o.People()]
		if !isDivided {
			d.named, d.rest = o.People().Cut(words)
			divisions[o.People()] = d
		}
		query := name.Search(d.rest)
		if query == "" {
			continue
		}
		if rank := p.matchRank(i, query); rank >= 0 && rank < scatteredRank {
			found = append(found, i)
			p.people[i], p.ranks[i], distances[i] = d.named, rank, o.closenessTo(query)
		}
	}

	slices.SortStableFunc(found, func(a, b int) int {
		return cmp.Or(cmp.Compare(distances[a], distances[b]), cmp.Compare(p.ranks[a], p.ranks[b]))
	})
	p.shown = slices.Concat(found, slices.DeleteFunc(p.shown, func(i int) bool { return slices.Contains(found, i) }))
}

// PersonInSearch returns the words of a menu's search that name a person for the selected command, or "".
func (p *Pick) PersonInSearch() string {
	if len(p.shown) == 0 || p.FilterText() == "" {
		return ""
	}
	return p.people[p.shown[p.cursor]]
}
