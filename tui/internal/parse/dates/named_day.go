package dates

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting/name"
)

// namedDays holds the words that name a day by its distance from today, in the form of name.Search.
var namedDays = map[string]int{
	"today": 0, "tonight": 0, "tomorrow": 1, "yesterday": -1, "hom nay": 0, "toi nay": 0, "ngay mai": 1, "hom qua": -1,
}

// ReplaceNamedDay returns "2027-01-05 7pm" for "tomorrow at 7pm", if now is on the day before in its own zone. It
// returns s unchanged unless that is such a day with at most a time.
//
// Use it only for text that is typed into a field. In a document, "today" is the day of its writing.
func ReplaceNamedDay(s string, now time.Time) string {
	words := dateTimeWords(s)
	for i := range words {
		for end := i + 1; end <= min(i+2, len(words)); end++ {
			phrase := name.Search(strings.Join(words[i:end], " "))
			days, isNamed := namedDays[phrase]
			if !isNamed {
				continue
			}

			clock := strings.Join(slices.Concat(words[:i], words[end:]), " ")
			t, isTime := parseTimeOfDay(clock)
			if clock != "" && !isTime {
				return s
			}
			if isTime && (phrase == "tonight" || phrase == "toi nay") && mayBeOn12HourClock(clock, t) {
				clock += " pm"
			}
			return strings.TrimSpace(now.AddDate(0, 0, days).Format(time.DateOnly) + " " + clock)
		}
	}
	return s
}
