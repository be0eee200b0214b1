package agendatext

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/parse/letterhead"
)

// These patterns match text converted by name.Search.
var (
	// otherDay matches a line whose date is not the meeting's.
	otherDay = lazy.Regexp(`^(?:date of )?(?:last|previous) meeting|\b(?:deadline|no later than|rsvp|printed|` +
		`posted|updated|minutes (?:of|from)|submit\w*|received|adopted|executive order|chot|han chot|truoc ngay)\b`)
	// otherTime matches a line whose time is not the meeting's start.
	otherTime = lazy.Regexp(`\b(?:doors|dinner|lunch|refreshments|registration|social|stops|ends?|adjourn\w*|` +
		`office hours|don tiep|be mac|ket thuc)\b`)
	// nextMeeting matches a line whose date is this meeting's only if the head has no other.
	nextMeeting = lazy.Regexp(`^(?:date of )?next\b`)
	startLabel  = lazy.Regexp(`^(?:meeting )?(?:dates?|times?|when|thoi gian)\b`)
)

// Dates guesses the day of the meeting, as YYYY-MM-DD. A date without a year is read near now.
func (h Head) Dates(locale meeting.Locale, now time.Time) []Guess[string] {
	var guesses []Guess[string]
	for _, p := range h.passages() {
		if p.isAboutOtherDay() {
			continue
		}
		if found := findStartLoosely(locale, p.text, now); found.Date != "" {
			guesses = append(guesses, p.guess(found.Date, p.weighDate(found)))
		}
	}

	// A letter is written before the meeting that it calls.
	slices.SortStableFunc(guesses, func(a, b Guess[string]) int { return cmp.Compare(b.Value, a.Value) })
	return likeliest(guesses)
}

// isAboutOtherDay reports whether p dates a document, a deadline or another meeting.
func (p passage) isAboutOtherDay() bool {
	isOther := p.matches(otherDay) || citesDocument().MatchString(p.text) || isSignature(p.text)
	return letterhead.Town(p.text) != "" || (isOther && !p.matches(summonsVerb))
}

// weighDate returns the weight of found, the date in p, as that of the meeting.
func (p passage) weighDate(found dates.Start) (weight int) {
	if p.matches(nextMeeting) {
		return -1
	}

	if found.Time != "" {
		weight++
	}
	if p.matches(summonsVerb) || p.matches(meetingVerb) || p.matches(startLabel) {
		weight += 2
	} else if !p.isProse() {
		weight++
	}
	return weight
}

// Times guesses when the meeting starts, as HH:MM. A time beside the given date comes first.
func (h Head) Times(locale meeting.Locale, date string, now time.Time) []Guess[string] {
	const ofOtherEvent, inProse, inHeading, besideDate = 0, 1, 2, 3 // weights

	var guesses []Guess[string]
	for _, p := range h.passages() {
		found := findStartLoosely(locale, p.text, now)
		switch {
		case found.Time == "", p.isAboutOtherDay():
		case found.Date == date && date != "":
			guesses = append(guesses, p.guess(found.Time, besideDate))
		case found.Date != "":
		case p.matches(otherTime):
			guesses = append(guesses, p.guess(found.Time, ofOtherEvent))
		case p.isProse() && !p.matches(summonsVerb) && !startsWith(p.text, unicode.IsDigit):
			guesses = append(guesses, p.guess(found.Time, inProse))
		default:
			guesses = append(guesses, p.guess(found.Time, inHeading))
		}
	}
	return likeliest(guesses)
}

var (
	// aroundFigures matches the punctuation that hides a date or a time, as in "Date:5/6" and "(7pm)".
	aroundFigures = lazy.Regexp(`(\pL) ?:|[()@|•·]|([ap]\.m\.)`)
	// hoursSuffix matches "16hrs" and "1630 hrs".
	hoursSuffix = lazy.Regexp(`(?i)\b(\d\d)[:.]?(\d\d)? ?hrs\b`)
	// looseTime matches an English time that lacks "am" or "pm", as in "at 7.30" and "6:30-7:30".
	looseTime = lazy.Regexp(`(?i)\b(\d\d?:\d\d)\b|\b(?:at|from|time) +(\d\d?\.\d\d)\b|\b(\d\d?) o['’]clock`)
)

// findStartLoosely is like [dates.FindStart], but also reads what is too doubtful to fill a form: an
// English time without "pm", and figures that are a date only in the other country's order.
func findStartLoosely(locale meeting.Locale, s string, now time.Time) dates.Start {
	if !strings.ContainsAny(s, "0123456789") {
		return dates.Start{}
	}
	s = hoursSuffix().ReplaceAllString(aroundFigures().ReplaceAllString(s, "$1$2 "), "${1}h$2")
	s = strings.Join(strings.Fields(s), " ")

	near := now.AddDate(0, monthsAhead, 0)
	found := dates.FindStart(locale, s, near)
	if locale.Lang() != lang.English {
		return found
	}

	if found.Date == "" {
		other := meeting.Locale{Language: meeting.America, Offset: locale.Offset}
		if locale.American() {
			other.Language = meeting.Britain
		}
		found.Date = dates.FindStart(other, s, near).Date
	}
	if found.Time == "" {
		found.Time = dates.FindStart(locale, anyTimeOfDay().FindString(s), near).Time
	}
	if loose := looseTime().FindStringSubmatch(s); loose != nil && found.Time == "" {
		found.Time = likelyTime(locale, strings.Join(loose[1:], ""), near)
	}
	return found
}

// likelyTime returns typed, a time without "am" or "pm", as HH:MM. It is in the morning only from nine o'clock.
func likelyTime(locale meeting.Locale, typed string, near time.Time) string {
	const earliest = 9
	t, err := dates.ParseTime(locale, typed, near)
	if err != nil {
		return ""
	}
	if t.Hour() < earliest {
		t = t.Add(halfDay * time.Minute)
	}
	return t.Format(meeting.NextDateTimeLayout)
}
