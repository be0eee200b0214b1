package papertest

import (
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting/paper"
)

func TestFindPageFlaws(t *testing.T) {
	d := paper.Document{
		Body: []paper.Block{
			paper.Text("Opened."), paper.Heading{Level: 2, Text: "1. Fees"}, paper.Text("Raised."),
		},
		Signatures: []paper.Signature{{Office: "Chair", Name: "Ann"}},
	}
	for pages, want := range map[string]int{
		strings.Join(export.Pages(d), "|"):  0,
		"Opened.|1. Fees Raised. Chair Ann": 0,
		"Opened. 1. Fees|Raised. Chair Ann": 1,
		"Opened. 1. Fees Raised.|Chair Ann": 1,
	} {
		if got := findPageFlaws(d, strings.Split(pages, "|")); len(got) != want {
			t.Errorf("%q: %q", pages, got)
		}
	}
}
