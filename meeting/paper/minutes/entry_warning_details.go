package minutes

import (
	"fmt"
	"regexp"
	"strings"
	"time"
	"unicode"

	"thuky/meeting"
)

// meetingDetailsPattern returns a pattern for numbers that the secretary may
// type anywhere in the minutes without a warning. It matches the meeting's date
// and its opening and closing times. It also matches words with digits from the
// meeting's title, place and organisation, such as "6H" or "room 2". The only
// bare number that matches is the year, because any other could be a wrong
// count.
//
// Apply the pattern to lower-case words joined by spaces; see
// splitIntoLowerCaseWords. The result is nil if the minutes have not been
// edited.
func meetingDetailsPattern(m *meeting.Meeting) *regexp.Regexp {
	if len(m.EditedEntryKeys()) == 0 {
		return nil
	}
	info, zone := m.Info, m.Info.Locale.Zone()
	phrases := dateRegexps(info.Start.In(zone))
	for _, t := range []time.Time{m.Began(), m.ClosedAt} {
		if moment := m.DayAndTimeToDisplay(t); !t.IsZero() && moment.TimeKnown {
			phrases = append(phrases, timeOfDayRegexps(moment.Time.In(zone))...)
		}
	}
	for _, detail := range []string{info.Title, info.Organisation, info.Place, info.Agency, info.Superior} {
		phrases = append(phrases, patternsForWordsWithDigits(detail)...)
	}
	// Every part is either fixed or quoted, so the pattern is valid.
	pattern := regexp.MustCompile(`(?:^| )(?:(?:` + strings.Join(phrases, "|") + `)(?: |$))+`)
	pattern.Longest()
	return pattern
}

// dateRegexps returns regular expressions for the usual ways to write the date
// of t, or its day, month or year alone.
func dateRegexps(t time.Time) []string {
	parts := strings.NewReplacer(
		"D", fmt.Sprintf("0?%d(?:st|nd|rd|th)?", t.Day()), "M", fmt.Sprintf("0?%d", t.Month()),
		"Y", t.Format("2006"), "N", strings.ToLower(t.Format("(?:January|Jan)")))
	patterns := []string{
		"Y-M-D", "(?:ngày )?D[/.-]M[/.-]Y", "M/D/Y", "ngày D(?:/M)?", "tháng M(?:/Y)?", "M/Y", "Y", "D N", "N D",
	}
	for i, p := range patterns {
		patterns[i] = parts.Replace(p)
	}
	return patterns
}

// timeOfDayRegexps returns patterns for the usual ways to write the time of day of
// t, such as "19:30", "19 giờ 30" and "730pm".
func timeOfDayRegexps(t time.Time) []string {
	hour12, halfDay := t.Format("3"), fmt.Sprintf(` ?%c\.?m`, t.Format("pm")[0])
	hour, minute := fmt.Sprintf("0?(?:%d|%s)", t.Hour(), hour12), t.Format("04")
	patterns := []string{hour + "(?:[:.hg]| giờ )" + minute, "0?" + hour12 + "[:.]?" + minute + halfDay}
	if t.Minute() == 0 {
		patterns = append(patterns, hour+"(?:[hg]| giờ)", hour12+halfDay)
	}
	return patterns
}

// patternsForWordsWithDigits returns a lower-case regular expression for each word
// of text that contains digits, such as "5b". If the word is only a number, its
// pattern includes the preceding word, so "Room 12" gives "room 12". A number
// at the very start of text gets no pattern.
func patternsForWordsWithDigits(text string) (patterns []string) {
	words := splitIntoLowerCaseWords(text)
	for i, word := range words {
		switch figure := figurePattern().FindString(word); {
		case figure == "":
		case figure != word:
			patterns = append(patterns, regexp.QuoteMeta(word))
		case i > 0:
			from := i - 1
			for from > 0 && figurePattern().MatchString(words[from]) { // as in "khối 4, 5"
				from--
			}
			patterns = append(patterns, regexp.QuoteMeta(strings.Join(words[from:i+1], " ")))
		}
	}
	return patterns
}

// splitIntoLowerCaseWords returns the words of texts in lower case, without the
// punctuation around them.
func splitIntoLowerCaseWords(texts ...string) []string {
	words := strings.Fields(strings.ToLower(strings.Join(texts, " ")))
	for i, word := range words {
		words[i] = strings.TrimFunc(word, unicode.IsPunct)
	}
	return words
}
