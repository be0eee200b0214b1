package revise

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/parse/label"
)

// One person may be the chair, represent a member and present an item. Each of those entries has its
// own copy of the person's office, with or without the member's name.

// An officeChange is the correction of one person's office.
type officeChange struct {
	person     string
	formerName string // differs from person if the name is corrected too
	spellings  []officeSpelling
}

// An officeSpelling is one way of writing an office, before and after its correction.
type officeSpelling struct{ was, now string }

// FollowOffices finds the offices in after that differ from those in before, and corrects each entry
// that gives the same person the old one. If nothing copied them, it changes no entry and reports false.
func (d *Draft) FollowOffices(before Names, after *meeting.Meeting) (changed bool) {
	if d.m.Phase() == meeting.Planned { // the lists are still being typed, so a change corrects nothing
		return false
	}

	for key, now := range NamesOf(after) {
		was := before[key]
		if was.office == now.office || !d.isSamePerson(was, now) {
			continue
		}
		if c, ok := before.officeChange(after, was, now); ok && c.isLeftIn(d.m, key) {
			d.correctOffice(c)
			changed = true
		}
	}
	return changed
}

// isSamePerson reports whether two versions of a row have the same name, or one that d corrects.
func (d *Draft) isSamePerson(was, now row) bool {
	return was.name == now.name || slices.ContainsFunc(d.Renames, func(r Rename) bool {
		return r.ReachesAll() && r.Old == was.name && r.New == now.name
	})
}

// officeChange returns the change from was, one of names, to now. ok is false if the office was only
// added, removed or completed, or if a copy may be that of a namesake.
func (names Names) officeChange(m *meeting.Meeting, was, now row) (_ officeChange, ok bool) {
	listed := slices.DeleteFunc(names.called(was.name), func(r row) bool { return !r.attends })
	if was.office == "" || now.office == "" || len(listed) > 1 {
		return officeChange{}, false
	}

	own := cmp.Or(listed...)
	inFull := func(office string) string {
		person := meeting.Person{Name: now.name, Office: office}
		return m.WithOrganisationInJobTitle(meeting.Participant{Person: person, Unit: own.organisation}).Office
	}
	typed := officeSpelling{was.office, now.office}.withoutOtherPosts()
	full := officeSpelling{inFull(typed.was), inFull(typed.now)}
	c := officeChange{person: now.name, formerName: was.name, spellings: []officeSpelling{full, typed}}

	// The chair's "Vụ trưởng Vụ Mây" is "Vụ trưởng" in the row of Vụ Mây.
	if member, isShort := strings.CutPrefix(typed.was, own.office); isShort && inFull(own.office) == typed.was {
		c.spellings = append(c.spellings, officeSpelling{own.office, strings.TrimSuffix(typed.now, member)})
	}
	return c, full.was != full.now
}

// withoutOtherPosts returns s without the further posts that both versions end in, as in
// "Vụ trưởng, Cụm trưởng".
func (s officeSpelling) withoutOtherPosts() officeSpelling {
	for {
		i, j := strings.LastIndex(s.was, ", "), strings.LastIndex(s.now, ", ")
		if i < 0 || j < 0 || s.was[i:] != s.now[j:] {
			return s
		}
		s.was, s.now = s.was[:i], s.now[:j]
	}
}

// isLeftIn reports whether m gives the person the old office anywhere but in the row with the given key.
func (c officeChange) isLeftIn(m *meeting.Meeting, source rowKey) bool {
	var mentions []string
	for key, r := range NamesOf(m) {
		if key != source {
			mentions = append(mentions, r.name+", "+r.office)
		}
	}
	for _, it := range m.Items {
		mentions = append(mentions, it.Who)
	}
	for _, x := range label.Mentions(m) {
		mentions = append(mentions, x.Name)
	}

	former := officeChange{person: c.formerName, spellings: c.spellings}
	return slices.ContainsFunc(mentions, func(s string) bool { return c.inText(s) != s || former.inText(s) != s })
}

// correctOffice makes the change c in every entry.
func (d *Draft) correctOffice(c officeChange) {
	correct := func(field meeting.Field, v reflect.Value) {
		switch x := v.Addr().Interface().(type) {
		case *meeting.Person:
			x.Office = c.officeOf(x.Name, x.Office)
		case *meeting.NewUnit: // a member who is a person
			x.Representative.Office = c.officeOf(x.Name, x.Representative.Office)
		case *meeting.RosterUnit:
			x.Representative.Office = c.officeOf(x.Name, x.Representative.Office)
		case *string:
			if slices.Contains(peopleFields, field) {
				*x = c.inText(*x)
			}
		}
	}

	for i, e := range d.Entries {
		if mayName(e, c.person) {
			d.Entries[i].Body = edited(e.Body, correct)
		}
	}
}

// officeOf returns the office of the named person as c leaves it. Further posts or people may follow
// that office, but "Vụ trưởng" is not the start of "Vụ trưởng danh dự".
func (c officeChange) officeOf(person, office string) string {
	startsWith := func(post string) bool {
		rest, found := strings.CutPrefix(office, post)
		return found && (rest == "" || strings.ContainsAny(rest[:1], ",;.)"))
	}

	for _, s := range c.spellings {
		switch {
		case person != c.person, len(s.now) > len(s.was) && startsWith(s.now):
			return office
		case startsWith(s.was):
			return s.now + office[len(s.was):]
		}
	}
	return office
}

// inText returns s with the office corrected beside the person's name, as in "Alma Reed (Treasurer)"
// or "Thứ trưởng Mai Văn Mẫu".
func (c officeChange) inText(s string) string {
	if office, found := strings.CutSuffix(s, " "+c.person); found && !strings.ContainsAny(office, ",;") {
		return c.officeOf(c.person, office) + " " + c.person
	}

	for _, separator := range []string{", ", " - ", " – ", " ("} {
		if before, office, found := strings.Cut(s, c.person+separator); found && standsWhole(before, "") {
			return before + c.person + separator + c.officeOf(c.person, office)
		}
	}
	return s
}
