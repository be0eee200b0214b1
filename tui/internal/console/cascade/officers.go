package cascade

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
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
	if (factedit.Change{Was: r.Old, Now: r.New}).IsRespelling(m) {
		return true
	}

	hasNewName := func(other string) bool { return name.Search(other) == name.Search(r.New) }
	getsStandIn := m.IsAway(r.Old)
	if slices.ContainsFunc(names.All(), hasNewName) || names.HasNamesakes(r.Old) || getsStandIn {
		return false
	}
	return keepsGivenName(m.Info.Locale.Lang(), r)
}

// keepsGivenName reports whether r keeps a person's given name, and either completes the name or
// changes one other word of it. Ora Quill may be Ora Finch, but not Tom Quill.
func keepsGivenName(l lang.Lang, r revise.Rename) bool {
	was, now := strings.Fields(name.Search(r.Old)), strings.Fields(name.Search(r.New))
	if len(was) != len(now) || len(was) < 2 {
		addsSomebody := strings.ContainsAny(r.New, ",;&") || len(now) > len(was)+2
		return name.IsShortFor(r.Old, r.New) && !addsSomebody
	}

	if l == lang.Vietnamese { // the given name comes last
		slices.Reverse(was)
		slices.Reverse(now)
	}
	changed := 0
	for i := range was {
		if was[i] != now[i] {
			changed++
		}
	}
	return changed == 1 && was[0] == now[0]
}
