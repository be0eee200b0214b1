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
	"thuky/meeting/tally/graded"
)

// exampleBlock matches a code block of the manual that shows a file, and
// captures its name and contents.
var exampleBlock = regexp.MustCompile("(?ms)^```\\w+ (\\S+)\n(.*?)^```$")

// The example files in the manual must behave as it describes.
func TestManual_ExampleFilesWork(t *testing.T) {
	var page []byte
	for _, name := range []string{
		"meetings/importing.md", "reference/templates.md", "reference/file-formats.md", "voting/count-from-a-file.md",
	} {
		content, err := os.ReadFile(filepath.Join("../tui/docs", name))
		must(t, err)
		page = append(page, content...)
	}
	dir := t.TempDir()
	for _, file := range exampleBlock.FindAllSubmatch(page, -1) {
		must(t, os.WriteFile(filepath.Join(dir, string(file[1])), file[2], 0o600))
	}
	be := Backend{Keeper: backup.NewKeeper(openAt(t, filepath.Join(dir, "thuky.db")))}

	members, err := be.Roster(filepath.Join(dir, "members.csv"), "auto", "")
	if err != nil || len(members.Rows) != 2 || len(members.Rows[0].Problems)+len(members.Rows[1].Problems) > 0 {
		t.Errorf("members.csv: %+v, %v", members.Rows, err)
	}
	v, err := ballots.Layout{}.CountFiles(filepath.Join(dir, "ballots.csv"), filepath.Join(dir, "rule.json"))
	if err != nil {
		t.Fatalf("ballots.csv: %v", err)
	}
	if !slices.Equal(v.Elected, []string{"Ann"}) || v.Open != 1 || v.Names[0].Needed != 3 || v.Invalid != 2 {
		t.Errorf("ballots.csv: %+v", v)
	}
	v, err = ballots.Layout{}.CountFiles(filepath.Join(dir, "grades.csv"), filepath.Join(dir, "grades.json"))
	must(t, err)
	grades, err := graded.DecodeCandidateGrades(v.Verdict)
	must(t, err)
	if l := grades.Lines; l[0].Level != graded.Top || !l[1].IsDemotedByTopGradeLimit() || l[2].Level != 3 {
		t.Errorf("grades.csv: %+v", grades)
	}
	agendas, err := be.Agendas()
	if err != nil || len(agendas) != 1 {
		t.Fatalf("agenda.toml: %+v, %v", agendas, err)
	}
	if agendas[0].Key != "directors" || agendas[0].Ballots[0].Rule.Rule.Base != "cast" {
		t.Errorf("agenda.toml: %+v", agendas)
	}
	if rules, err := be.Rules(); err != nil || len(rules) != 1 {
		t.Errorf("rules.toml: %+v, %v", rules, err)
	}
	if words, _, made, err := be.Phrases(); err != nil || made || len(words) != 1 {
		t.Errorf("phrases.toml: %v, %v", words, err)
	}
	chosen, err := os.ReadFile(filepath.Join(dir, "preferences.json"))
	must(t, err)
	strict := json.NewDecoder(bytes.NewReader(chosen))
	strict.DisallowUnknownFields()
	must(t, strict.Decode(&place.Preferences{}))
}
