package agendatext

import (
	"time"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/tui/internal/parse/dates"
)

// dateCellLayout is the form in which the reader of an agenda's file gives a spreadsheet's date cell. Its
// slashes are fraction slashes (U+2044), so that a typed "05/03/2027" is not taken for one.
const dateCellLayout = "02⁄01⁄2006"

var dateCell = lazy.Regexp(`\d\d⁄\d\d⁄\d{4}`)

// withLocalDates returns text with each date cell written as the locale writes a date. An English
// date names its month, so it is the same day in Britain and America.
func withLocalDates(text string, locale meeting.Locale) string {
	return dateCell().ReplaceAllStringFunc(text, func(cell string) string {
		day, err := time.Parse(dateCellLayout, cell)
		if err != nil {
			return cell
		}
		return day.Format(dates.DateLayout(locale))
	})
}
