package paper_test

import (
	"os"
	"regexp"
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/prose"
)

func TestKinds_AreComplete(t *testing.T) {
	names := map[string]bool{}
	for _, k := range paper.Kinds() {
		title, files := paper.Title(k.Name), paper.FileName(k.Name)
		if names[k.Name] || slices.Contains(slices.Concat(title[:], files[:]), "") {
			t.Errorf("%q is listed twice, or lacks a title or a file name", k.Name)
		}
		names[k.Name] = true
		for _, file := range files {
			if prose.Slug(file) != file {
				t.Errorf("%s: %q is not a file name in lower-case ASCII", k.Name, file)
			}
		}
	}
}

func TestTable_HasDistinctRanksAndValidSigners(t *testing.T) {
	source, err := os.ReadFile("table.go")
	ranks := regexp.MustCompile(`set: \w+, rank: \d+`).FindAllString(string(source), -1)
	slices.Sort(ranks)
	if err != nil || len(ranks) == 0 || len(slices.Compact(slices.Clone(ranks))) < len(ranks) {
		t.Errorf("two documents have the same rank in a set: %q, %v", ranks, err)
	}
	choosesSigners := func(name string) bool { return paper.Kind{Name: name}.SignerChoices() != nil }
	row := ""
	for _, field := range regexp.MustCompile(`(name|signedAs): "(.+?)"`).FindAllStringSubmatch(string(source), -1) {
		if field[1] == "name" {
			row = field[2]
		} else if choosesSigners(row) || !choosesSigners(field[2]) {
			t.Errorf("%s cannot share the signers of %q", row, field[2])
		}
	}
}

func TestKinds_GiveFileNameAndChosenSigners(t *testing.T) {
	m := papertest.NewFederation(t).M
	if d := paper.KindNamed("signin").Build(m)[0]; d.File != "attendance-sheet" ||
		d.Signatures[0].Office != "Secretary" {
		t.Errorf("without a choice of signers: %+v", d)
	}
	m.HouseStyle = m.HouseStyle.WithSigners("signin", meeting.ChairSigns)
	if got := paper.KindNamed("signin").Build(m)[0].Signatures; len(got) != 1 || got[0].Office != "Chair" {
		t.Errorf("signed by %+v, want the chair", got)
	}
}
