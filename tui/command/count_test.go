package command

import (
	"encoding/json"
	"errors"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
)

// The expected results come from an independent program. The exit status must
// show whether the numbers of ballot papers balance.
func TestCount_MatchesReferenceResults(t *testing.T) {
	t.Parallel()
	rules, err := filepath.Glob("../../data/ballots/testdata/count/*.rule.json")
	if err != nil || len(rules) != 60 {
		t.Fatalf("%d cases, want 60 (%v)", len(rules), err)
	}
	statuses := map[int]int{}
	for _, rule := range rules {
		stem := strings.TrimSuffix(rule, ".rule.json")
		out, status := runThuky(t, "count", stem+".csv", "--rule", rule, "--json")
		var got, want map[string]any
		wantJSON := readFile(t, stem+".want.json")
		if err := errors.Join(json.Unmarshal([]byte(out), &got), json.Unmarshal(wantJSON, &want)); err != nil {
			t.Fatalf("%s: %v", stem, err)
		}
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got\n%v\nwant\n%v", stem, got, want)
		}
		if wantStatus := map[any]int{true: exitOK, false: exitCheckFailed}[want["balanced"]]; status != wantStatus {
			t.Errorf("%s: exit status %d, want %d", stem, status, wantStatus)
		}
		statuses[status]++
	}
	if statuses[exitOK] == 0 || statuses[exitCheckFailed] == 0 {
		t.Errorf("only one kind of case: %v", statuses)
	}
}
