package ballots_test

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"thuky/data/ballots"
	"thuky/meeting/tally"
)

// The expected results were computed by an independent program.
func TestCount_MatchesReferenceResults(t *testing.T) {
	rules, err := filepath.Glob("testdata/count/*.rule.json")
	if err != nil || len(rules) != 60 {
		t.Fatalf("%d cases, want 60 (%v)", len(rules), err)
	}
	for _, path := range rules {
		stem := strings.TrimSuffix(path, ".rule.json")
		t.Run(filepath.Base(stem), func(t *testing.T) {
			title, rule, heads, err := ballots.ReadRule("rule.json", bytes.NewReader(mustReadFile(t, path)))
			if err != nil {
				t.Fatal(err)
			}
			got, err := ballots.Count("a.csv", bytes.NewReader(mustReadFile(t, stem+".csv")), title, rule, heads)
			if err != nil {
				t.Fatal(err)
			}
			var want tally.Verdict
			dec := json.NewDecoder(bytes.NewReader(mustReadFile(t, stem+".want.json")))
			dec.DisallowUnknownFields()
			if err := dec.Decode(&want); err != nil {
				t.Fatal(err)
			}
			if !reflect.DeepEqual(got.Verdict, want) {
				t.Errorf("got  %+v\nwant %+v", got, want)
			}
			gotJSON := decodeUntypedJSON(t, mustJSON(t, got.Verdict))
			wantJSON := decodeUntypedJSON(t, mustReadFile(t, stem+".want.json"))
			if !reflect.DeepEqual(gotJSON, wantJSON) {
				t.Errorf("as JSON:\ngot  %v\nwant %v", gotJSON, wantJSON)
			}
		})
	}
}

func mustReadFile(t *testing.T, path string) []byte {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func mustJSON(t *testing.T, v any) []byte {
	t.Helper()
	data, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// decodeUntypedJSON decodes data into maps and slices, so that a comparison
// detects missing and extra fields.
func decodeUntypedJSON(t *testing.T, data []byte) any {
	t.Helper()
	var v any
	if err := json.Unmarshal(data, &v); err != nil {
		t.Fatal(err)
	}
	return v
}
