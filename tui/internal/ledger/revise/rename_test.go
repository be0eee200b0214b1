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

// otherTextFields are the fields of event payloads whose text is not a person's name.
var otherTextFields = strings.Fields(`
	Addressee Agency Attached Authority Called City Cluster Code Date Decider Deputy Directions Due Excuse
	Field File Formerly Ground Group Head HeadOffice Honorific Instructions Kind Label LegalBasis Lines
	MastheadText Member Nature Note Notice Now Number Offer Office Official Origin Outcome PageFooter PageHeader Phone
	Place Pledge Position Problems Proposal ProposalDate ProposalNumber Purpose Question Reads Reason
	Receiver Seat Signatory Source Spoiled Submitter Sum Superior Symbol Text Time Title Topic Until Value
	Verb Was Words Old New Own Given Total Motion MeetingNoun DecidingBody Bracket
`)

// Every version of every event has a stored record, so a new field cannot avoid this test.
func TestRename_KnowsEveryTextField(t *testing.T) {
	files, err := filepath.Glob("../../../../meeting/testdata/*.jsonl")
	if err != nil || len(files) == 0 {
		t.Fatalf("no stored records: %v", err)
	}
	known, seen := slices.Concat(nameFields, peopleFields, otherTextFields), map[reflect.Type]bool{}
	var check func(typ reflect.Type, field string)
	check = func(typ reflect.Type, field string) {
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
				if f.IsExported() {
					check(f.Type, f.Name)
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
