package revise

import (
	"reflect"

	"thuky/meeting"
)

// This file reads and changes the fields that event payloads have in common.

// These fields describe a person.
const (
	nameField   meeting.Field = "name"
	officeField meeting.Field = "office"
)

// visitValues calls visit with v and with each exported value within it. field is
// the innermost struct field that holds the value.
func visitValues(v reflect.Value, field meeting.Field, visit func(field meeting.Field, v reflect.Value)) {
	visit(field, v)
	switch v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() {
			visitValues(v.Elem(), field, visit)
		}
	case reflect.Slice:
		for i := range v.Len() {
			visitValues(v.Index(i), field, visit)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() {
				visitValues(v.Field(i), meeting.FieldOf(f), visit)
			}
		}
	}
}

// Mentions matches the entries that contain the given ID anywhere.
func Mentions(id meeting.ID) Match {
	return func(e meeting.Entry) (found bool) {
		if Is[meeting.Revised](e) {
			return false
		}
		visitValues(reflect.ValueOf(e.Body), "", func(_ meeting.Field, v reflect.Value) {
			found = found || (v.Type() == reflect.TypeFor[meeting.ID]() && v.String() == string(id))
		})
		return found
	}
}

// edited returns a deep copy of b in which edit has been able to set each value.
func edited(b meeting.Body, edit func(field meeting.Field, v reflect.Value)) meeting.Body {
	raw, _ := meeting.EncodeBody(b) // DecodeBody fails if this did
	fresh, err := meeting.DecodeBody(meeting.Event{Kind: b.Kind(), Body: raw})
	if err != nil {
		return b
	}
	v := reflect.New(reflect.TypeOf(fresh)).Elem()
	v.Set(reflect.ValueOf(fresh))
	visitValues(v, "", edit)
	return v.Interface().(meeting.Body)
}

// withID returns b with the given value in its ID field, if it has one.
func withID(b meeting.Body, id meeting.ID) meeting.Body {
	if meeting.FieldID(b, meeting.IDField) == "" || id == "" {
		return b
	}
	v := reflect.New(reflect.TypeOf(b)).Elem()
	v.Set(reflect.ValueOf(b))
	meeting.IDField.In(v).SetString(string(id))
	return v.Interface().(meeting.Body)
}

// copyChanges sets those fields of to in which after differs from before.
func copyChanges(before, after, to reflect.Value) {
	switch {
	case reflect.DeepEqual(before.Interface(), after.Interface()):
	case to.Kind() == reflect.Struct && to.Type().Field(0).IsExported():
		for i := range to.NumField() {
			if to.Field(i).CanSet() {
				copyChanges(before.Field(i), after.Field(i), to.Field(i))
			}
		}
	default:
		to.Set(after)
	}
}

// ReplaceID gives something another ID in every entry, so that it no longer counts as the same.
func (d *Draft) ReplaceID(old, replacement meeting.ID) {
	for i, e := range d.Entries {
		if !Mentions(old)(e) {
			continue
		}
		d.Entries[i].Body = edited(e.Body, func(_ meeting.Field, v reflect.Value) {
			if id, ok := reflect.TypeAssert[meeting.ID](v); ok && id == old {
				v.SetString(string(replacement))
			}
		})
	}
}

// editAll applies edit to each value of the type T in the matching entries.
func editAll[T any](entries []meeting.Entry, match Match, edit func(*T)) {
	for i, e := range entries {
		if match(e) {
			entries[i].Body = edited(e.Body, func(_ meeting.Field, v reflect.Value) {
				if v.Type() == reflect.TypeFor[T]() {
					edit(v.Addr().Interface().(*T))
				}
			})
		}
	}
}
