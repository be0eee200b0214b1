package export

import "thuky/meeting/paper"

// fitted is a paper as it is printed: in the smaller type that its country allows where that saves it a second page. The PDF's layout
// decides for all formats. It uses only the built-in fonts, so that a DOCX is the same on every computer.
func fitted(d paper.Document) paper.Document {
	const most = 60 // blocks and rows: more than one page holds in any type
	size := len(d.Body)
	for _, b := range d.Body {
		if t, ok := b.(paper.Table); ok {
			size += len(t.Rows)
		}
	}
	if size > most || edged(d) || check(d) != nil || onOnePage(d) {
		return d
	}
	small := d
	if small.Compact = true; onOnePage(small) {
		return small
	}
	if small.Body = all(d.Body, lowered); onOnePage(small) {
		return small
	}
	return d
}

// lowered is a block with less room in the rows that are filled in by hand: two lines become about one of a ruled pad, 7 to 8 mm.
func lowered(b paper.Block) paper.Block {
	if t, ok := b.(paper.Table); ok {
		t.Tall *= 0.7
		return t
	}
	return b
}

// onOnePage reports whether a paper has room on one page, with some left: a word processor breaks lines a little differently.
func onOnePage(d paper.Document) bool {
	const spare = 10 // points
	p := newPDF(d)
	p.flow.dry = true
	p.lay()
	return p.canvas.PageNo() == 1 && p.flow.y+spare <= p.flow.bottom()
}

// compact is a typography with text one point smaller, tables two, and less room around the title and for a signature. In Vietnamese
// the text stays within the sizes of the decree.
func compact(t typography) typography {
	t.body--
	t.builtIn, t.own = all(t.builtIn, tightened), all(t.own, tightened)
	return t
}

func tightened(s style) style {
	switch s.id {
	case styleTableText, styleWideTableText, styleWideTableHead:
		s.size = max(s.size-2, smallestType)
	case styleSigner:
		s.before = s.before * 3 / 4
	case styleTitle, styleNotice, styleCaption:
		s.before, s.after = s.before/3, s.after/2
	}
	return s
}

// smallestType is the size in points below which nothing is set.
const smallestType = 10

var compactVietnamese, compactBritish, compactAmerican = compact(vietnamese), compact(british), compact(american)
