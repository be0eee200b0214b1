package papertest

import (
	"slices"
	"strings"
	"sync"
	"testing"

	"thuky/data/export"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/seeded"
)

// testsWithGolden is the set of tests that have compared a golden file.
var testsWithGolden sync.Map

// checkAllLayouts checks the page layout of every document of the meeting. It
// runs in exhaustive sweeps after each test that has a golden file, or after every test with
// -long.
func (h *Meeting) checkAllLayouts() {
	if _, has := testsWithGolden.Load(h.T); !seeded.Exhaustive() || (!has && !*seeded.Long) {
		return
	}
	for _, k := range paper.Kinds() {
		for _, d := range k.Build(h.M) {
			checkLayout(h.T, d)
		}
	}
}

func checkLayout(t *testing.T, d paper.Document) {
	t.Helper()
	for _, flaw := range findLayoutFlaws(d) {
		t.Errorf("%s: %s", d.File, flaw)
	}
}

// findLayoutFlaws lays out d and returns the flaws of its pages. It skips
// ballot papers and name plates.
func findLayoutFlaws(d paper.Document) []string {
	if slices.ContainsFunc(d.Body, isSheetOrPlate) {
		return nil
	}
	return FindPageFlaws(d, export.Pages(d))
}

func isSheetOrPlate(b document.Block) bool {
	switch b.(type) {
	case document.Sheet, document.Plate:
		return true
	}
	return false
}

// FindPageFlaws reports each page break that follows a heading. It also reports
// a last page of signatures alone, unless a caption there names the document.
func FindPageFlaws(d paper.Document, pages []string) (found []string) {
	unsigned := d
	unsigned.Signatures, unsigned.Receivers = nil, nil
	last := pages[len(pages)-1]
	signatureLength := len(removeSpaces(export.Text(d))) - len(removeSpaces(export.Text(unsigned)))
	endsWithSignatures := len(d.Annexes) == 0
	hasCaption := d.SignatureCaption != "" && strings.Contains(removeSpaces(last), removeSpaces(d.SignatureCaption))
	if endsWithSignatures && !hasCaption && len(removeSpaces(last)) <= signatureLength {
		found = append(found, "the last page has only: "+last)
	}
	for _, page := range pages[:len(pages)-1] {
		page = removeSpaces(page)
		for _, b := range d.Body {
			if h := headingOrCaption(b); h != "" && strings.HasSuffix(page, removeSpaces(h)) {
				found = append(found, "a page ends in: "+h)
			}
		}
	}
	return found
}

func headingOrCaption(b document.Block) string {
	switch b := b.(type) {
	case document.Heading:
		return b.Text
	case document.Table:
		return b.Caption
	}
	return ""
}

func removeSpaces(s string) string { return strings.Join(strings.Fields(s), "") }
