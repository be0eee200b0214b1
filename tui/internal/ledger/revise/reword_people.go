package revise

import (
	"reflect"
	"slices"

	"thuky/meeting"
)

// RewordPeople applies reword to each text that describes a person, and reports whether any changed.
// Those are the offices, and the names that are stored as they were typed, such as a mover's. It leaves
// the names of [NamesOf] to [Draft.Respell], and the members' offices to the events that change them.
func (d *Draft) RewordPeople(reword func(string) string) (changed bool) {
	listed, reworded := map[string]bool{}, map[string]string{"": ""}
	for _, name := range NamesOf(d.m).All() {
		listed[name] = true
	}

	for i, e := range d.Entries {
		if !meeting.CanBeRevised(e.Body) || Is[meeting.FollowUpsCarried](e) {
			continue
		}

		isAffected := false
		visitValues(reflect.ValueOf(e.Body), "", eachPersonText(listed, func(v reflect.Value) {
			if _, isKnown := reworded[v.String()]; !isKnown {
				reworded[v.String()] = reword(v.String())
			}
			isAffected = isAffected || reworded[v.String()] != v.String()
		}))
		if isAffected {
			set := func(v reflect.Value) { v.SetString(reworded[v.String()]) }
			d.Entries[i].Body, changed = edited(e.Body, eachPersonText(listed, set)), true
		}
	}
	return changed
}

// eachPersonText returns a visitor for [visitValues] that calls visit with the texts of
// [Draft.RewordPeople]. It passes over the listed names.
func eachPersonText(listed map[string]bool, visit func(reflect.Value)) func(meeting.Field, reflect.Value) {
	visitUnlisted := func(v reflect.Value) {
		if !listed[v.String()] {
			visit(v)
		}
	}

	return func(field meeting.Field, v reflect.Value) {
		switch v.Type() {
		case reflect.TypeFor[meeting.Person]():
			if field != "representative" {
				visitUnlisted(nameField.In(v))
				visit(officeField.In(v))
			}
		case reflect.TypeFor[meeting.Party](), reflect.TypeFor[meeting.NewRegistration](),
			reflect.TypeFor[meeting.ProxyHolderPresenceMarked]():
			visitUnlisted(nameField.In(v))
		case reflect.TypeFor[string]():
			if slices.Contains(peopleFields, field) || field == "position" {
				visitUnlisted(v)
			}
		}
	}
}
