package nominations

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/meeting/slice"
	"thuky/tui/internal/parse/who"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/dialog"
)

// This file orders the readings of the names in a line, once its sponsors have been taken out.

// nameReadings holds the readings of some names, likeliest first.
type nameReadings struct {
	readings    []reading
	isList      bool // the first reading has a nominee for each part of a list
	isSure      bool // every name in the first reading is a sure match for a listed name
	isAmbiguous bool // the first readings are equally likely
	mayRunOn    bool // the first reading has the secretary's words, of which the last may be no part of the name
}

// readNames returns the readings of names, a typed line without its sponsors. If mayDropWords is
// true, it includes readings that keep only the names and drop the other words.
func (r lineReader) readNames(names string, mayDropWords bool) (n nameReadings) {
	parts := slices.DeleteFunc(r.candidates.Split(names), func(m who.Match) bool {
		return strings.TrimSpace(names[m.Start:m.End]) == ""
	})
	if strings.Contains(names, ";") { // as in a pasted line, where a comma precedes a post
		parts = r.splitAtSemicolons(names)
	}
	if len(parts) == 0 {
		return n
	}

	asList, hasChoice := r.alternatives(names, parts)
	isListed := every(parts, func(m who.Match) bool { return m.Fit >= who.Likely })
	if mayBeOneOrganisation(names, parts) {
		return nameReadings{readings: append([]reading{{r.outsider(names)}}, asList...)}
	}
	if isListed || (len(parts) > 1 && r.isList(names, parts)) {
		n.isList, n.isAmbiguous = len(parts) > 1, hasChoice
		n.isSure = every(parts, func(m who.Match) bool { return m.Only(who.Sure) != nil })
		n.readings = append(asList, r.outsiders(names, parts), reading{r.outsider(names)})
		return n
	}

	mentions := slices.DeleteFunc(r.candidates.Mentions(names), func(m who.Match) bool { return m.Fit < who.Likely })
	isSentence := r.isSentenceAround(names, mentions)
	if !mayDropWords {
		return nameReadings{readings: append([]reading{{r.outsider(names)}}, asList...), isAmbiguous: isSentence}
	}

	own := r.readNewName(names)
	mentioned, areFirst, hasChoice := r.mentioned(names, mentions)
	if areFirst || (isSentence && own.readings[0][0].Name == names) {
		isAmbiguous := hasChoice || !areFirst || !r.onlyNominate(names, mentions)
		return nameReadings{readings: slices.Concat(mentioned, own.readings, asList), isAmbiguous: isAmbiguous}
	}
	own.readings = slices.Concat(own.readings, asList, mentioned)
	return own
}

// mayBeOneOrganisation reports whether parts, which are matches in names, are the start of one name and the end
// of another. "Sở Kế hoạch và Tài chính" need not be Sở Kế hoạch và Đầu tư with Sở Tài chính.
func mayBeOneOrganisation(names string, parts []who.Match) bool {
	if len(parts) != 2 || parts[0].Fit == who.None || name.Search(names[parts[0].End:parts[1].Start]) == "" {
		return false
	}
	isStart := parts[0].Entries[0].IsOrganisation && !parts[0].IsWhole && !parts[0].LacksStart
	return isStart && parts[1].LacksStart && strings.Contains(parts[0].Entries[0].Name, " và ")
}

// splitAtSemicolons returns a match for each part of names that is not blank.
func (r lineReader) splitAtSemicolons(names string) (parts []who.Match) {
	start := 0
	for part := range strings.SplitSeq(names, ";") {
		if strings.Trim(part, " ,") != "" {
			m := r.candidates.Find(part)
			m.Start, m.End = start, start+len(part)
			parts = append(parts, m)
		}
		start += len(part) + len(";")
	}
	return parts
}

// alternatives returns the reading that has a nominee for each of parts, which are matches in names. If a
// part fits several people, it returns a reading for each of them, and reports that there is a choice.
func (r lineReader) alternatives(names string, parts []who.Match) (all []reading, hasChoice bool) {
	const mostReadings = 12
	all = []reading{nil}
	for _, m := range parts {
		choices := reading{r.outsider(names[m.Start:m.End])}
		if m.Fit >= who.Likely {
			choices = nil
			for _, e := range m.Entries[:min(len(m.Entries), mostReadings)] {
				choices = append(choices, r.listed(e))
			}
		}
		hasChoice = hasChoice || len(choices) > 1

		var longer []reading
		for _, start := range all {
			for _, n := range choices {
				longer = append(longer, start.with(n))
			}
		}
		all = longer[:min(len(longer), mostReadings)]
	}
	return all, hasChoice
}

// with returns a copy of list that also has n, unless it has that nominee already.
func (list reading) with(n meeting.Nominee) reading {
	isSame := func(other meeting.Nominee) bool {
		return other.Unit == n.Unit && name.Equal(other.Name, n.Name) && other.Position == n.Position
	}
	if slices.ContainsFunc(list, isSame) {
		return list
	}
	return append(slices.Clip(list), n)
}

// listed returns a new nominee for e.
func (r lineReader) listed(e *who.Entry) meeting.Nominee {
	if e.Member != "" {
		return newNominee(r.Context, e.Member, "")
	}
	return newNominee(r.Context, "", e.Name)
}

// outsiders returns the reading that keeps the words of each of parts, unless they are a whole listed name.
func (r lineReader) outsiders(names string, parts []who.Match) (list reading) {
	for _, m := range parts {
		if e := m.Only(who.Sure); e != nil && m.IsWhole {
			list = list.with(r.listed(e))
		} else {
			list = list.with(r.outsider(names[m.Start:m.End]))
		}
	}
	return list
}

// outsider returns a nominee who is not a member, named as typed. Any post is stored apart from
// the name.
func (r lineReader) outsider(typed string) meeting.Nominee {
	return outsiderWithPost(r.Context, typed, func(called string) bool {
		m := r.candidates.Find(called)
		return m.IsWhole && m.Fit == who.Sure && m.Entries[0].Member != ""
	})
}

// outsiderWithPost returns a nominee who is not a member, named as typed. Any post is stored apart
// from the name. In English, only an office is a post, and "Ian Rook, North Ward" is one name. If
// isMember accepts the name, the post also follows it in brackets, to tell the two people apart.
func outsiderWithPost(c *ui.Context, typed string, isMember func(called string) bool) meeting.Nominee {
	n := newNominee(c, "", strings.TrimSpace(typed))
	called, post := who.CutPost(typed)
	if post == "" || (c.Locale.Lang() == lang.English && !roster.IsOffice(post)) {
		return n
	}

	n.Name, n.Position = called, post
	if isMember(called) {
		n.Name = name.Apart(called, post)
	}
	return n
}

// readNewName returns the readings of names as one person who is not surely listed. Other words may follow
// the name, as in "Imogen Sallow volunteered" and "Hồ Thị Mơ tổ Toán".
func (r lineReader) readNewName(names string) (n nameReadings) {
	divisions := r.candidates.CutName(names)
	for _, d := range divisions {
		nominee := newNominee(r.Context, "", d.Name)
		isPost := roster.NamesParty(name.Capitalise(d.Rest)) || name.IsCapitalised(d.Rest)
		if isPost && (r.Locale.Lang() == lang.Vietnamese || roster.IsOffice(d.Rest)) {
			nominee = r.outsider(d.Name + ", " + d.Rest)
		}
		n.readings = append(n.readings, reading{nominee})
	}

	// One word after the last capital is probably its second syllable, as in "Lê Văn Sơn Bảo vệ".
	whole, isUnclear := reading{r.outsider(names)}, len(divisions) > 1
	if isUnclear && !strings.Contains(divisions[1].Rest, " ") {
		return nameReadings{readings: append([]reading{whole}, n.readings...), mayRunOn: true}
	}
	return nameReadings{readings: append(n.readings, whole), isAmbiguous: isUnclear}
}

// withPossibleMembers returns n with a choice of the members whom its first reading may mean, as "Mr Pike" may.
// Members whom it only resembles come last.
func (r lineReader) withPossibleMembers(n nameReadings) nameReadings {
	if len(n.readings) == 0 || len(n.readings[0]) != 1 {
		return n
	}

	first := n.readings[0][0]
	m := r.candidates.Find(first.Name)
	if m.Fit < who.Possible || m.Entries[0].Member == "" || first.Position != "" {
		resembling := r.candidates.Resembling(first.Name)
		for _, e := range resembling[:min(len(resembling), dialog.MostNamesakes)] {
			n.readings = append(n.readings, reading{r.listed(e)})
		}
		return n
	}
	for i, e := range m.Entries {
		n.readings = slices.Insert(n.readings, i, reading{r.listed(e)})
	}
	n.isAmbiguous = true
	return n
}

// mentioned returns the readings that have only the listed names among the words of names. areFirst is true
// if the other words cannot belong to another name, and hasChoice if no reading is the likeliest.
func (r lineReader) mentioned(names string, mentions []who.Match) (all []reading, areFirst, hasChoice bool) {
	if len(mentions) == 0 {
		return nil, false, false
	}
	areFirst = !r.mayNameAnother(names, mentions)

	if list := r.withSponsorsInBrackets(names, mentions); list != nil {
		return []reading{list}, areFirst, false
	}

	// In "Ada and Ben thanked Cy", each run of names is a reading.
	start := 0
	for i := 1; i <= len(mentions); i++ {
		if i < len(mentions) && joinsNames(names[mentions[i-1].End:mentions[i].Start]) {
			continue
		}
		run, _ := r.alternatives(names, mentions[start:i])
		all, start = append(all, run...), i
	}

	isOther := func(list reading) bool { return r.row(list).Label != r.row(all[0]).Label }
	return all, areFirst, slices.ContainsFunc(all[1:], isOther)
}

// joinsNames reports whether gap, the text between two names, only makes a list of them.
func joinsNames(gap string) bool {
	return slices.Contains([]string{"", "and", "va"}, name.Search(gap)) && !strings.Contains(gap, "(")
}

// withSponsorsInBrackets returns the reading of "Cy (Ada/Ben)", which has the given mentions. It returns nil
// for any other names.
func (r lineReader) withSponsorsInBrackets(names string, mentions []who.Match) reading {
	const nomineeAndSponsors = 3
	isOnePerson := func(m who.Match) bool { return len(m.Entries) == 1 }
	if len(mentions) != nomineeAndSponsors || !every(mentions, isOnePerson) {
		return nil
	}
	if strings.TrimSpace(names[mentions[0].End:mentions[1].Start]) != "(" {
		return nil
	}

	nominee, proposer, seconder := mentions[0].Entries[0], mentions[1].Entries[0], mentions[2].Entries[0]
	return withSponsors(reading{r.listed(nominee)}, proposer.Name, seconder.Name)
}

// mayNameAnother reports whether the words around mentions may belong to somebody who is not listed, as
// they do in "Phòng Tham mưu Công an tỉnh" and "Cy Marsh and Zoe".
func (r lineReader) mayNameAnother(names string, mentions []who.Match) bool {
	first, last := mentions[0], mentions[len(mentions)-1]
	before, after := strings.TrimSpace(names[:first.Start]), names[last.End:]

	isLabel := strings.HasSuffix(before, ":") && !roster.IsOffice(strings.TrimSuffix(before, ":"))
	if last.MayGoOn || (before != "" && !isLabel && r.mayStartName(before, first)) {
		return true
	}
	if who.IsPupil(after) && !last.Entries[0].IsOrganisation {
		return true
	}

	for _, m := range r.candidates.Split(after)[1:] {
		if part := after[m.Start:m.End]; name.IsCapitalised(part) && !who.IsPost(part) {
			return true
		}
	}
	return last.Entries[0].IsOrganisation && name.IsCapitalised(strings.TrimLeft(after, " -–"))
}

// mayStartName reports whether the words before the mention m may be another name, or its start.
func (r lineReader) mayStartName(before string, m who.Match) bool {
	switch {
	case m.LacksStart, m.By == who.BySurname: // "THCS Nguyễn Trãi", "Sam from the Hall"
		return true
	case name.Search(before) == "dai dien", strings.HasSuffix(before, " of"): // "wife of Ben Holt"
		return true
	case strings.Contains(before, "'s "), strings.Contains(before, "’s "): // "Ada's son Ben"
		return true
	}
	// "Zoe Tansy to succeed Ben".
	return roster.NamesParty(name.Capitalise(before)) || r.candidates.CutName(before) != nil
}

// isList reports whether parts, which are matches in names, clearly name several nominees.
func (r lineReader) isList(names string, parts []who.Match) bool {
	if strings.Contains(names, ";") {
		return true
	}

	typed := slice.Map(parts, func(m who.Match) string { return name.Bare(strings.TrimSpace(names[m.Start:m.End])) })
	hasListed := slices.ContainsFunc(parts, func(m who.Match) bool { return m.Fit >= who.Likely })
	arePeople := every(parts, func(m who.Match) bool {
		if m.Fit >= who.Likely {
			return !m.Entries[0].IsOrganisation
		}
		return roster.IsPersonName(name.Bare(names[m.Start:m.End]))
	})

	switch {
	case startAlike(typed):
		return true
	case !arePeople:
		return false
	case !strings.Contains(names, ","): // "Zoe Tansy and Una Voss", "Zoe Tansy and Ben"
		areFullNames := every(typed, func(part string) bool { return strings.Contains(part, " ") })
		return areFullNames || hasListed || slices.ContainsFunc(typed, roster.NamesParty)
	case len(parts) == 2 && len(strings.Fields(typed[1])) == 2 && !hasListed:
		return false // "Sam Page, Nursery Nurse" and "Đinh Văn Na, Hà Nam" each name one person
	}

	isWhole := func(m who.Match) bool { return m.IsWhole && m.Fit == who.Sure } // not "Ian Rook, Lake"
	if len(parts) > 2 && isWhole(parts[0]) {
		return true
	}
	return slices.ContainsFunc(parts[1:], isWhole) || slices.ContainsFunc(typed[1:], roster.NamesParty)
}

// every reports whether each of parts passes test.
func every[T any](parts []T, test func(T) bool) bool {
	return !slices.ContainsFunc(parts, func(part T) bool { return !test(part) })
}

// startAlike reports whether parts name organisations with the same first word, as in "Sở Y tế, Sở Nội vụ".
func startAlike(parts []string) bool {
	firstWord, _, _ := strings.Cut(name.Fold(parts[0]), " ")
	return every(parts, func(part string) bool {
		return strings.HasPrefix(name.Fold(part), firstWord+" ") && !roster.IsPersonName(part)
	})
}
