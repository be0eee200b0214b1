package revise

import (
	"reflect"
	"sync"

	"thuky/meeting"
)

// This file reads and changes the fields that event payloads have in common.

// These fields describe a person.
const (
	nameField   meeting.Field = "name"
	officeField meeting.Field = "office"
)

// visitValues calls visit with v and with each exported value within it, apart from the bytes and
// marks of a list. field is the innermost struct field that holds the value.
func visitValues(v reflect.Value, field meeting.Field, visit func(field meeting.Field, v reflect.Value)) {
	visit(field, v)
	switch v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() {
			visitValues(v.Elem(), field, visit)
		}
	case reflect.Slice:
		if v.Type().Elem().Kind() == reflect.Uint8 {
			return
		}
		for i := range v.Len() {
			visitValues(v.Index(i), field, visit)
		}
	case reflect.Struct:
		for _, f := range exportedFieldsOf(v.Type()) {
			visitValues(v.Field(f.index), f.key, visit)
		}
	}
}

// A structField is the position of a field in its struct, and its key in an event payload.
type structField struct {
	index int
	key   meeting.Field
}

// exportedFields holds the []structField of each reflect.Type, because a list of members repeats one
// type hundreds of times.
var exportedFields sync.Map

// exportedFieldsOf returns the exported fields of the struct type t.
func exportedFieldsOf(t reflect.Type) (fields []structField) {
	if known, ok := exportedFields.Load(t); ok {
		return known.([]structField)
	}

	for i := range t.NumField() {
		if f := t.Field(i); f.IsExported() {
			fields = append(fields, structField{i, meeting.FieldOf(f)})
		}
	}
	exportedFields.Store(t, fields)
	return fields
}

// Mentions matches the entries that contain the given ID anywhere.
func Mentions(id meeting.ID) Match {
	return func(e meeting.Entry) (found bool) {
		eachID(e, func(other meeting.ID) { found = found || other == id })
		return found
	}
}

// eachID calls visit with each ID in e, unless e is a correction.
func eachID(e meeting.Entry, visit func(meeting.ID)) {
	if Is[meeting.Revised](e) {
		return
	}
	visitValues(reflect.ValueOf(e.Body), "", func(_ meeting.Field, v reflect.Value) {
		if v.Type() == reflect.TypeFor[meeting.ID]() {
			visit(meeting.ID(v.String()))
		}
	})
}

// edited returns a deep copy of b in which edit has been able to set each value.
func edited(b meeting.Body, edit func(field meeting.Field, v reflect.Value)) meeting.Body {
	v := reflect.New(reflect.TypeOf(b)).Elem()
	v.Set(reflect.ValueOf(b))
	visitValues(v, "", unshare)
	visitValues(v, "", edit)
	return v.Interface().(meeting.Body)
}

// unshare makes v, if it is a pointer or a slice, refer to a shallow copy of its contents.
func unshare(_ meeting.Field, v reflect.Value) {
	switch {
	case v.Kind() == reflect.Pointer && !v.IsNil():
		own := reflect.New(v.Type().Elem())
		own.Elem().Set(v.Elem())
		v.Set(own)
	case v.Kind() == reflect.Slice && !v.IsNil():
		v.Set(reflect.AppendSlice(reflect.MakeSlice(v.Type(), 0, v.Len()), v))
	}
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
