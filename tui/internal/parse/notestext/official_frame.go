package notestext

import (
	"slices"
	"strings"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/parse/letterhead"
)

// maxFrameLines is the most lines that a masthead or a block of signatures has.
const maxFrameLines = 12

// signers matches text converted by name.Search.
var signers = lazy.Regexp(`^(?:(?:thu k[yi]|chu toa|chu tri|nguoi (?:ghi|lap|chu tri))` +
	`(?: bien ban| cuoc hop| hoi nghi| dai hoi)? ?)+$|^tm `)

var issueDate = lazy.Regexp(`(?i)ngày \d+ tháng \d+ năm \d{4}|ngày \d+/\d+/\d{4}`)

// leaveOutOfficialFrame leaves out the masthead and signatures of minutes in the official
// Vietnamese form, because the page prints its own. It returns the words that date the
// masthead, which are empty if there are none.
func (d *Draft) leaveOutOfficialFrame() (issued Line) {
	end := d.endOfMasthead()
	if end == 0 {
		return issued
	}
	d.SetRole(0, end-1, LeftOut)
	for _, l := range d.Lines[:end] {
		if date := issueDate().FindString(l.Words()); date != "" && l.Role == LeftOut {
			issued.Source = date
		}
	}
	for i := end; i < len(d.Lines); i++ {
		d.SetRole(i, d.endOfSignatures(i)-1, LeftOut)
	}
	return issued
}

// endOfMasthead returns the index after the masthead, or 0 if there is none. A masthead has the
// national motto, and is everything above the title, or else a first table.
func (d *Draft) endOfMasthead() int {
	top := d.Lines[:min(len(d.Lines), maxFrameLines)]
	at := slices.IndexFunc(top, func(l Line) bool { return letterhead.HasMotto(l.Source) })
	title := slices.IndexFunc(top, Line.namesDocument)
	switch {
	case at >= 0 && title > at && !slices.ContainsFunc(top[:title], Line.isBusiness):
		return title
	case at == 0 && top[0].isRow():
		return d.endOfTable(0)
	}
	return 0
}

// endOfSignatures returns the index after the signatures or recipients that start at first, or
// first if none do. They are a small table, which an annex may follow, or the last few short lines.
func (d *Draft) endOfSignatures(first int) int {
	const maxRows = 5
	l, rest := d.Lines[first], d.Lines[first:]
	if l.isRow() {
		cells := slices.DeleteFunc(label.Cells(l.Source), func(cell string) bool { return cell == "" })
		startsTable := l.afterGap || !d.Lines[first-1].isRow()
		isOther := func(cell string) bool { return !headsSignature(cell) }
		if !startsTable || !slices.ContainsFunc(cells, headsSignature) {
			return first
		}
		end := d.endOfTable(first)
		isLastPair := end == len(d.Lines) && len(cells) == 2 && headsSignature(cells[0]) // the other signs by office
		if end-first <= maxRows && (isLastPair || !slices.ContainsFunc(cells, isOther)) {
			return end
		}
	} else if len(rest) <= maxFrameLines && headsSignature(l.Words()) && !slices.ContainsFunc(rest, Line.isBusiness) {
		return len(d.Lines)
	}
	return first
}

// headsSignature reports whether s starts with the office of a signer, or with "Nơi nhận".
func headsSignature(s string) bool {
	if end := strings.IndexAny(s, ";("); end >= 0 {
		s = s[:end]
	}
	words := name.Search(s)
	return strings.HasPrefix(words, "noi nhan") || (signers().MatchString(words) && !strings.Contains(s, ":"))
}

// isBusiness reports whether l has a label, a number or a sentence, unlike the lines of a frame.
func (l Line) isBusiness() bool {
	isSentence := !l.isListed() && strings.HasSuffix(l.Words(), ".") && !headsSignature(l.Words())
	isProse := !l.isRow() && (isSentence || !isShort(l.Source) || l.serial().value > 0)
	return l.Role.IsRecorded() || (l.Role != Private && isProse)
}
