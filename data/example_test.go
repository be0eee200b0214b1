package data

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"thuky/data/backup"
	"thuky/data/ballots"
	"thuky/data/place"
)

// example is a block of the page that shows a file: its name and its content.
var example = regexp.MustCompile("(?ms)^```\\w+ (\\S+)\n(.*?)^```$")

// The files that the page shows are taken as it says.
func TestExamplesOfThePage(t *testing.T) {
	var page []byte
	for _, name := range []string{"importing.md", "templates.md", "file-formats.md"} {
		content, err := os.ReadFile(filepath.Join("../tui/docs", name))
		must(t, err)
		page = append(page, content...)
	}
	dir := t.TempDir()
	for _, file := range example.FindAllSubmatch(page, -1) {
		must(t, os.WriteFile(filepath.Join(dir, string(file[1])), file[2], 0o600))
	}
	desk := Backend{Keeper: backup.Keep(openAt(t, filepath.Join(dir, "thuky.db")))}

	members, err := desk.Roster(filepath.Join(dir, "members.csv"), "auto", "")
	if err != nil || len(members.Rows) != 2 || len(members.Rows[0].Problems)+len(members.Rows[1].Problems) > 0 {
		t.Errorf("members.csv: %+v, %v", members.Rows, err)
	}
	v, err := ballots.CountFiles(filepath.Join(dir, "ballots.csv"), filepath.Join(dir, "rule.json"))
	if err != nil || !slices.Equal(v.Elected, []string{"Ann"}) || v.Open != 1 || v.Names[0].Needed != 3 || v.Invalid != 2 {
		t.Errorf("ballots.csv: %+v, %v", v, err)
	}
	agendas, err := desk.Agendas()
	if err != nil || len(agendas) != 1 || agendas[0].Key != "directors" || agendas[0].Ballots[0].Rule.Rule.Base != "cast" {
		t.Errorf("agenda.toml: %+v, %v", agendas, err)
	}
	if rules, err := desk.Rules(); err != nil || len(rules) != 1 {
		t.Errorf("rules.toml: %+v, %v", rules, err)
	}
	if words, _, made, err := desk.Phrases(); err != nil || made || len(words) != 1 {
		t.Errorf("phrases.toml: %v, %v", words, err)
	}
	chosen, err := os.ReadFile(filepath.Join(dir, "preferences.json"))
	must(t, err)
	strict := json.NewDecoder(bytes.NewReader(chosen))
	strict.DisallowUnknownFields()
	must(t, strict.Decode(&place.Preferences{}))
}
