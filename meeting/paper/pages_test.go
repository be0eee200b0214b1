package paper_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting/paper"
)

// Package export lays out pages and imports paper, so only an external test can
// use it. This passes the check to the internal tests.
func init() { paper.PageFaults = findLayoutFlaws }

// findLayoutFlaws lays out d and returns the flaws of its pages. It skips
// ballot papers and name plates.
func findLayoutFlaws(d paper.Document) []string {
	if slices.ContainsFunc(d.Body, isSheetOrPlate) {
		return nil
	}
	return findPageFlaws(d, export.Pages(d))
}

func isSheetOrPlate(b paper.Block) bool {
	switch b.(type) {
	case paper.Sheet, paper.Plate:
		return true
	}
	return false
}

// findPageFlaws reports each page that ends with a heading, and a last page
// that has only the signatures.
func findPageFlaws(d paper.Document, pages []string) (found []string) {
	unsigned := d
	unsigned.Signatures, unsigned.Receivers = nil, nil
	last := pages[len(pages)-1]
	signatureLength := len(removeSpaces(export.Text(d))) - len(removeSpaces(export.Text(unsigned)))
	endsWithSignatures := len(d.Annexes) == 0
	if endsWithSignatures && len(removeSpaces(last)) <= signatureLength {
		found = append(found, "the last page has only: "+last)
	}
	for _, page := range pages {
		page = removeSpaces(page)
		for _, b := range d.Body {
			if h := headingOrCaption(b); h != "" && strings.HasSuffix(page, removeSpaces(h)) {
				found = append(found, "a page ends in: "+h)
			}
		}
	}
	return found
}

func headingOrCaption(b paper.Block) string {
	switch b := b.(type) {
	case paper.Heading:
		return b.Text
	case paper.Table:
		return b.Caption
	}
	return ""
}

func removeSpaces(s string) string { return strings.Join(strings.Fields(s), "") }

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
