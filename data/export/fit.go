package export

import "thuky/meeting/paper"

// fitToPages returns d as it is exported: with tables that fit the width of the
// page, and in smaller type if that saves a page.
func fitToPages(d paper.Document) paper.Document { return fitToOnePage(fitTablesToPage(d)) }

// fitToOnePage returns d in smaller type if that saves a second page, and d
// unchanged otherwise. It measures the PDF layout, whatever the format. It uses
// only the built-in fonts, so that a DOCX is the same on every computer.
// Annexes do not count, because each starts a new page anyway.
func fitToOnePage(d paper.Document) paper.Document {
	const maxSize = 60 // more blocks and rows than this never fit on one page
	size := len(d.Body)
	for _, b := range d.Body {
		if t, ok := b.(paper.Table); ok {
			size += len(t.Rows)
		}
	}
	if size > maxSize || isBallotSheetOrNamePlate(d) || checkDocument(d) != nil || fitsOnOnePage(d) {
		return d
	}
	small := d
	small.Compact = true
	if fitsOnOnePage(small) {
		return small
	}
	small.Body = mapSlice(d.Body, withShorterRows)
	if fitsOnOnePage(small) {
		return small
	}
	return d
}

// withShorterRows reduces the space for handwriting in the rows of b, if b is a
// table. A two-line row shrinks to 7 or 8 mm, about one line of a ruled pad.
func withShorterRows(b paper.Block) paper.Block {
	if t, ok := b.(paper.Table); ok {
		t.Tall *= 0.7
		return t
	}
	return b
}

// fitsOnOnePage reports whether d, without its annexes, fits on one page with a
// little space to spare, because word processors break lines slightly
// differently.
func fitsOnOnePage(d paper.Document) bool {
	const spare = 10 // points
	d.Annexes = nil
	p := newPDFRenderer(d)
	p.flow.dryRun = true
	p.layOutPages()
	return p.canvas.PageNo() == 1 && p.flow.y+spare <= p.flow.bottom()
}

// compactTypography returns t with text one point smaller, tables two points
// smaller, and less space around the title and for signatures. Vietnamese body
// text stays within the sizes that the law prescribes (NĐ 30/2020/NĐ-CP).
func compactTypography(t typography) typography {
	t.bodySize--
	t.builtInStyles, t.customStyles = mapSlice(t.builtInStyles, compactStyle), mapSlice(t.customStyles, compactStyle)
	return t
}

// compactStyle returns the smaller version of the paragraph style s, which is
// used to fit a document on one page.
func compactStyle(s style) style {
	switch s.id {
	case styleTableText, styleWideTableText, styleWideTableHead:
		s.size = max(s.size-2, minFontSize)
	case styleSigner:
		s.before = s.before * 3 / 4
	case styleTitle, styleNotice, styleCaption:
		s.before, s.after = s.before/3, s.after/2
	}
	return s
}

// minFontSize is the smallest font size of a compact style, in points.
const minFontSize = 10

var (
	compactVietnamese = compactTypography(vietnamese)
	compactParty      = compactTypography(party)
	compactBritish    = compactTypography(british)
	compactAmerican   = compactTypography(american)
)
