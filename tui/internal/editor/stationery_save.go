package editor

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/editor/signers"
)

// An edit of the stationery is saved in the meeting's details or house style, so that other documents
// and the next meeting have it too. If it concerns only this meeting, it is saved as a rewording.

// A stationeryEdit is an entry of the stationery that the secretary may have changed.
type stationeryEdit struct {
	minutes.EntryState // without blank lines
	loaded             *minutes.Entry
}

// stationeryEdits returns the entries of the stationery that c may have changed.
func (c MinutesChange) stationeryEdits() (edits []stationeryEdit) {
	for _, s := range c.want {
		if !isStationery(s.ID) {
			continue
		}
		for _, e := range s.Entries {
			if loaded := c.readByKey()[e.Key]; loaded != nil {
				e.Lines = linesToStore(e)
				edits = append(edits, stationeryEdit{e, loaded})
			}
		}
	}
	return edits
}

// linesToStore returns the lines of e that are not blank, without emphasis or extra spaces. A
// recipient loses a leading dash, because the documents add their own.
func linesToStore(e minutes.EntryState) (lines []string) {
	for _, line := range e.Lines {
		if e.Key == entrykey.Recipients {
			line = strings.TrimLeft(line, "- ")
		}
		if line := name.Normalize(withoutEmphasis(line)); line != "" {
			lines = append(lines, line)
		}
	}
	return lines
}

// text returns the secretary's words as one line.
func (e stationeryEdit) text() string { return strings.Join(e.Lines, " ") }

// hasOwnWords reports whether e has words that differ from the generated ones.
func (e stationeryEdit) hasOwnWords() bool {
	return e.Lines != nil && !slices.Equal(e.Lines, e.loaded.GeneratedLines)
}

// isRewording reports whether the words of e concern only the minutes of m. A date does, and so
// does a list of recipients that names the meeting's guests.
func (e stationeryEdit) isRewording(m *meeting.Meeting) bool {
	switch {
	case !e.hasOwnWords():
		return false
	case e.loaded.Lines != nil:
		return true
	case e.Key == entrykey.PlaceDate:
		_, keepsDate := e.town(m)
		return !keepsDate
	case e.Key == entrykey.Recipients:
		listed := len(m.Info.Receiver)
		return listed > 0 && len(paper.MinutesStationery(m).Receivers) > listed
	}
	return false
}

// town returns the town in e, the letterhead's place and date, and reports whether the date is
// still that of m.
func (e stationeryEdit) town(m *meeting.Meeting) (town string, keepsDate bool) {
	generated := paper.MinutesStationery(m).Letterhead.PlaceDate
	date := strings.TrimPrefix(generated, cmp.Or(name.Normalize(m.Info.City), blankField)+", ")
	town, keepsDate = strings.CutSuffix(e.text(), ", "+date)
	return strings.Trim(town, "…, "), keepsDate
}

// stationeryWordings returns the edits that reword, leave out or restore parts of the stationery of m.
func (c MinutesChange) stationeryWordings(m *meeting.Meeting) (edits []meeting.EntryEdit) {
	for _, e := range c.stationeryEdits() {
		wording := meeting.EntryWording{Omit: e.Omit}
		if e.isRewording(m) {
			wording.Lines, wording.Was = e.Lines, e.loaded.GeneratedLines
		}
		isDetail := e.Key == entrykey.Superior || e.Key == entrykey.Number // deleting it empties the detail
		if !isDetail && !wording.Equal(m.Wording(e.Key)) {
			edits = append(edits, meeting.EntryEdit{Key: e.Key, EntryWording: wording})
		}
	}
	return edits
}

// StationeryPayloads returns the event payloads that save the edited stationery in the details and
// house style of m. Some may change nothing. The error explains a signature block that was not read.
func (c MinutesChange) StationeryPayloads(m *meeting.Meeting) (bodies []meeting.Body, err error) {
	info, style := m.Info, m.HouseStyle
	for _, e := range c.stationeryEdits() {
		switch {
		case !e.hasOwnWords() && !e.Omit:
		case e.Key == entrykey.Superior:
			info.Superior = e.text()
		case e.Key == entrykey.Number:
			info.Number, info.Symbol = readReference(e.text(), info.Symbol)
		case e.Omit, e.isRewording(m):
		case e.Key == entrykey.Letterhead:
			info.Agency = e.text()
		case e.Key == entrykey.Masthead:
			style.MastheadText = e.Lines
		case e.Key == entrykey.PlaceDate:
			info.City, _ = e.town(m)
		case e.Key == entrykey.Recipients:
			info.Receiver = e.Lines
		case e.Key == entrykey.Signatures:
			var list []meeting.Signer
			list, err = signers.Parse(m, strings.Join(e.Lines, "\n"))
			if list != nil {
				style = style.WithSignerList("minutes", list)
			}
		}
	}

	if info.City != m.Info.City || len(m.Info.Changes(info.Letterhead)) > 0 {
		bodies = append(bodies, m.ChangeInfo(info))
	}
	if !style.Equal(m.HouseStyle) {
		bodies = append(bodies, meeting.HouseStyleSet{HouseStyle: style})
	}
	return bodies, err
}

// referencePattern matches a line such as "Số: 05/BB-CTĐ1". Its groups are the number and its letters.
var referencePattern = lazy.Regexp(`^(?i:số:?|no\.?)? *(.*?)(?:[/-](\pL.*|` + blankField + `.*))?$`)

// readReference returns the number and the symbol that line gives. An empty line says that the
// minutes have no number, and keeps the old symbol.
func readReference(line, oldSymbol string) (number, symbol string) {
	if line == "" {
		return "-", oldSymbol
	}
	parts := referencePattern().FindStringSubmatch(line)
	number, symbol = strings.Trim(parts[1], "… "), strings.Trim(parts[2], "…/- ")
	if strings.Replace(symbol, "/", "-", 1) == oldSymbol { // the Party writes the same symbol with a slash
		symbol = oldSymbol
	}
	return number, symbol
}
