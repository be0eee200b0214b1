package revise

import (
	"bytes"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
)

// otherTextFields are the JSON keys in event payloads whose text is not a person's name.
var otherTextFields = strings.Fields(`
	addressee agency attached authority called city cluster code date decider deputy directions due excuse field
	file formerly ground group head head_office honorific instructions kind label legal_basis lines masthead_text
	member nature note notice now number offer office official origin outcome page_footer page_header phone place
	pledge position problems proposal proposal_date proposal_number purpose question reads reason receiver seat
	signatory source spoiled submitter sum superior symbol text time title topic until value verb was words old
	new own given total motion meeting_noun deciding_body bracket yes no names document extension portrait
`)

// Every version of every event has a stored record, so a new field cannot avoid this test.
func TestRename_KnowsEveryTextField(t *testing.T) {
	files, err := filepath.Glob("../../../../meeting/testdata/*.jsonl")
	if err != nil || len(files) == 0 {
		t.Fatalf("no stored records: %v", err)
	}
	known, seen := slices.Concat(nameFields, peopleFields), map[reflect.Type]bool{}
	for _, key := range otherTextFields {
		known = append(known, meeting.Field(key))
	}
	var check func(typ reflect.Type, field meeting.Field)
	check = func(typ reflect.Type, field meeting.Field) {
		kind := typ.Kind()
		switch {
		case typ == reflect.TypeFor[string]() && !slices.Contains(known, field):
			known = append(known, field)
			t.Errorf("add the field %s to the lists in rename.go if it holds a name, or else to otherTextFields", field)
		case kind == reflect.Pointer, kind == reflect.Slice:
			check(typ.Elem(), field)
		case kind == reflect.Struct && !seen[typ]:
			seen[typ] = true
			for f := range typ.Fields() {
				if f.IsExported() && meeting.FieldOf(f) != "-" {
					check(f.Type, meeting.FieldOf(f))
				}
			}
		}
	}
	for _, file := range files {
		for _, step := range storedSteps(t, file) {
			check(reflect.TypeOf(step.Body), "")
		}
	}
}

func storedSteps(t *testing.T, file string) []meeting.Step {
	t.Helper()
	raw, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var m meeting.Meeting
	for line := range bytes.Lines(raw) {
		e, err := meeting.DecodeEvent(bytes.TrimSuffix(line, []byte("\n")))
		if err == nil {
			err = m.Apply(e)
		}
		if err != nil {
			t.Fatalf("%s: %v", file, err)
		}
	}
	return m.Trail()
}
