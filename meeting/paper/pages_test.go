package paper_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting/paper"
)

// Pages are made by export, which imports paper: only a test from outside can hand them in.
func init() { paper.PageFaults = pageFaults }

// pageFaults are the pages of a paper that nobody would sign: one that ends in a heading, and a last one that has only the signatures.
func pageFaults(d paper.Document) []string {
	if slices.ContainsFunc(d.Body, cutOrFolded) {
		return nil
	}
	return faultsOf(d, export.Pages(d))
}

func cutOrFolded(b paper.Block) bool {
	switch b.(type) {
	case paper.Sheet, paper.Plate:
		return true
	}
	return false
}

func faultsOf(d paper.Document, pages []string) (found []string) {
	bare := d
	bare.Signatures, bare.Receivers = nil, nil
	if last := pages[len(pages)-1]; len(packed(last)) <= len(packed(export.Text(d)))-len(packed(export.Text(bare))) {
		found = append(found, "the last page has only: "+last)
	}
	for _, page := range pages {
		page = packed(page)
		for _, b := range d.Body {
			if h := headingOf(b); h != "" && strings.HasSuffix(page, packed(h)) {
				found = append(found, "a page ends in: "+h)
			}
		}
	}
	return found
}

func headingOf(b paper.Block) string {
	switch b := b.(type) {
	case paper.Heading:
		return b.Text
	case paper.Table:
		return b.Caption
	}
	return ""
}

func packed(s string) string { return strings.Join(strings.Fields(s), "") }

func TestFaultsOfPagesAreFound(t *testing.T) {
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
		if got := faultsOf(d, strings.Split(pages, "|")); len(got) != want {
			t.Errorf("%q: %q", pages, got)
		}
	}
}
