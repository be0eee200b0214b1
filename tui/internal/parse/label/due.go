package label

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/text"
)

// deadlineWords introduce a due date.
var deadlineWords = []string{"by", "due", "trước", "hạn"}

// fillers can appear before or within a date without changing it.
var fillers = strings.Fields("the of ngày chót monday tuesday wednesday thursday friday saturday sunday")

// Due returns the due date in the words of an action as YYYY-MM-DD, or "" if
// there is none. A due date is a day and a month after "by", "due", "trước" or
// "hạn". A missing year is chosen from the day of the meeting, as by [text.ParseDate].
func Due(locale meeting.Locale, words string, meetingDay time.Time) string {
	var fields []string
	for word := range strings.FieldsSeq(strings.ToLower(words)) {
		word = strings.Trim(word, ".,;:()[]")
		if word != "" && !slices.Contains(fillers, word) {
			fields = append(fields, withoutOrdinalSuffix(word))
		}
	}
	for i, word := range fields {
		if !slices.Contains(deadlineWords, word) {
			continue
		}
		if day := leadingDate(locale, fields[i+1:], meetingDay); day != "" {
			return day
		}
	}
	return ""
}

// leadingDate returns the longest date at the start of words, or "".
func leadingDate(locale meeting.Locale, words []string, meetingDay time.Time) string {
	const longest = 5 // 15 tháng 1 năm 2027
	if len(words) == 0 || strings.Count(words[0], ".")+strings.Count(words[0], "-") == 1 {
		return "" // "by 1.5 metres" and "by 2-3 days" are amounts
	}
	for n := min(longest, len(words)); n > 0; n-- {
		if day, err := text.ParseDate(locale, strings.Join(words[:n], " "), meetingDay); err == nil {
			return day
		}
	}
	return ""
}

// withoutOrdinalSuffix returns "15" for "15th", and any other word unchanged.
func withoutOrdinalSuffix(word string) string {
	suffix := strings.TrimLeft(word, "0123456789")
	if suffix != word && slices.Contains([]string{"st", "nd", "rd", "th"}, suffix) {
		return strings.TrimSuffix(word, suffix)
	}
	return word
}
