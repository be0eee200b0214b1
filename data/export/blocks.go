package export

import (
	"slices"
	"strings"

	"thuky/meeting/paper"
)

// What stands around the body of a paper is decided here, once for all renderers: they get lines of a style, and columns of them.

// line is a paragraph of plain text outside the body. One in styleRule is a rule and one in styleAfterTable a gap: they have no
// text, so that renderers which only tell words pass them by.
type line struct {
	style, text string
	balanced    bool    // centred, and broken into lines of about one length
	length      float64 // of a rule, in points
	after       float64 // room below a rule or a gap, in points
}

// textColumn is lines that stand beside others.
type textColumn struct {
	width float64 // in millimetres
	lines []line
}

// balanced gives a balanced line, if there is a text for it.
func balanced(style, text string) []line {
	if text == "" {
		return nil
	}
	return []line{{style: style, text: text, balanced: true}}
}

// letterheadRows are the rows of the letterhead; none where a paper has none. By the decree the agency stands on the left of the
// nation, and the number and the place and date share a row below (NĐ 30/2020/NĐ-CP, Phụ lục I). Elsewhere it is one column.
func letterheadRows(d paper.Document) [][]textColumn {
	h, p := d.Letterhead, pageOf(d)
	if h == (paper.Letterhead{}) {
		return nil
	}
	superior, agency := balanced(styleSuperior, h.Superior), balanced(styleAgency, h.Agency)
	if !p.look.decree {
		lines := slices.Concat(superior, agency, balanced(styleNumber, h.Number), balanced(stylePlaceDate, h.PlaceDate))
		return [][]textColumn{{{p.room(), lines}}}
	}
	left, right := p.letterhead()
	if agency != nil {
		agency = append(agency, p.ruleBelow(agency, left, ruleShare))
	}
	state := balanced(styleMotto, motto)
	state = append(state, p.ruleBelow(state, right, 1))
	rows := [][]textColumn{
		{{left, append(superior, agency...)}, {right, append(balanced(styleNation, nation), state...)}},
	}
	if h.Number != "" || h.PlaceDate != "" {
		number, date := line{style: styleNumber, text: h.Number}, line{style: stylePlaceDate, text: h.PlaceDate}
		rows = append(rows, []textColumn{{left, []line{number}}, {right, []line{date}}})
	}
	return rows
}

// titleLines are the name of the paper, what it is about, and the notice.
func titleLines(d paper.Document) []line {
	p := pageOf(d)
	subject := all(d.Subject, func(s string) line { return line{style: styleSubject, text: s, balanced: true} })
	lines := append(balanced(styleTitle, d.Heading), subject...)
	// The rule, or a gap where there is nothing to underline, keeps the body at its distance.
	const below = 12
	if rule := p.ruleBelow(subject, p.room(), ruleShare); rule.length > 0 && p.look.decree {
		rule.after = below
		lines = append(lines, rule)
	} else if d.Heading != "" {
		lines = append(lines, line{style: styleAfterTable, after: below})
	}
	if d.Notice != "" {
		lines = append(lines, line{style: styleNotice, text: d.Notice})
	}
	return lines
}

// ruleBelow is a rule as long as a share of the widest of some lines, in a column of width millimetres.
func (p page) ruleBelow(lines []line, width, share float64) line {
	rule := line{style: styleRule}
	for _, l := range lines {
		widest, _ := p.look.measure(l, points(width))
		rule.length = max(rule.length, share*widest)
	}
	return rule
}

// apart is the room in points that lines in the middle of a column leave on both sides of it, lest they touch what stands
// beside it.
const apart = 4.0

// play is the room in points left to a line that another program may set a little wider than measured here.
const play = 2.0

// measure tells how wide a balanced line is in a column of room points, and whether it has to be broken there.
func (t *typography) measure(l line, room float64) (widest float64, broken bool) {
	s, text := t.style(l.style), clean(l.text)
	count, _ := s.face().wrap(text, float64(s.size), room-2*apart)
	return s.face().balance(text, float64(s.size), room-2*apart), count > 1
}

// signatureLines are a signatory's place: the office, how to sign, and last the name. Its style keeps the room for the signature
// above it, also where the name is left to be written by hand.
func signatureLines(s paper.Signature) []line {
	var lines []line
	if s.Authority != "" {
		lines = append(lines, line{style: styleOffice, text: s.Authority})
	}
	lines = append(lines, line{style: styleOffice, text: s.Office})
	if s.Hint != "" {
		lines = append(lines, line{style: styleHint, text: s.Hint})
	}
	if s.Post != "" {
		return append(lines, line{style: styleSigner, text: s.Post}, line{style: styleOffice, text: s.Name})
	}
	return append(lines, line{style: styleSigner, text: s.Name})
}

// sentToLines are the list of receivers under its heading, if there is one.
func sentToLines(d paper.Document) []line {
	if len(d.Receivers) == 0 {
		return nil
	}
	look := typographyOf(d)
	receivers := all(look.receiverLines(d.Receivers), func(s string) line {
		return line{style: styleReceivers, text: s}
	})
	return append([]line{{style: styleSentTo, text: look.sentTo}}, receivers...)
}

// runningLine is what stands in the margin of a page.
type runningLine struct {
	body     string // on the left
	draft    string // a loose page still says what it is
	draftAt  paper.Align
	numbered bool   // in the middle, unless of follows it
	of       string // between the number and that of all pages, on the right
}

// runningOf is that of the first page of a paper, or of a later one. By the decree pages are numbered from the second on; an English one
// says whose it is, and which of how many.
func runningOf(d paper.Document, first bool) runningLine {
	p, m := pageOf(d), runningLine{numbered: !d.Unpaged && !first, draftAt: paper.Right}
	if headedDraft(d) && !first {
		m.draft = p.look.draft
	}
	if p.look.decree || d.Unpaged || edged(d) {
		return m
	}
	m.numbered, m.of, m.draftAt = true, " of ", paper.Center
	room := points(p.room()) - 70 // beside the number
	if m.draft != "" {
		room = points(p.room())/2 - 25
	}
	words, size := strings.Fields(clean(d.Letterhead.Agency)), float64(p.look.style(p.look.running).size)
	for m.body = strings.Join(words, " "); timesRegular.width(m.body, size) > room; m.body = strings.Join(words, " ") + "…" {
		words = words[:len(words)-1]
	}
	return m
}
