package meeting

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting/name"
)

// This file finds the awards in an agenda that cannot be planned without asking; see [PlanRow.IsDoubt].

// ReadsAsOfficeAndAward reports whether the name of a vote starts like an office, but also gives an
// award. "Chủ tịch UBND tỉnh tặng Bằng khen" is an award, and "Chủ tịch Hội đồng xét tặng danh hiệu" an office.
func ReadsAsOfficeAndAward(election string) bool {
	return (isNameOfOffice(election) || hasTitlePrefix(election, singleOfficePrefixes)) && givesAward(election)
}

func givesAward(election string) bool {
	return awardList().MatchString(election) || name.HasPhrase(name.Letters, election, "tặng")
}

// A mention is a clause of a heading that names an award.
type mention struct {
	award  string // in the form of name.Search
	item   ID
	clause string
}

// noteMention notes that the clause which is being read names election, for a vote under the item. If
// that is an award which another clause has named, the item may have to ask whether it is a second one.
func (g *planGuess) noteMention(it *Item, election string) {
	if !givesAward(election) {
		return
	}

	own := mention{name.Search(election), it.ID, g.clause}
	earlier := filter(g.mentions, func(other mention) bool { return other.award == own.award })
	if slices.Contains(earlier, own) {
		return
	}
	g.mentions = append(g.mentions, own)

	earlier = append(g.plannedMentions(own), earlier...)
	if len(earlier) > 0 && (own.startsLike(earlier[0]) || slices.ContainsFunc(earlier, own.hasOtherGiverThan)) {
		g.repeating = append(g.repeating, it)
	}
}

// plannedMentions returns the heading of any other item that the secretary entered before, and that
// votes on the award of own.
func (g *planGuess) plannedMentions(own mention) (mentions []mention) {
	for _, b := range g.plan {
		wasRead := slices.ContainsFunc(g.mentions, func(x mention) bool { return x.item == b.Item })
		if b.Type != Balloting || wasRead {
			continue
		}

		e := cmp.Or(g.m.Election(b.Election), &Election{Name: b.Offer})
		it := cmp.Or(g.m.Item(b.Item), g.recorded.Item(b.Item))
		if it != nil && name.Search(e.Name) == own.award {
			mentions = append(mentions, mention{own.award, it.ID, it.Name})
		}
	}
	return mentions
}

// startsLike reports whether both clauses have the same first word. "Bình xét tập thể…" and "Bình xét
// cá nhân…" are two votes, but "Thảo luận…" and "Bỏ phiếu…" are the steps of one.
func (a mention) startsLike(b mention) bool {
	first, _, _ := strings.Cut(name.Search(a.clause), " ")
	return strings.HasPrefix(name.Search(b.clause), first+" ")
}

// hasOtherGiverThan reports whether both clauses name a giver, and neither name is a fuller form of the other.
func (a mention) hasOtherGiverThan(b mention) bool {
	own, other := a.giver(), b.giver()
	return own != "" && other != "" &&
		!name.HasPhrase(name.Search, own, other) && !name.HasPhrase(name.Search, other, own)
}

// giver returns the words of the clause that may say who gives the award, such as "Bộ trưởng" in
// "Bình xét đề nghị Bộ trưởng tặng Cờ thi đua". It returns "" if there are none.
func (a mention) giver() string {
	before, _, found := strings.Cut(a.clause, " tặng ")
	if !found {
		return ""
	}
	if _, asked, found := strings.Cut(strings.ToLower(before), "đề nghị"); found {
		return strings.TrimSpace(asked)
	}

	words := strings.Split(before, " ")[1:] // the first word has a capital anyway
	if at := slices.IndexFunc(words, name.IsCapitalised); at >= 0 {
		return strings.Join(words[at:], " ")
	}
	return ""
}
