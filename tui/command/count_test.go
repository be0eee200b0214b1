package command

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"thuky/data/fixture"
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
		var out bytes.Buffer
		status := Run([]string{"count", stem + ".csv", "--rule", rule, "--json"}, &out, io.Discard)
		var got, want map[string]any
		wantJSON := readFile(t, stem+".want.json")
		if err := errors.Join(json.Unmarshal(out.Bytes(), &got), json.Unmarshal(wantJSON, &want)); err != nil {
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

func TestCount_SaysHowItReadTheFile(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	table, rule := filepath.Join(dir, "a.csv"), filepath.Join(dir, "rule.json")
	fixture.Write(t, table, []byte("Timestamp,A [Ann],A [Ben],B [Cara],B [Dev]\nt,1,2,2,1\n"))
	fixture.Write(t, rule, []byte(`{"system": "irv"}`))
	for _, c := range []struct {
		columns, want string
		status        int
	}{
		{"", "--columns 2-3 (A [Ann]); --columns 4-5", exitBadInput},
		{"4-5", "Candidates (column 4-5): B [Cara]; B [Dev].\nIgnored columns: 1 “Timestamp”, 2 “A [Ann]”", exitOK},
		{"D", "“D” is not a column number", exitBadInput},
	} {
		var out, errOut strings.Builder
		status := Run([]string{"--lang", "en", "count", table, "--rule", rule, "--columns", c.columns}, &out, &errOut)
		if status != c.status || !strings.Contains(errOut.String(), c.want) {
			t.Errorf("--columns %q: status %d, standard error %q; want %d, %q",
				c.columns, status, &errOut, c.status, c.want)
		}
	}
}
