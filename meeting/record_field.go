package meeting

import (
	"reflect"
	"strings"
	"sync"
)

// A Field identifies a field of an event payload by its JSON key. The key is stored and
// never changes, whereas the field's Go name may.
type Field string

// These fields hold an [ID], by which a payload refers to something.
const (
	IDField       Field = "id" // the thing that the event creates or replaces
	AmendsField   Field = "amends"
	DecisionField Field = "decision"
	ActionField   Field = "directive"
	GuestField    Field = "guest"
	HoldingField  Field = "holding"
	ItemField     Field = "item"
	NomineeField  Field = "nominee"
	OfField       Field = "of"
	OfficerField  Field = "officer"
	RoundField    Field = "round"
	SpeechField   Field = "speech"
	ElectionField Field = "title"
	UnitField     Field = "unit"
)

// FieldOf returns the Field that identifies f, or "" if f has no JSON key of its own.
func FieldOf(f reflect.StructField) Field {
	key, _, _ := strings.Cut(f.Tag.Get("json"), ",")
	return Field(key)
}

// In returns the value of f in the struct v, which may embed it. It returns the zero
// Value if there is no such field.
func (f Field) In(v reflect.Value) reflect.Value {
	field, ok := fieldsOf(v.Type())[f]
	if !ok {
		return reflect.Value{}
	}
	return v.FieldByIndex(field.Index)
}

// FieldID returns the ID in the given field of b, or "" if b has no such field of type ID.
func FieldID(b Body, f Field) ID {
	field, ok := fieldsOf(reflect.TypeOf(b))[f]
	if !ok || field.Type != reflect.TypeFor[ID]() {
		return ""
	}
	return ID(reflect.ValueOf(b).FieldByIndex(field.Index).String())
}

// idFieldCache maps the type of a payload to its idFields.
var idFieldCache sync.Map

// idFields returns the fields of b that have the type ID, in no particular order. The caller must not modify them.
func idFields(b Body) (fields []Field) {
	t := reflect.TypeOf(b)
	if known, ok := idFieldCache.Load(t); ok {
		return known.([]Field)
	}

	for f, field := range fieldsOf(t) {
		if field.Type == reflect.TypeFor[ID]() {
			fields = append(fields, f)
		}
	}
	idFieldCache.Store(t, fields)
	return fields
}

// fieldCache holds the results of fieldsOf by type.
var fieldCache sync.Map

// fieldsOf returns the visible fields of t that have a JSON key. It returns none unless t is a struct.
func fieldsOf(t reflect.Type) map[Field]reflect.StructField {
	if fields, known := fieldCache.Load(t); known {
		return fields.(map[Field]reflect.StructField)
	}

	fields := map[Field]reflect.StructField{}
	if t != nil && t.Kind() == reflect.Struct {
		for _, field := range reflect.VisibleFields(t) {
			if f := FieldOf(field); f != "" {
				fields[f] = field
			}
		}
	}
	fieldCache.Store(t, fields)
	return fields
}
