package meeting

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"thuky/meeting/lang"
)

// Locale is the language and UTC offset that a meeting uses in its documents
// and on the display for the audience. The zero Locale means Vietnamese in
// Vietnam's time zone. A meeting record that stores no locale has this value.
type Locale struct {
	Language Language `json:"language"` // one of Languages
	Offset   int      `json:"offset"`   // in minutes east of UTC
}

// Language is a language together with a country's date format and paper size.
type Language string

// The languages in which a meeting can be held.
const (
	Vietnam Language = "vi"
	Britain Language = "en-GB" // 3 March 2026, on A4; also for Ireland, Australia and most others
	America Language = "en-US" // March 3, 2026, on Letter
)

// Languages returns the supported languages.
func Languages() []Language { return []Language{Vietnam, Britain, America} }

// Lang returns the language without its country. An empty Language is
// Vietnamese.
func (l Language) Lang() lang.Lang {
	if l == "" || l == Vietnam {
		return lang.Vietnamese
	}
	return lang.English
}

// LocaleAt returns the Locale with the given language and the UTC offset of t.
// For Vietnamese in Vietnam's time zone it returns the zero Locale, which is
// how records have always stored that combination.
func LocaleAt(language Language, t time.Time) Locale {
	_, seconds := t.Zone()
	l := Locale{Language: language, Offset: seconds / 60}
	if l == (Locale{Vietnam, vietnamOffset}) {
		return Locale{}
	}
	return l
}

// LocaleOn returns the locale that the meeting should have if it is rescheduled
// to the time t. If the meeting was planned in the time zone of t, the result
// has the UTC offset of t, which may differ because of summer time. Otherwise
// the locale is unchanged.
func (i Info) LocaleOn(t time.Time) Locale {
	language := cmp.Or(i.Locale.Language, Vietnam)
	if i.Locale != LocaleAt(language, i.Start.In(t.Location())) {
		return i.Locale
	}
	return LocaleAt(language, t)
}

// InferZone guesses the time zone of t, for which a meeting record stores only
// a UTC offset. It returns the given local zone if that has the same offset at
// t, because a full zone also knows about summer time. Otherwise it returns
// t.Location().
func InferZone(t time.Time, local *time.Location) *time.Location {
	_, offset := t.Zone()
	if _, localOffset := t.In(local).Zone(); localOffset == offset {
		return local
	}
	return t.Location()
}

// StartIn returns the start time, in UTC, and the locale of a meeting in the
// given time zone. It reads the date, hour and minute of the given time as a
// wall-clock time in that zone.
func StartIn(wall time.Time, language Language, zone *time.Location) (time.Time, Locale) {
	t := time.Date(wall.Year(), wall.Month(), wall.Day(), wall.Hour(), wall.Minute(), 0, 0, zone)
	return t.UTC(), LocaleAt(cmp.Or(language, Vietnam), t)
}

const vietnamOffset = 7 * 60 // in minutes; Vietnam has no summer time

// Zone is Vietnam's time zone, +07:00 all year. It is the default for meetings
// that store no locale.
var Zone = time.FixedZone("+07", vietnamOffset*60)

// Lang returns the locale's language without its country.
func (l Locale) Lang() lang.Lang { return l.Language.Lang() }

// Zone returns a fixed time zone with the locale's UTC offset.
func (l Locale) Zone() *time.Location {
	if l == (Locale{}) || l.Offset == vietnamOffset {
		return Zone
	}
	return time.FixedZone("", l.Offset*60)
}

// Date formats the date of t for the locale: "18/12/2020", "18 December 2020"
// or "December 18, 2020".
func (l Locale) Date(t time.Time) string {
	layout := "02/01/2006"
	switch {
	case l.American():
		layout = "January 2, 2006"
	case l.Lang() == lang.English:
		layout = "2 January 2006"
	}
	return t.In(l.Zone()).Format(layout)
}

// American reports whether the locale uses US dates, spelling and paper size.
func (l Locale) American() bool { return l.Language == America }

// americanSpelling converts the program's British spellings to American ones.
// It also replaces "co-opted", which is not used in the United States.
var americanSpelling = strings.NewReplacer(
	"avour", "avor",
	"onour", "onor",
	"olour", "olor",
	"centre", "center",
	"Centre", "Center",
	"rganisation", "rganization",
	"rogramme", "rogram",
	"co-opted", "appointed",
)

// Spell returns t and its lang.Text arguments in American spelling if the
// locale is American, and unchanged otherwise. It never changes user input,
// which is passed as a string or as a text that is the same in every language.
func (l Locale) Spell(t lang.Text, args []any) (lang.Text, []any) {
	if !l.American() {
		return t, args
	}
	spelt := func(t lang.Text) lang.Text {
		if t != lang.Same(t[lang.English]) {
			t[lang.English] = americanSpelling.Replace(t[lang.English])
		}
		return t
	}
	args = slices.Clone(args)
	for i, arg := range args {
		if filled, ok := arg.(lang.Text); ok {
			args[i] = spelt(filled)
		}
	}
	return spelt(t), args
}

func (l Locale) check() error {
	const maxOffset = 14 * 60 // the largest UTC offset in use, in minutes
	if l == (Locale{}) {
		return nil
	}
	return firstError(
		checkOneOf(l.Language, Languages()...),
		refuseIf(l.Offset < -maxOffset || l.Offset > maxOffset, ErrRange, l.Offset),
		refuseIf(l == Locale{Vietnam, vietnamOffset}, ErrBody, "the locale of Vietnam is written as none"),
	)
}

// sharesLanguageWith reports whether wording for l also suits other.
func (l Locale) sharesLanguageWith(other Locale) bool { return l.Lang() == other.Lang() }
