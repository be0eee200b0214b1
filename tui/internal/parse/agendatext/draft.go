package agendatext

import (
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
)

// A Role is the part that a line plays in the agenda.
type Role int

// The roles of a line.
const (
	LeftOut Role = iota
	AsItem
	AsText      // a paragraph of the item above
	AsTime      // the time of the item next to it
	AsColumns   // the header of a table, which is left out
	AsPresenter // the lead of the item above
	AsDay       // the heading of a day, which dates the items below it
)

// isBelowItem reports whether a line with the role r needs an item above it.
func (r Role) isBelowItem() bool { return r == AsText || r == AsPresenter }

// A Doubt is a reason why the proposed role of a line may be wrong.
type Doubt int

// The doubts about a line.
const (
	NoDoubt        Doubt = iota
	MayBeItem            // it is left out or text, but resembles an item
	MayBelong            // it is left out, but is next to the first or last item
	MayNotBelong         // it is taken, but may precede or follow the agenda
	BreaksSequence       // its number does not follow the previous one
	TooDeep              // it is text, because it is below the deepest level
	NoStructure          // nothing sets the items apart from other lines
	UnevenCells          // it pairs the lines of cells that differ in length
	UnreadTime           // its time or duration cannot be read, and becomes text
	GuessedLead          // its table has an unknown column, which is read as the lead
	TimesDisagree        // its duration does not fit before the start of the next item
	UnknownColumn        // it has or heads a column that is read as text or minutes on a guess
	MayBeTotal           // it is left out, because it seems to add up the other rows
	MayStartDay          // its time is earlier than the one above
	MayHeadDay           // it starts with a day, but has other words, and the times run on
	IsOffered            // it is not from the text; see [Draft.Offer]
	NamesLastGuest       // its title has one of Draft.LastGuests
)

// A Line is one line or table row of the text, with its current reading.
type Line struct {
	Number int    // its place in the text, from 1; the lines of a table's row share one
	Source string // its text, without styles
	Role   Role
	Level  int // of an item, or of a presenter's item; from 1 to meeting.MaxItemLevel
	Doubt  Doubt
	// InMinutes is true for text that starts its item's minutes. The programme prints other text.
	InMinutes bool
}

// A Draft is the text of an agenda with a role for each line. The zero value is
// an empty draft.
type Draft struct {
	LastGuests []string // the names of the last meeting's guests, who may not come again
	Members    []string // the names of the members, which keep their dashes; see [OfficeAfterComma]

	// LeadsAreText makes a cell the item's text if no heading calls it the lead.
	LeadsAreText bool
	// Locale and Now decide how the date in the heading of a day is read. Locale also formats date cells.
	Locale meeting.Locale
	Now    time.Time

	rows              []*row
	lines, characters int // the size of the text so far
}

// Append adds the lines of text, and proposes their roles. It changes nothing
// if it returns an error, which means that the text is empty or too long, or has
// a private note.
func (d *Draft) Append(text string) error {
	text = strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text)
	text = withLocalDates(text, d.Locale)
	characters, filled := d.characters, len(d.rows)
	for line := range strings.Lines(text) {
		characters += utf8.RuneCountInString(strings.TrimSpace(line))
		if !ruleLine().MatchString(line) {
			filled += 1 + strings.Count(line, cellBreak)
		}
	}
	switch {
	case characters > MaxCharacters:
		return errManyCharacters
	case filled > MaxLines:
		return errManyLines
	}
	if at := slices.IndexFunc(strings.Split(text, "\n"), hasPrivateNote); at >= 0 {
		return lang.Errorf(ErrUnusable, privateNote, at+1)
	}

	rows := readRows(text, d.lines+1)
	if len(rows) == 0 {
		return errNoItems
	}
	for _, r := range rows {
		r.lead = OfficeAfterComma(r.lead, d.Members)
	}
	proposeRoles(rows)
	d.rows, d.characters = append(d.rows, rows...), characters
	d.lines = rows[len(rows)-1].number

	link(d.rows, looseDistance) // the new rows may continue an earlier list
	d.findDayHeadings(len(d.rows) - len(rows))
	d.nestNewItems()
	if len(d.rows) == len(rows) {
		leaveOutPreamble(rows)
		settleDetails(rows)
	}
	doubtDurations(rows)
	d.doubtLostTimes(len(d.rows) - len(rows))
	return nil
}

// hasPrivateNote reports whether any cell of line has a private note.
func hasPrivateNote(line string) bool {
	endsCell := func(r rune) bool { return r == '\t' || r == '|' }
	cells := strings.FieldsFunc(strings.ReplaceAll(line, cellBreak, "\t"), endsCell)
	return slices.ContainsFunc(cells, markup.HasNote)
}

// Lines returns every line of the text that has more than punctuation, in order.
func (d *Draft) Lines() []Line {
	lines := d.roles()
	items, _ := d.items(lines)
	doubtDays(lines, items)
	return lines
}

// roles is like [Draft.Lines], without the doubts about days.
func (d *Draft) roles() []Line {
	lines := make([]Line, len(d.rows))
	var open []int         // the levels that the enclosing items ask for
	var item *row          // the item above; nil if there is none
	var isTimed bool       // item has a time
	var isItemOmitted bool // the secretary has left out the item above, and so its text

	for i, r := range d.rows {
		line := Line{Number: r.number, Source: r.source, Role: r.role, Doubt: r.doubt}
		if r.role == AsTime && !d.canBeTime(i, item != nil && !isTimed && !isItemOmitted) {
			line.Role = AsText
		}
		switch {
		case line.Role == AsItem:
			open = append(slices.DeleteFunc(open, func(level int) bool { return level >= r.level }), r.level)
			line.Level, item, isItemOmitted = min(len(open), meeting.MaxItemLevel), r, false
			isTimed = r.hasStartOrDuration() || (i > 0 && lines[i-1].Role == AsTime && d.rows[i-1].timesNextItem)
		case line.Role == AsTime:
			isTimed = true
		case line.Role.isBelowItem() && (item == nil || (isItemOmitted && !r.isDecided)):
			line.Role, line.Doubt = LeftOut, NoDoubt
		case line.Role == AsPresenter:
			line.Level = max(1, min(len(open), meeting.MaxItemLevel)-r.outdent)
		case line.Role == LeftOut && r.isDecided && r.natural == AsItem:
			isItemOmitted = true
		}

		line.Doubt = d.doubtToShow(line, r)
		line.InMinutes = line.Role == AsText && r.isInMinutes
		lines[i] = line
	}
	return lines
}

// doubtToShow returns the doubt of line, which describes r, given the draft's guests and settings.
func (d *Draft) doubtToShow(line Line, r *row) Doubt {
	switch {
	case line.Role == AsItem && d.namesLastGuest(r.title): // "Talk by Ada Quill", who may not come again
		return NamesLastGuest
	case line.Doubt == GuessedLead && d.LeadsAreText: // no lead is guessed any more
		return NoDoubt
	}
	return line.Doubt
}

// StartsDoubt reports whether the line with the given index has a doubt that
// the line above does not share.
func StartsDoubt(lines []Line, index int) bool {
	return lines[index].Doubt != NoDoubt && (index == 0 || lines[index-1].Doubt != lines[index].Doubt)
}

// CountDoubts returns the number of lines that have a doubt.
func CountDoubts(lines []Line) (n int) {
	for _, line := range lines {
		if line.Doubt != NoDoubt {
			n++
		}
	}
	return n
}

// canBeTime reports whether the time at the given index has an item that lacks one.
func (d *Draft) canBeTime(index int, itemAboveLacksTime bool) bool {
	if !d.rows[index].timesNextItem {
		return itemAboveLacksTime
	}
	below := d.rows[index+1:]
	return len(below) > 0 && below[0].role == AsItem && !below[0].hasStartOrDuration()
}

// SetRole sets the role of the lines from first to last, which are indexes into
// Lines. A new item gets the level that its layout suggests.
func (d *Draft) SetRole(first, last int, role Role) {
	for _, r := range d.rows[first : last+1] {
		r.decide(role)
	}
	d.nestNewItems()
}

// SwitchText makes the lines from first to last text in the programme. If they all are that
// already, it moves them to the minutes.
func (d *Draft) SwitchText(first, last int) {
	toMinutes := d.AreProgrammeText(first, last)
	d.SetRole(first, last, AsText)
	for _, r := range d.rows[first : last+1] {
		r.isInMinutes = toMinutes
	}
}

// AreProgrammeText reports whether all the lines from first to last are text in the programme.
func (d *Draft) AreProgrammeText(first, last int) bool {
	return !slices.ContainsFunc(d.roles()[first:last+1], func(l Line) bool { return l.Role != AsText || l.InMinutes })
}

// Include brings the lines from first to last into the agenda. A single line
// becomes an item. Several lines get the roles that their layout suggests.
func (d *Draft) Include(first, last int) {
	if first == last {
		d.SetRole(first, last, AsItem)
		return
	}
	rows := d.rows[first : last+1]
	isItem := func(r *row) bool { return r.natural == AsItem }
	hasItems := slices.ContainsFunc(rows, isItem)
	for i, r := range rows {
		if !hasItems || (i == 0 && r.couldBeTitle() && r.natural == AsText) {
			r.decide(AsItem)
		} else {
			r.decide(r.natural)
		}
	}
	d.nestNewItems()
}

// SetLevel makes the lines from first to last items on the given level. An
// item appears at most one level below the item above it.
func (d *Draft) SetLevel(first, last, level int) {
	for _, r := range d.rows[first : last+1] {
		r.decide(AsItem)
		r.level = level
	}
}

// Shift moves the items among the lines from first to last by a number of levels. A presenter
// who is selected alone moves to the item on that level instead.
func (d *Draft) Shift(first, last, levels int) {
	for i, line := range d.roles() {
		isAlone := i == first && i == last
		if line.Role == AsPresenter && isAlone && line.Level+levels > 0 {
			d.rows[i].outdent = max(0, d.rows[i].outdent-levels)
		}
		if line.Role != AsItem {
			continue
		}
		d.rows[i].level = line.Level
		if i >= first && i <= last {
			d.SetLevel(i, i, max(1, min(line.Level+levels, meeting.MaxItemLevel)))
		}
	}
}

// HasGuessedLeads reports whether LeadsAreText makes a difference to any item.
func (d *Draft) HasGuessedLeads() bool {
	return slices.ContainsFunc(d.rows, func(r *row) bool { return r.role == AsItem && r.isLeadGuessed })
}

// decide records the secretary's choice of a role, which ends any doubt.
func (r *row) decide(role Role) { r.role, r.isDecided, r.doubt = role, true, NoDoubt }
