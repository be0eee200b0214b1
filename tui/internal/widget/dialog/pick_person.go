package dialog

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting/name"
)

// promoteCommandsForPerson handles a search such as "Gus arrives", which no command matches in full.
// It lists first the commands that can ask for Gus, and have the other words.
func (p *Pick) promoteCommandsForPerson(typed string) {
	p.people = map[int]string{}
	if !p.IsMenu() || len(strings.Fields(typed)) < 2 || p.findsListed() {
		return
	}

	var found []int
	distances := map[int]closeness{}
	for i, o := range p.options {
		if o.People == nil {
			continue
		}
		who, rest := cutPerson(typed, o.People())
		query := name.Search(rest)
		if query == "" {
			continue
		}
		if rank := p.matchRank(i, query); rank >= 0 && rank < scatteredRank {
			found = append(found, i)
			p.people[i], p.ranks[i], distances[i] = who, rank, o.closenessTo(query)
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

// cutPerson divides typed into the most words that one of the people has, and the other significant
// words. people holds results of [name.Search]. Both results are "" if nobody is named.
func cutPerson(typed string, people []string) (who, rest string) {
	words := slices.DeleteFunc(strings.Fields(typed), isFiller)
	keys := make([]string, len(words))
	for i, word := range words {
		keys[i] = " " + name.Search(word) + " "
	}

	for _, person := range people {
		var own, others []string
		for i, word := range words {
			if strings.Contains(" "+person+" ", keys[i]) {
				own = append(own, word)
			} else {
				others = append(others, word)
			}
		}
		if named := strings.Join(own, " "); len(named) > len(who) {
			who, rest = named, strings.Join(others, " ")
		}
	}
	return who, rest
}
