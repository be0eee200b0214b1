package editor

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/editor/signers"
	"thuky/tui/internal/text"
)

// The letterhead, the signature blocks and the recipients are the stationery. Only the editor has
// sections for them, which hold no typed text.

const (
	letterheadSection meeting.SectionID = "letterhead"
	signatureSection  meeting.SectionID = "signatures"
	recipientsSection meeting.SectionID = "recipients"
)

// blankField is the place for a detail that is to be written by hand.
const blankField = "……"

var (
	sectionsBesideStationery = map[meeting.SectionID]meeting.SectionID{
		letterheadSection: meeting.HeadSection, signatureSection: meeting.EndSection,
		recipientsSection: meeting.EndSection,
	}
	stationeryLabels = map[meeting.SectionID]lang.Text{
		letterheadSection: text.StationeryLetterhead, signatureSection: text.StationerySignatures,
		recipientsSection: text.NewReceivers,
	}
)

func isStationery(s meeting.SectionID) bool { return s == letterheadSection || isBelowText(s) }

// isBelowText reports whether s is the stationery at the end of the minutes.
func isBelowText(s meeting.SectionID) bool { return s == signatureSection || s == recipientsSection }

// editsDetails reports whether e is stationery whose words are those of the meeting's details or house style.
func (e *entry) editsDetails() bool {
	return isStationery(e.section) && (e.read == nil || e.read.Lines == nil)
}

// WithStationery returns the sections of the minutes of m with their stationery.
func WithStationery(m *meeting.Meeting, sections []paper.Section) []paper.Section {
	d := paper.MinutesStationery(m)
	head, foot := paper.Section{ID: letterheadSection}, paper.Section{ID: signatureSection}
	recipients := paper.Section{ID: recipientsSection}
	add := func(s *paper.Section, key meeting.EntryKey, lines ...string) {
		e := minutes.Entry{Printed: []document.Block{}}
		e.Key, e.Lines, e.Omit = key, m.Wording(key).Lines, m.Wording(key).Omit
		e.GeneratedLines = slices.DeleteFunc(lines, func(line string) bool { return line == "" })
		if e.Lines != nil && !slices.Equal(m.Wording(key).Was, e.GeneratedLines) {
			e.Warning = minutes.RecordChanged
		}
		if e.Omit && len(e.GeneratedLines) == 0 {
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
	add(&head, entrykey.Superior, asTyped(d.Letterhead.Superior, m.Info.Superior))
	add(&head, entrykey.Letterhead, asTyped(d.Letterhead.Agency, cmp.Or(m.Info.Agency, m.Info.Organisation)))
	add(&head, entrykey.Number, d.Letterhead.Number)
	add(&head, entrykey.Masthead, d.Masthead()...)
	add(&head, entrykey.PlaceDate, d.Letterhead.PlaceDate)
	var blocks []string
	for _, s := range d.Signatures {
		blocks = append(blocks, signers.Line(name.Normalize(s.Authority+" "+s.Office), s.Name))
	}
	add(&foot, entrykey.Signatures, blocks...)
	add(&recipients, entrykey.Recipients, d.Receivers...)

	end := slices.IndexFunc(sections, func(s paper.Section) bool { return s.ID == meeting.AnnexSection })
	if end < 0 {
		end = len(sections)
	}
	all := slices.Concat([]paper.Section{head}, sections[:end], []paper.Section{foot, recipients}, sections[end:])
	return slices.DeleteFunc(all, func(s paper.Section) bool { return isStationery(s.ID) && s.Entries == nil })
}

// titleRow returns the index of the first row below the letterhead.
func (b *Buffer) titleRow() int {
	return slices.IndexFunc(b.rows, func(r row) bool { return r.section != letterheadSection })
}

// leaveStationery moves the cursor from the stationery to a blank line at the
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

// moveTextOutOfStationery moves any private note or typed text from the stationery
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
// or precedes the signatures. index is a row of the stationery.
func (b *Buffer) endBesideStationery(index int) int {
	from, to := b.rowRangeOfSection(index)
	if b.rows[index].section == letterheadSection {
		_, from = b.rowRangeOfSection(to)
	}
	for isBelowText(b.rows[from-1].section) {
		from--
	}
	return from
}
