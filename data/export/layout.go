package export

import (
	"slices"
	"strings"

	"thuky/meeting/paper"
)

// This file lays out the text around a document's body, once for all formats.
// The renderers receive styled lines, and columns of such lines.

// A styledLine is a paragraph of plain text outside a document's body, such as
// a line of the letterhead. Two styles have no text, so text-only renderers
// skip them: styleRule is a horizontal rule, and styleAfterTable is a vertical
// gap.
type styledLine struct {
	style, text string
	balanced    bool    // centred, and wrapped into lines of similar length
	length      float64 // length of a rule, in points
	spaceAfter  float64 // space below a rule or a gap, in points
}

// A textColumn is a column of lines, such as one half of a letterhead.
type textColumn struct {
	width float64 // in millimetres
	lines []styledLine
}

// evenlyWrappedLine returns a slice with one paragraph of the given text and
// style, marked to wrap into lines of similar length. It returns nil if the
// text is empty.
func evenlyWrappedLine(style, text string) []styledLine {
	if text == "" {
		return nil
	}
	return []styledLine{{style: style, text: text, balanced: true}}
}

// letterheadRows returns the letterhead of d as rows of columns, or nil if d
// has none. In Vietnamese documents (NĐ 30/2020/NĐ-CP, Phụ lục I), the first
// row has the issuing agency on the left and the country's name on the right.
// The second has the document number, and the place and date. English and
// plain letterheads have one column.
func letterheadRows(d paper.Document) [][]textColumn {
	h, p := d.Letterhead, pageLayoutOf(d)
	if h == (paper.Letterhead{}) {
		return nil
	}
	superior, agency := evenlyWrappedLine(styleSuperior, h.Superior), evenlyWrappedLine(styleAgency, h.Agency)
	if !p.typography.followsDecree30 || d.Plain {
		number, date := evenlyWrappedLine(styleNumber, h.Number), evenlyWrappedLine(stylePlaceDate, h.PlaceDate)
		lines := slices.Concat(superior, agency, number, date)
		return [][]textColumn{{{p.textWidth(), lines}}}
	}
	left, right := p.letterheadWidths()
	issuer := slices.Concat(superior, agency, p.markBelowAgency(agency, left))
	rows := [][]textColumn{{{left, issuer}, {right, p.mastheadLines(right)}}}
	if h.Number != "" || h.PlaceDate != "" {
		number := styledLine{style: styleNumber, text: h.Number}
		date := styledLine{style: stylePlaceDate, text: h.PlaceDate}
		rows = append(rows, []textColumn{{left, []styledLine{number}}, {right, []styledLine{date}}})
	}
	return rows
}

// markBelowAgency returns the horizontal rule or asterisk that a letterhead has
// below the name of the issuing agency. The column's width is in millimetres.
// It returns nil if the agency has no lines.
func (p pageLayout) markBelowAgency(agency []styledLine, width float64) []styledLine {
	switch {
	case agency == nil:
		return nil
	case p.typography.isParty:
		return []styledLine{{style: styleMark, text: partyAgencyMark}}
	}
	return []styledLine{p.horizontalRuleBelow(agency, width, ruleFraction)}
}

// mastheadLines returns the top right of a Vietnamese letterhead: the name of
// the State and its motto, or the name of the Communist Party, above a
// horizontal rule. The column's width is in millimetres.
func (p pageLayout) mastheadLines(width float64) []styledLine {
	lines := slices.Concat(evenlyWrappedLine(styleNation, paper.StateName),
		evenlyWrappedLine(styleMotto, paper.StateMotto))
	if p.typography.isParty {
		lines = evenlyWrappedLine(styleNation, paper.PartyName)
	}
	return append(lines, p.horizontalRuleBelow(lines[len(lines)-1:], width, 1))
}

// titleLines returns the lines of the title, subject and notice of d.
func titleLines(d paper.Document) []styledLine {
	p := pageLayoutOf(d)
	subject := mapSlice(d.Subject, func(s string) styledLine {
		return styledLine{style: styleSubject, text: s, balanced: true}
	})
	lines := append(evenlyWrappedLine(styleTitle, d.Heading), subject...)
	// Separate the title from the body with a rule, or with a gap if there is
	// nothing to underline.
	const spaceBelow = 12
	rule := p.horizontalRuleBelow(subject, p.textWidth(), ruleFraction)
	switch {
	case rule.length > 0 && p.typography.isParty:
		lines = append(lines, styledLine{style: styleMark, text: partySubjectMark}, styledLine{style: styleAfterTable})
	case rule.length > 0 && p.typography.followsDecree30:
		rule.spaceAfter = spaceBelow
		lines = append(lines, rule)
	case d.Heading != "":
		lines = append(lines, styledLine{style: styleAfterTable, spaceAfter: spaceBelow})
	}
	if d.Notice != "" {
		lines = append(lines, styledLine{style: styleNotice, text: d.Notice})
	}
	return lines
}

// horizontalRuleBelow returns a horizontal rule to draw below some lines of
// text. Its length is the given fraction of the widest line after wrapping. The
// column's width is in millimetres.
func (p pageLayout) horizontalRuleBelow(lines []styledLine, width, fraction float64) styledLine {
	rule := styledLine{style: styleRule}
	for _, l := range lines {
		widest, _ := p.typography.measureEvenlyWrapped(l, mmToPoints(width))
		rule.length = max(rule.length, fraction*widest)
	}
	return rule
}

// columnPadding is the space, in points, on each side of a centred line. It
// keeps the line from touching the next column.
const columnPadding = 4.0

// widthSlack is the extra width, in points, allowed for a line, because a word
// processor may set it slightly wider than this package measures it.
const widthSlack = 2.0

// measureEvenlyWrapped returns the width of l when it is wrapped into lines of
// similar length in a column of maxWidth points, and whether it needs more than
// one line.
func (t *typography) measureEvenlyWrapped(l styledLine, maxWidth float64) (widest float64, wraps bool) {
	s, text := t.style(l.style), cleanText(l.text)
	count, _ := s.fontMetrics().measureWrapped(text, float64(s.size), maxWidth-2*columnPadding)
	return s.fontMetrics().narrowestWidthForSameLineCount(text, float64(s.size), maxWidth-2*columnPadding), count > 1
}

// signatureLines returns the lines of a signature block: the signer's office, a
// hint on how to sign, and last the name. The name's line is present even if it
// is blank, because its style reserves the space for the signature.
func (t *typography) signatureLines(s paper.Signature) []styledLine {
	var lines []styledLine
	if s.Authority != "" {
		lines = append(lines, styledLine{style: styleOffice, text: s.Authority})
	}
	office := styledLine{style: styleOffice, text: s.Office}
	if t.isParty {
		office.style = stylePlainOffice
	}
	lines = append(lines, office)
	if s.Hint != "" {
		lines = append(lines, styledLine{style: styleHint, text: s.Hint})
	}
	if s.Post != "" {
		return append(lines, styledLine{style: styleSigner, text: s.Post}, styledLine{style: styleOffice, text: s.Name})
	}
	return append(lines, styledLine{style: styleSigner, text: s.Name})
}

// recipientLines returns the heading and entries of the list of recipients of
// d, or nil if d has no recipients.
func recipientLines(d paper.Document) []styledLine {
	if len(d.Receivers) == 0 {
		return nil
	}
	typography := typographyOf(d)
	receivers := mapSlice(typography.formatRecipients(d.Receivers), func(s string) styledLine {
		return styledLine{style: styleRecipients, text: s}
	})
	return append([]styledLine{{style: styleRecipientsHeading, text: typography.recipientsHeading}}, receivers...)
}

// A headerFooter is the content of a page's header or footer.
type headerFooter struct {
	organisation string // printed on the left
	draft        string // draft mark, so that a loose page is recognisable
	draftAlign   paper.Align
	numbered     bool // whether the page number is printed

	// totalSeparator goes between the page number and the page count, which are
	// then printed on the right. If it is empty, the page number is centred.
	totalSeparator string
}

// headerFooterOf returns the header or footer for the first page of d, or for
// its later pages. In Vietnamese documents, page numbers start on the second
// page. Every English page shows the organisation, the page number and the page
// count.
func headerFooterOf(d paper.Document, first bool) headerFooter {
	p, content := pageLayoutOf(d), headerFooter{numbered: !d.Unpaged && !first, draftAlign: paper.Right}
	if showsDraftMark(d) && !first {
		content.draft = p.typography.draftMark
	}
	if p.typography.followsDecree30 || d.Unpaged || isBallotSheetOrNamePlate(d) {
		return content
	}
	content.numbered, content.totalSeparator, content.draftAlign = true, " of ", paper.Center
	maxWidth := mmToPoints(p.textWidth()) - 70 // leave space for the page number
	if content.draft != "" {
		maxWidth = mmToPoints(p.textWidth())/2 - 25
	}
	words := strings.Fields(cleanText(d.Letterhead.Agency))
	size := float64(p.typography.style(p.typography.headerFooterStyle).size)
	content.organisation = strings.Join(words, " ")
	for timesRegular.width(content.organisation, size) > maxWidth {
		words = words[:len(words)-1]
		content.organisation = strings.Join(words, " ") + "…"
	}
	return content
}
