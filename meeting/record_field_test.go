package meeting

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"testing"
)

func TestFieldID_FindsStoredKeys(t *testing.T) {
	files, err := filepath.Glob("testdata/*.jsonl")
	if err != nil {
		t.Fatal(err)
	}

	found := map[Field]bool{}
	for _, file := range files {
		record, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for line := range bytes.Lines(record) {
			var stored struct {
				Kind string
				Body json.RawMessage
			}
			var values map[Field]json.RawMessage
			if json.Unmarshal(line, &stored) != nil || json.Unmarshal(stored.Body, &values) != nil {
				t.Fatalf("%s: cannot read %s", file, line)
			}
			b, err := DecodeBody(Event{Kind: stored.Kind, Body: stored.Body})
			if err != nil {
				t.Fatalf("%s: %v", file, err)
			}

			for _, f := range idFields(b) {
				var want ID
				_ = json.Unmarshal(values[f], &want) // an omitted key leaves it empty
				if got := FieldID(b, f); got != want {
					t.Errorf("%s: %s has the %s %q, want %q", file, stored.Kind, f, got, want)
				}
				found[f] = found[f] || want != ""
			}
		}
	}

	for _, f := range append([]Field{ItemField, UnitField}, subjectFields...) {
		if !found[f] {
			t.Errorf("no stored event has an ID under the key %q", f)
		}
	}
}

func TestNamedRule_ReadsAndWritesStoredForm(t *testing.T) {
	const stored = `{"Name":"Kite Club","Year":2024,"Rule":{"method":"hands","base":"present","threshold":"1/2",` +
		`"strict":true,"quota":0,"marks":0,"blank":"valid","both":"paper","sealed":false,"recuse":false,"ties":null,` +
		`"source":""},"Ceiling":{"share":"1/5","source":"Rule 4"},"Outdated":"replaced"}`
	var p NamedRule
	if err := json.Unmarshal([]byte(stored), &p); err != nil {
		t.Fatal(err)
	}
	if again, err := json.Marshal(p); err != nil || string(again) != stored {
		t.Errorf("the rule is stored as %s (%v), want %s", again, err, stored)
	}
}
