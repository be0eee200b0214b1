package agendatext

import (
	"slices"
	"strings"

	"thuky/meeting/lazy"
)

// This file reads times in rarer forms, and notices those that cannot be read.

const compactClock = `(0[6-9]|1\d|2[0-3])([0-5]\d)`

var (
	compactTime  = lazy.Regexp(`^` + compactClock + `(?:` + dash + compactClock + `)?(?: ?hrs)?(:?\s|$)`)
	fourDigits   = lazy.Regexp(`^\d{4}`)
	lastBrackets = lazy.Regexp(`\(([^()]+)\)$`)
	remarkBreak  = lazy.Regexp(`[,;] | [-–—/] `)

	// mistypedTime matches the start of "9;30 Roof", "9:3O Roof" and "9.300 Roof", or all of "930".
	mistypedTime = lazy.Regexp(`^(?:[\dOl]{1,3}[:;h]+[\dOol]+|\d\d?(?:,\d\d\b|\.\d{3}|\.\d?[Oo]+\b)|\d{3,5}$)`)

	// timeAtStart matches a line that starts with something like a time of day, readable or not.
	timeAtStart = lazy.Regexp(`(?i)^[^\pL\d]*(?:từ )?(?:\d\d?` + dash + `)?(?:` + timeOfDay + `|\d\d?g)(?:$|\PL)`)

	// strayTime matches a duration, or a time that is set off from the other words of a title.
	strayTime = lazy.Regexp(`(?i)\b\d{1,3}[ -]?(?:mins?|minutes|mn|phút)(?:$|\PL)|` +
		`[(\[][^)]*(?:\d:\d\d|(?:\d|\b)(?:hours?|hrs?|mins?)\b|\d ?(?:giờ|tiếng))|` +
		`(?:^|[(\[])(?:[06-9]\d\d\d?|1[0-8]\d\d)` + dash + `\d{3,4}\b|\d:\d\d(?: ?[ap]m)?$`)
)

// rewriteCompactTimes rewrites "0900-1000" as "09:00-10:00" in each column where such figures
// are times of day.
func rewriteCompactTimes(rows []*row) {
	evidence := map[int]int{} // by column
	for _, r := range rows {
		for i, cell := range r.cells {
			if isEvidentCompactTime(cell, r.column(i)) {
				evidence[i] += 2
			} else if fourDigits().MatchString(cell) && !isRoundCompactTime(cell) {
				evidence[i]--
			}
		}
	}
	latest := map[int]int{} // the start above, by column
	for _, r := range rows {
		for i, cell := range r.cells {
			match := compactTime().FindStringSubmatch(cell)
			if match == nil || evidence[i] <= 0 || (r.column(i) != timeColumn && !isRoundCompactTime(cell)) {
				continue
			}
			start := toInt(match[1])*hour + toInt(match[2])
			if r.column(i) != timeColumn && mayBeYear(start, latest[i]) {
				continue
			}
			latest[i] = start
			period := strings.TrimSuffix(match[1]+":"+match[2]+"-"+match[3]+":"+match[4], "-:")
			r.cells[i] = period + match[5] + cell[len(match[0]):]
		}
	}
}

// mayBeYear reports whether a compact time reads as a year, as "2025" does, and does not follow
// soon after the start above. Both are in minutes since midnight; above is 0 if there is none.
func mayBeYear(start, above int) bool {
	isYear := start/hour == 20 || (start/hour == 19 && above > 0)
	return isYear && (start < above || start > above+2*hour)
}

// isRoundCompactTime reports whether cell starts like "0905" or "0900-1000", in steps of five minutes.
func isRoundCompactTime(cell string) bool {
	match := compactTime().FindStringSubmatch(cell)
	return match != nil && toInt(match[2])%5 == 0 && toInt(match[4])%5 == 0
}

// isEvidentCompactTime reports whether cell starts with a compact time that is unlikely to be a
// year, an amount or the number of a minute.
func isEvidentCompactTime(cell string, kind column) bool {
	match := compactTime().FindStringSubmatch(cell)
	if match == nil || kind != unknownColumn {
		return match != nil && kind == timeColumn
	}
	isPeriod := match[3] != "" && match[1] != "20"
	return isRoundCompactTime(cell) && (isPeriod || cell[0] == '0')
}

// markMistypedTimes finds the rows that have something like a time where a row nearby has its
// start. Such a row is an item like its neighbours. A cell with only that time becomes its text.
func markMistypedTimes(rows []*row) {
	const reach = 2 // rows; the text of an item may lie between
	for n, r := range rows {
		for i, cell := range r.cells {
			if !mistypedTime().MatchString(cell) || leadingTime().MatchString(cell+" ") || r.column(i) > timeColumn {
				continue
			}
			hasStart := func(other *row) bool {
				var t timing
				if match := leadingTime().FindStringSubmatch(other.cell(i) + " "); match != nil {
					t.parseTime(match[1])
				}
				return t.hasStart && (!t.mayBeLength || !bareNumber().MatchString(cell))
			}
			if !slices.ContainsFunc(rows[max(0, n-reach):min(n+reach+1, len(rows))], hasStart) {
				continue
			}
			r.hasMistypedTime = true
			if r.countFilled() > 1 {
				r.cells[i], r.text = "", append(r.text, cell)
			}
		}
	}
}

// readDurationAmongRemarks stores the duration in a title such as "Roof (25 min, Boris)", and
// returns the title without it. The other remarks stay, because nothing says what they are.
func (r *row) readDurationAmongRemarks(title string) string {
	match := lastBrackets().FindStringSubmatch(title)
	if match == nil || r.hasLength {
		return title
	}
	remarks := remarkBreak().Split(match[1], -1)
	at := slices.IndexFunc(remarks, func(s string) bool { return r.findTime(wholeLength(), s) != nil })
	if at < 0 || len(remarks) == 1 || strings.ContainsAny(strings.Join(remarks[:at], ""), "0123456789") {
		return title
	}
	r.parseTime(remarks[at])
	return strings.TrimSuffix(title, match[0]) + "(" + strings.Join(slices.Delete(remarks, at, at+1), ", ") + ")"
}

// hasStrayTime reports whether something like a time remains in the words of the row.
func (r *row) hasStrayTime() bool {
	isUnread := r.hasMistypedTime || (!r.hasStart && timeAtStart().MatchString(r.title))
	return isUnread || (!r.hasLength && (strayTime().MatchString(r.title) || strayTime().MatchString(r.lead)))
}

// doubtLostTimes marks each line from the index first on that starts with a time, but gives
// neither an item nor the meeting its time.
func (d *Draft) doubtLostTimes(first int) {
	lines := d.roles()
	_, details := d.details(lines)
	for i := first; i < len(lines); i++ {
		r, role := d.rows[i], lines[i].Role
		isLost := (role == LeftOut || role == AsText) && !slices.Contains(details, i)
		if isLost && lines[i].Doubt == NoDoubt && (r.hasStart || timeAtStart().MatchString(r.source)) {
			r.role, r.doubt = role, MayBeItem
		}
	}
}
