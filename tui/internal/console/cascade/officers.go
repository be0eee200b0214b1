package cascade

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/tui/internal/editor/factedit"
	"thuky/tui/internal/ledger/revise"
)

// respeltOfficers returns the listed people whose names were corrected in their rows as officers, after the
// close. Before it, that may appoint somebody with a similar name.
func (p *Plan) respeltOfficers(before revise.Names) (renames Renames) {
	m := p.c.Meeting
	for _, was := range m.Officers {
		i := slices.IndexFunc(p.After.Officers, func(o meeting.Officer) bool { return o.ID == was.ID })
		if i < 0 || !before.IsListed(was.Person.Name) || !m.Finishing() {
			continue
		}

		r := revise.Rename{Old: was.Person.Name, New: p.After.Officers[i].Person.Name}
		if r.New != r.Old && namesSamePerson(m, before, r) {
			renames = append(renames, r)
		}
	}
	return renames
}

// namesSamePerson reports whether r, typed over an officer's name, corrects that name instead of
// choosing somebody else.
func namesSamePerson(m *meeting.Meeting, names revise.Names, r revise.Rename) bool {
	others := slices.DeleteFunc(names.All(), func(s string) bool { return s == r.Old || !names.IsListed(s) })
	switch {
	case slices.ContainsFunc(others, func(other string) bool { return mayBeSameName(other, r.New) }):
		return false
	case (factedit.Change{Was: r.Old, Now: r.New}).IsRespelling(m):
		return true
	case slices.Contains(names.All(), r.New), names.HasNamesakes(r.Old), m.IsAway(r.Old): // it may be a stand-in
		return false
	}
	return completesName(r) || (m.Info.Locale.Lang() == lang.English && changesOnlySurname(r, others))
}

// honorifics holds the titles that are never a given name.
const honorifics = name.VietnameseHonorifics | name.EnglishHonorifics | name.OfficeHonorifics

// mayBeSameName reports whether one name is short for the other, apart from titles and accents.
func mayBeSameName(a, b string) bool {
	_, a = honorifics.Cut(a)
	_, b = honorifics.Cut(b)
	a, b = name.Search(a), name.Search(b)

	const fullLength = 3 // in words; Nguyễn Thị Hà is not short for Nguyễn Thị Thu Hà
	if min(len(strings.Fields(a)), len(strings.Fields(b))) >= fullLength {
		return a == b
	}
	return name.IsShortFor(a, b) || name.IsShortFor(b, a)
}

// completesName reports whether r completes a name of one word, or adds middle names to a longer
// one. A word before or after a whole name may make it another's, as in Lou Fern Junior.
func completesName(r revise.Rename) bool {
	_, old := honorifics.Cut(r.Old)
	_, updated := honorifics.Cut(r.New)
	was, now := strings.Fields(old), strings.Fields(updated)
	if !name.IsCompletion(r.Old, r.New) || len(was) == 0 || len(now) == 0 {
		return false
	}
	return len(was) == 1 || (name.Equal(was[0], now[0]) && name.Equal(was[len(was)-1], now[len(now)-1]))
}

// plainNamePattern matches a name of two words, without an initial. Its groups are the words.
var plainNamePattern = lazy.Regexp(`^([A-Z][a-z]{2,}) (\p{Lu}[\pL'’-]+)$`)

// changesOnlySurname reports whether r keeps a given name and changes the surname, and none of others
// has either word. Ora Quill may be Ora Finch, but Cllr Frost is not Cllr Green.
func changesOnlySurname(r revise.Rename, others []string) bool {
	was, now := plainNamePattern().FindStringSubmatch(r.Old), plainNamePattern().FindStringSubmatch(r.New)
	if was == nil || now == nil || was[1] != now[1] {
		return false
	}

	isTitle := now[1] == "The" || slices.Contains(name.HonorificsWith(0), now[1])
	sharesWord := func(other string) bool {
		words := strings.Fields(other)
		return slices.Contains(words, now[1]) || slices.Contains(words, now[2])
	}
	return !isTitle && !slices.ContainsFunc(others, sharesWord)
}
