package meeting

import (
	"bytes"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"testing"
)

// contextFields hold the other IDs in events, such as an agenda item. Striking such a thing
// does not strike the event.
var contextFields = []string{"Item", "Unit", "Before", "From", "Candidate", "Next", "Out", "Action", "Registration"}

func TestRelations_AreDeclaredByEveryEvent(t *testing.T) {
	for kind, decode := range decoders {
		b, err := decode([]byte("{}"))
		if err != nil {
			t.Fatalf("%s: %v", kind, err)
		}
		for field := range idFields(b) {
			if !slices.Contains(subjectFields, field) && !slices.Contains(contextFields, field) {
				t.Errorf("%s: add %s to subjectFields or contextFields", kind, field)
			}
		}
		if _, joins := b.(joiner); !joins && reflect.ValueOf(b).FieldByName("With").Kind() == reflect.Bool {
			t.Errorf("%s has the field With, but is no joiner", kind)
		}
	}
}

func TestVotesOpenedBy_KnowsEveryStoredEvent(t *testing.T) {
	paths, _ := filepath.Glob("testdata/every-*.jsonl")
	votes := 0
	for _, path := range paths {
		stored, _ := os.ReadFile(path) // the count of votes shows any failure
		var m Meeting
		for line := range bytes.Lines(stored) {
			if e, err := DecodeEvent(bytes.TrimSpace(line)); err != nil || m.Apply(e) != nil {
				t.Fatalf("%s: cannot load %s", path, line)
			}
		}
		var opened []ID
		for _, s := range m.InForce() {
			opened = append(opened, VotesOpenedBy(s.Body)...)
		}
		if !slices.EqualFunc(opened, m.Rounds, func(id ID, r *Round) bool { return id == r.ID }) {
			t.Errorf("%s has %d votes, but its events open %q", path, len(m.Rounds), opened)
		}
		votes += len(opened)
	}
	if votes == 0 {
		t.Error("no stored record has a vote")
	}
}
