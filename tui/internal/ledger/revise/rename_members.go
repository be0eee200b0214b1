package revise

import (
	"cmp"
	"reflect"
	"slices"

	"thuky/meeting"
	"thuky/meeting/slice"
)

// This file adds the entries that rename members, once their copies have been corrected.

// keepFormerNames lists the renamed members under their old names again, and renames them directly
// afterwards. The minute book needs both names to find them in earlier meetings.
func (d *Draft) keepFormerNames(before []meeting.Entry) {
	isListed := map[meeting.ID]bool{}
	for start, added := 0, 0; start < len(before); {
		var changes []meeting.Body
		end := d.endOfAction(start+added) - added
		for i := start; i < end; i++ {
			changes = append(changes, restoreNames(&d.Entries[i+added], before[i], isListed)...)
		}

		if changes != nil {
			last := end + added - 1
			seq, at := d.Entries[last].Event.Seq, d.TimeOf(last)
			newEntry := func(b meeting.Body) meeting.Entry { return d.newEntry(b, seq, at) }
			d.insert(last+1, slice.Map(changes, newEntry)...)
		}
		start, added = end, added+len(changes)
	}
}

// restoreNames gives the members whom e adds the names that they had in before, and returns the payloads
// that rename them again. It skips the members in isListed, and adds the others to it.
func restoreNames(e *meeting.Entry, before meeting.Entry, isListed map[meeting.ID]bool) (changes []meeting.Body) {
	if !meeting.CanBeRevised(e.Body) || Is[meeting.UnitChanged](*e) {
		return nil
	}

	former := map[meeting.ID]string{}
	visitValues(reflect.ValueOf(before.Body), "", eachMember(func(u meeting.NewUnit, _ reflect.Value) {
		if !isListed[u.ID] {
			former[u.ID], isListed[u.ID] = u.Name, true
		}
	}))
	if len(former) == 0 {
		return nil
	}

	e.Body = edited(e.Body, eachMember(func(u meeting.NewUnit, v reflect.Value) {
		if old, found := former[u.ID]; found && old != u.Name {
			changes = append(changes, meeting.UnitChanged{NewUnit: u})
			nameField.In(v).SetString(old)
		}
	}))
	return changes
}

// eachMember returns a visitor for [visitValues] that calls visit with the details of each member.
func eachMember(visit func(meeting.NewUnit, reflect.Value)) func(meeting.Field, reflect.Value) {
	return func(_ meeting.Field, v reflect.Value) {
		if u, ok := reflect.TypeAssert[meeting.NewUnit](v); ok {
			visit(u, v)
		}
	}
}

// membersByName holds some members of a meeting.
type membersByName map[string]*meeting.Unit

// renamedBy returns the member whom r renames, or nil if there is none.
func (all membersByName) renamedBy(r Rename) *meeting.Unit { return cmp.Or(all[r.Old], all[r.New]) }

// typedMembers returns the members whom a typed line and no entry added.
func (d *Draft) typedMembers() membersByName {
	isAdded := map[meeting.ID]bool{} // by the first entry that mentions the ID
	for _, e := range d.Entries {
		eachID(e, func(id meeting.ID) {
			if _, isKnown := isAdded[id]; !isKnown {
				isAdded[id] = d.m.Unit(id) != nil && givesDetailsOf(e.Body, id) && !Is[meeting.UnitChanged](e)
			}
		})
	}

	typed := membersByName{}
	for _, u := range slices.Backward(d.m.Units) {
		if !isAdded[u.ID] {
			typed[u.Name] = u
		}
	}
	return typed
}

// renameTypedMember gives u the new name before their first nomination, so that votes have it.
// It does nothing if u is nil or was not nominated.
func (d *Draft) renameTypedMember(u *meeting.Unit, r Rename) {
	if u == nil {
		return
	}
	i := d.First(func(e meeting.Entry) bool {
		return meeting.FieldID(e.Body, meeting.ElectionField) != "" && Mentions(u.ID)(e)
	})
	if i > 0 {
		renamed := u.NewUnit
		renamed.Name = r.New
		d.insert(i, d.newEntry(meeting.UnitChanged{NewUnit: renamed}, d.Entries[i].Event.Seq, d.TimeOf(i)))
	}
}
