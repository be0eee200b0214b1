package meeting

import (
	"strings"
	"time"

	"thuky/meeting/lazy"
)

const (
	englishDay   = `\d{1,2}(?:st|nd|rd|th)?`
	englishMonth = `(?:Jan(?:uary)?|Feb(?:ruary)?|Mar(?:ch)?|Apr(?:il)?|May|June?|July?|Aug(?:ust)?|` +
		`Sep(?:t|tember)?|Oct(?:ober)?|Nov(?:ember)?|Dec(?:ember)?)`
)

var (
	// fullDatePattern matches a date that names its day. Only a date in words may lack the year.
	fullDatePattern = lazy.Regexp(`(?i)\b(?:\d{1,2}[/.-]\d{1,2}[/.-]\d{4}|\d{4}-\d\d-\d\d|` +
		`ngày \d{1,2} tháng \d{1,2}(?:(?:,? năm |/)\d{4})?|\d{1,2} tháng \d{1,2},? năm \d{4}|` +
		`(?:` + englishDay + ` (?:of )?` + englishMonth + `|` + englishMonth + ` ` + englishDay + `)(?:,? \d{4})?)\b`)
	ordinalPattern = lazy.Regexp(`(?i)(\d)(?:st|nd|rd|th)\b`)
)

// replaceAroundDates returns s with each full date passed through date, and the text between
// them through other.
func replaceAroundDates(s string, date, other func(string) string) string {
	var out strings.Builder
	done := 0
	for _, at := range fullDatePattern().FindAllStringIndex(s, -1) {
		out.WriteString(other(s[done:at[0]]) + date(s[at[0]:at[1]]))
		done = at[1]
	}
	return out.String() + other(s[done:])
}

// moveDate returns the day of next in the style of date, if date is the day of last. Otherwise it
// returns date unchanged.
func (l Locale) moveDate(date string, last, next time.Time) string {
	layouts := []string{time.DateOnly}
	for _, order := range [][2]string{{"2", "1"}, {"02", "01"}, {"02", "1"}, {"2", "01"}} {
		words := order[0] + " tháng " + order[1]
		for _, year := range []string{"", " năm 2006", ", năm 2006", "/2006"} {
			layouts = append(layouts, "ngày "+words+year, words+year)
		}
		if l.American() {
			order[0], order[1] = order[1], order[0]
		}
		for _, separator := range []string{"/", ".", "-"} {
			layouts = append(layouts, order[0]+separator+order[1]+separator+"2006")
		}
	}
	for _, day := range []string{"2 January", "02 January", "2 Jan", "January 2", "Jan 2"} {
		layouts = append(layouts, day, day+" 2006", day+", 2006")
	}

	plain := ordinalPattern().ReplaceAllString(date, "$1")
	plain = strings.Replace(plain, " of ", " ", 1)
	for _, layout := range layouts {
		if strings.EqualFold(last.Format(layout), plain) {
			return next.Format(layout)
		}
	}
	return date
}
