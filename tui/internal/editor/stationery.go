package editor

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/tui/internal/editor/signers"
	"thuky/tui/internal/text"
)

// The letterhead and the signature blocks are the stationery. Only the editor has sections for
// them, which hold no typed text. Their words are saved in the meeting's details and house style,
// so that other documents and the next meeting have them too.

const (
	letterheadSection meeting.SectionID = "letterhead"
	signatureSection  meeting.SectionID = "signatures"
)

// The keys of the rows of the letterhead. The row of the organisation has [meeting.LetterheadKey],
// and deleting it leaves out the whole letterhead.
const (
	superiorKey  = "letterhead/superior"
	numberKey    = "letterhead/number"
	placeDateKey = "letterhead/place"
)

// blankField is the place for a detail that is to be written by hand.
const blankField = "……"

var (
	sectionsBesideStationery = map[meeting.SectionID]meeting.SectionID{
		letterheadSection: meeting.HeadSection, signatureSection: meeting.EndSection,
	}
	stationeryLabels = map[meeting.SectionID]lang.Text{
		letterheadSection: text.StationeryLetterhead, signatureSection: text.StationerySignatures,
	}
)

func isStationery(s meeting.SectionID) bool { return s == letterheadSection || s == signatureSection }

// WithStationery returns the sections of the minutes of m with their letterhead and signatures.
func WithStationery(m *meeting.Meeting, sections []paper.Section) []paper.Section {
	d := paper.MinutesStationery(m)
	head, foot := paper.Section{ID: letterheadSection}, paper.Section{ID: signatureSection}
	add := func(s *paper.Section, key meeting.EntryKey, lines ...string) {
		e := paper.Entry{EntryState: paper.EntryState{Key: key, Omit: m.Wording(key).Omit}, Printed: []paper.Block{}}
		e.GeneratedLines = slices.DeleteFunc(lines, func(line string) bool { return line == "" })
		if e.Omit {
			e.GeneratedLines = []string{blankField}
		}
		if len(e.GeneratedLines) > 0 {
			s.Entries = append(s.Entries, e)
		}
	}
	// The letterhead prints in capitals, which the secretary's own spelling must not take on.
	asTyped := func(printed, typed string) string {
		if printed == "" || printed == blankField {
			return printed
		}
		return name.Normalize(typed)
	}
	add(&head, superiorKey, asTyped(d.Letterhead.Superior, m.Info.Superior))
	add(&head, meeting.LetterheadKey, asTyped(d.Letterhead.Agency, cmp.Or(m.Info.Agency, m.Info.Cluster)))
	add(&head, numberKey, d.Letterhead.Number)
	add(&head, placeDateKey, d.Letterhead.PlaceDate)
	var blocks []string
	for _, s := range d.Signatures {
		blocks = append(blocks, signers.Line(name.Normalize(s.Authority+" "+s.Office), s.Name))
	}
	add(&foot, meeting.SignaturesKey, blocks...)

	end := slices.IndexFunc(sections, func(s paper.Section) bool { return s.ID == meeting.AnnexSection })
	if end < 0 {
		end = len(sections)
	}
	all := slices.Concat([]paper.Section{head}, sections[:end], []paper.Section{foot}, sections[end:])
	return slices.DeleteFunc(all, func(s paper.Section) bool { return isStationery(s.ID) && s.Entries == nil })
}

// titleRow returns the index of the first row below the letterhead.
func (b *Buffer) titleRow() int {
	return slices.IndexFunc(b.rows, func(r row) bool { return r.section != letterheadSection })
}

// leaveStationery moves the cursor from the letterhead or the signatures to a blank line at the
// end of the nearest section. It reports false, and does nothing, if the cursor is elsewhere.
func (b *Buffer) leaveStationery() (moved bool) {
	if !isStationery(b.cursorRow().section) {
		return false
	}
	end := b.endBesideStationery(b.cursor.row)
	if !b.rows[end-1].isBlankText() {
		b.rows = slices.Insert(b.rows, end, row{entry: b.rows[end-1].entry})
		end++
	}
	b.placeCursor(position{row: end - 1})
	return true
}

// moveTextOutOfStationery moves any private note or typed text from the letterhead or the signatures
// to the end of the nearest section, where it can be saved.
func (b *Buffer) moveTextOutOfStationery() {
	for {
		at := slices.IndexFunc(b.rows, func(r row) bool { return r.origin == typed && isStationery(r.section) })
		if at < 0 {
			return
		}
		_, end := b.rowRangeOfEntry(at)
		target := b.endBesideStationery(at)
		section := b.rows[target-1].section
		b.moveToSection(at, end, section)
		b.relocateRows(at, end, target)
		_, end = b.rowRangeOfSection(b.firstRowOfSection(section))
		b.endSectionWithText(end)
	}
}

// endBesideStationery returns the index after the last row of the section that follows the letterhead,
// or precedes the signatures. index is a row of one of those.
func (b *Buffer) endBesideStationery(index int) int {
	from, to := b.rowRangeOfSection(index)
	if b.rows[index].section == letterheadSection {
		_, from = b.rowRangeOfSection(to)
	}
	return from
}

// editedStationery returns the rows of the stationery that c may have changed.
func (c MinutesChange) editedStationery() (states []paper.EntryState) {
	for _, s := range c.want {
		if isStationery(s.ID) {
			states = append(states, s.Entries...)
		}
	}
	return states
}

// stationeryOmissions returns the edits that leave out or restore the letterhead or the signatures.
func (c MinutesChange) stationeryOmissions(m *meeting.Meeting) (edits []meeting.EntryEdit) {
	for _, e := range c.editedStationery() {
		isWhole := e.Key == meeting.LetterheadKey || e.Key == meeting.SignaturesKey
		if isWhole && e.Omit != m.Wording(e.Key).Omit {
			edits = append(edits, meeting.EntryEdit{Key: e.Key, EntryWording: meeting.EntryWording{Omit: e.Omit}})
		}
	}
	return edits
}

// StationeryPayloads returns the event payloads that save the edited letterhead and signatures of
// m, some of which may change nothing. The error explains an edit that has no place in them.
func (c MinutesChange) StationeryPayloads(m *meeting.Meeting) (bodies []meeting.Body, err error) {
	info, style := m.Info, m.HouseStyle
	for _, e := range c.editedStationery() {
		_, saved := paper.FindEntry(c.read, e.Key)
		isUnchanged := saved == nil || slices.Equal(e.Lines, saved.GeneratedLines) || (e.Lines == nil && !e.Omit)
		line := name.Normalize(strings.Join(e.Lines, " "))
		switch {
		case isUnchanged:
		case e.Key == superiorKey:
			info.Superior = line
		case e.Key == numberKey:
			info.Number, info.Symbol = readReference(line, info.Symbol)
		case e.Key == placeDateKey:
			err = cmp.Or(err, readPlace(line, saved.GeneratedLines[0], &info, &style))
		case e.Omit:
		case e.Key == meeting.LetterheadKey:
			info.Agency = line
		default:
			list, unread := signers.Parse(m, strings.Join(e.Lines, "\n"))
			if unread == nil || list != nil {
				style = style.WithSignerList("minutes", list)
			}
			err = cmp.Or(err, unread)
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

// readPlace takes the town from line, which is the secretary's version of the letterhead's place
// and date. It returns an error if she changed the date, or deleted a line that must stay.
func readPlace(line, generated string, info *meeting.Info, style *meeting.HouseStyle) error {
	date := strings.TrimPrefix(generated, cmp.Or(name.Normalize(info.City), blankField)+", ")
	town, hasDate := strings.CutSuffix(line, date)
	switch {
	case hasDate:
		info.City = strings.Trim(town, "…, ")
	case line == "" && style.Masthead != meeting.PartyMasthead:
		style.DatedMinutes = false
	default:
		return text.ErrLetterheadDate
	}
	return nil
}
