package agendatext

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/dates"
)

// This file divides a programme into days.

// These patterns match text converted by name.Search.
var (
	numberedDay = lazy.Regexp(`^(?:day|ngay(?: thu)?) (?:\d|one|two|three|nhat|hai|ba)\b`)
	dayWords    = lazy.Regexp(`^(?:(?:buoi|sang|chieu|toi|ngay|thu \w+|chu nhat|\w*day|\d|one|two|three)(?: |$))*`)
)

// longestPause is the most days by which a date alone is taken to continue a meeting. A later
// one may be that of the next meeting.
const longestPause = 6

// A programmeDay is one day of a meeting.
type programmeDay struct {
	number int       // from 0
	date   time.Time // zero if it is unknown
}

// until returns the number of days from d to date. ok is false if either date is unknown, or if
// date is not within the year that follows.
func (d programmeDay) until(date time.Time) (days int, ok bool) {
	days = int(date.Sub(d.date).Hours() / 24)
	return days, !date.IsZero() && !d.date.IsZero() && days >= 0 && d.number+days < 365
}

// next returns the day that a heading with the given date starts. The date may be zero.
func (d programmeDay) next(date time.Time) programmeDay {
	if days, ok := d.until(date); ok {
		return programmeDay{d.number + days, date}
	}
	if !d.date.IsZero() {
		date = d.date.AddDate(0, 0, 1)
	}
	return programmeDay{d.number + 1, date}
}

// DayFrom returns the number of the item's day in a meeting that begins at start. It differs from
// Slot.Day only if the text dates that day, but not the first.
func (a Agenda) DayFrom(start time.Time, it Item) int {
	first := programmeDay{date: time.Date(start.Year(), start.Month(), start.Day(), 0, 0, 0, 0, time.UTC)}
	if days, ok := first.until(it.Date); ok && a.Items[0].Date.IsZero() && days-it.Slot.Day < longestPause {
		return max(days, it.Slot.Day)
	}
	return it.Slot.Day
}

func (r *row) headsDay() bool { return r.role == AsDay || (r.role == AsItem && r.startsDay) }

// monthsAhead is how far ahead a date without a year may be.
const monthsAhead = 10

// findDate returns the first date in s, or zero, and the other words. A date without a year is
// near the given one, which may be zero.
func (d *Draft) findDate(s string, near time.Time) (date time.Time, rest string) {
	s = name.Normalize(strings.NewReplacer("(", " ", ")", " ", ": ", " ").Replace(s + " "))
	found := dates.FindStart(d.Locale, s, cmp.Or(near, d.Now).AddDate(0, monthsAhead, 0))
	date, _ = time.Parse(time.DateOnly, found.Date)
	return date, strings.Join(found.Rest, " ")
}

// firstDate returns the date of the first day, or zero if the text gives none.
func (d *Draft) firstDate(lines []Line) time.Time {
	details, _ := d.details(lines)
	date, _ := d.findDate(d.withFirstDay(details.When), time.Time{})
	return date
}

// withFirstDay returns when, the words for the start of the meeting, with the date that heads its
// first day. The time of another date is dropped.
func (d *Draft) withFirstDay(when string) string {
	for _, r := range d.rows[:1+slices.IndexFunc(d.rows, (*row).isTakenAsItem)] {
		if !r.headsDay() || r.date.IsZero() {
			continue
		}

		heading := r.date.Format(dates.DateLayout(d.Locale))
		switch stated, _ := d.findDate(when, r.date); {
		case stated.IsZero():
			return heading + " " + when
		case !stated.Equal(r.date):
			return heading
		}
	}
	return when
}

// findDayHeadings finds the headings of days from the index first on. One above the first entry
// counts only if another follows, because it may be the date of the document.
func (d *Draft) findDayHeadings(first int) {
	day := programmeDay{date: d.firstDate(d.roles())}
	var opening, above *row // the heading of the first day, and the latest entry
	isTimed, isEntry := slices.ContainsFunc(d.rows, (*row).isTimedEntry), (*row).isTakenAsItem
	if isTimed {
		isEntry = (*row).isTimedEntry
	}

	for i, r := range d.rows {
		below, isNumbered := d.entryBelow(i, isEntry), numberedDay().MatchString(name.Search(r.source))
		lacksTimes := below == nil || !isTimed
		if lacksTimes && i >= first && r.role == AsText && isNumbered {
			r.doubt = MayBeItem // unless it proves to be a heading
		}
		if below == nil || !d.readDayHeading(r, day.date) {
			if isEntry(r) {
				above = r
			}
			continue
		}

		switch {
		case above == nil:
			opening, day.date = r, cmp.Or(r.date, day.date)
		case !day.mayBeFollowedBy(r.date, below.start < above.start):
		case below.start >= above.start && !d.namesOnlyDay(r), !isTimed && !isNumbered && opening == nil:
			// It may be a note about that day.
			if i >= first && !day.isOn(r.date) {
				r.doubt = MayHeadDay
			}
		default:
			day = day.next(r.date)
			if i >= first {
				d.proposeDayHeading(opening)
				d.proposeDayHeading(r)
			}
		}
	}
}

// mayBeFollowedBy reports whether a heading with the given date, which may be zero, could start the day
// after d. timesRestart is true if the entry below the heading starts earlier than the one above.
func (d programmeDay) mayBeFollowedBy(date time.Time, timesRestart bool) bool {
	days, isDated := d.until(date)
	switch {
	case date.IsZero(): // "Day 2"
		return true
	case isDated && days <= longestPause:
		return true
	}

	// A distant date may be that of the next meeting, unless "9:00" follows "16:00".
	return timesRestart && (isDated || d.date.IsZero())
}

// isOn reports whether d is known to have the given date.
func (d programmeDay) isOn(date time.Time) bool {
	days, isDated := d.until(date)
	return isDated && days == 0
}

func (r *row) isTimedEntry() bool { return r.hasStart && r.role != LeftOut }

// entryBelow returns the entry of the programme that closely follows the given index, or nil.
func (d *Draft) entryBelow(index int, isEntry func(*row) bool) *row {
	const reach = 3 // a table's header and the name of a session may lie between
	for _, r := range d.rows[index+1 : min(index+1+reach, len(d.rows))] {
		if isEntry(r) {
			return r
		}
	}
	return nil
}

// readDayHeading reports whether r is a short line that starts with the date or the number of a
// day, and sets its date. A date without a year is near the given one.
func (d *Draft) readDayHeading(r *row, near time.Time) bool {
	if r.hasStart || r.isInCell || r.countFilled() > 1 || looksLikeParagraph(r.title) {
		return false
	}

	var rest string
	r.date, rest = d.findDate(r.title, near)
	if r.date.IsZero() {
		return numberedDay().MatchString(name.Search(r.source))
	}
	others, _, _ := strings.Cut(withoutDayWords(rest), " ")
	return others == "" || !strings.HasPrefix(withoutDayWords(r.title), others)
}

// withoutDayWords returns s in the form of name.Search, without the words for a day at its start.
func withoutDayWords(s string) string { return dayWords().ReplaceAllString(name.Search(s), "") }

// namesOnlyDay reports whether the title of r has nothing but the date and the name of a day.
func (d *Draft) namesOnlyDay(r *row) bool {
	_, rest := d.findDate(r.title, r.date)
	return withoutDayWords(rest) == ""
}

// proposeDayHeading lets r, which may be nil, head a day. An item that has a number or further
// words remains an item, so that the programme still prints them. Any other line with further
// words gets a doubt, because a heading prints only its date.
func (d *Draft) proposeDayHeading(r *row) {
	if r == nil || r.isDecided {
		return
	}

	r.startsDay, r.doubt = true, NoDoubt
	isBare := d.namesOnlyDay(r)
	if r.role == AsItem && (r.isLabelled() || !isBare) {
		return
	}

	r.role, r.natural = AsDay, AsDay
	if !isBare {
		r.doubt = MayBeItem
	}
}

// SwitchDay starts a new day at the line with the given index, or takes that back. A line that is
// no item becomes the heading of the day, and gives it any date that it has.
func (d *Draft) SwitchDay(index int) {
	lines, r := d.roles(), d.rows[index]
	switch role := lines[index].Role; {
	case role == AsDay:
		r.startsDay = false
		r.decide(AsText)
	case index > 0 && lines[index-1].Role == AsDay:
		d.SwitchDay(index - 1)
	case role == AsItem:
		r.startsDay = !r.startsDay
		if r.doubt == MayHeadDay {
			r.doubt = NoDoubt
		}
	case role == AsText, role == LeftOut:
		r.date, _ = d.findDate(r.title, d.firstDate(lines))
		r.decide(AsDay)
	case index+1 < len(lines): // the line has another use
		d.SwitchDay(index + 1)
	}
}
