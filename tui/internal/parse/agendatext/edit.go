package agendatext

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// This file holds the secretary's changes to the words and the time of an item, and its removal.

var errNoTime = lang.Errorf(ErrUnusable, lang.Text{
	"Không đọc được thời gian này. Hãy ghi như 14h00, 14h00-14h30 hoặc 15 phút.",
	"This time cannot be read. Write it like 14:00, 14:00-14:30 or 15 min.",
})

// A Time is the start of an item, its duration, both or neither.
type Time struct{ timing timing }

// ParseTime reads a time as a programme writes it, such as "9:00", "9-10h" or "15 min". An empty
// text gives the zero Time.
func ParseTime(s string) (t Time, _ error) {
	if s == "" {
		return t, nil
	}
	match := wholeTime().FindStringSubmatch(dottedTimeToColon(s))
	if match == nil {
		return t, errNoTime
	}

	t.timing.parseTime(match[1])
	t.timing.mayBeLength = false
	if max(t.timing.start, t.timing.minutes) >= 2*halfDay {
		return Time{}, errNoTime
	}
	return t, nil
}

// SetTime replaces the time of an item of [Draft.Agenda].
func (d *Draft) SetTime(it Item, t Time) {
	r := d.rows[it.Line]
	t.timing.isInTable = r.isInTable
	r.timing, r.hasTypedTime = t.timing, true
	r.decide(AsItem)
}

// SetWords replaces the title and the presenter of an item of [Draft.Agenda]. Any lines that named
// another presenter are left out.
func (d *Draft) SetWords(it Item, title, lead string) {
	r := d.rows[it.Line]
	if r.title == "" { // the whole row was its title
		r.label.text, r.lead, r.text = "", "", nil
	}
	r.title = title
	if lead == it.Lead {
		return
	}

	r.lead, r.isLeadGuessed, r.text = lead, false, slices.Clone(it.Slot.Lines[:it.RowText])
	for _, line := range it.leadLines {
		d.rows[line].natural = AsPresenter // unlike an item, it takes no text with it
		d.rows[line].decide(LeftOut)
	}
}

// LeaveOut leaves out the lines from first to last, which are indexes into Lines. An item takes its text and
// presenters with it. An item of the last meeting also takes its sub-items. Those of a text stay, because
// the line above them may be only a heading.
func (d *Draft) LeaveOut(first, last int) {
	lines := d.roles()
	level := meeting.MaxItemLevel // any deeper item is part of one that leaves
	hasItem := false
	for i := first; i <= last; i++ {
		hasItem = hasItem || lines[i].Role == AsItem
		if lines[i].Role == AsItem && d.rows[i].isStored {
			level = min(level, lines[i].Level)
		}
	}

	for i := last + 1; hasItem && i < len(lines); i++ {
		if lines[i].Role == AsItem && lines[i].Level <= level {
			break
		}
		if lines[i].Role == AsItem {
			d.rows[i].decide(LeftOut)
		} else if lines[i].Role.isBelowItem() {
			d.rows[i].isDecided = false // it now leaves and returns with its item
		}
	}
	d.SetRole(first, last, LeftOut)
}

// Checkpoint returns a function that undoes every later change to d.
func (d *Draft) Checkpoint() (restore func()) {
	saved, rows := *d, make([]row, len(d.rows))
	for i, r := range d.rows {
		rows[i] = *r
	}

	return func() {
		*d = saved
		for i, r := range d.rows {
			*r = rows[i]
		}
	}
}
