package papertest_test

import (
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/papertest"
)

func TestFindPageFlaws(t *testing.T) {
	d := paper.Document{
		Body: []document.Block{
			document.Text("Opened."), document.Heading{Level: 2, Text: "1. Fees"}, document.Text("Raised."),
		},
		Signatures: []document.Signature{{Office: "Chair", Name: "Ann"}},
	}
	for pages, want := range map[string]int{
		strings.Join(export.Pages(d), "|"):  0,
		"Opened.|1. Fees Raised. Chair Ann": 0,
		"Opened. 1. Fees|Raised. Chair Ann": 1,
		"Opened. 1. Fees Raised.|Chair Ann": 1,
	} {
		if got := papertest.FindPageFlaws(d, strings.Split(pages, "|")); len(got) != want {
			t.Errorf("%q: %q", pages, got)
		}
	}
}
