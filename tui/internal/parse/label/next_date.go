package label

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/parse/dates"
)

// IsNextMeetingHeading reports whether an agenda item with the given name fixes the next meeting.
func IsNextMeetingHeading(heading string) bool {
	isOtherBusiness := hasAnyWord(heading, "items", "agenda", "nội dung") // "Items for the next meeting"
	if isOtherBusiness && !hasAnyWord(heading, "date", "dates", "thời gian") {
		return false
	}

	return MentionsNextMeeting(heading) || hasAnyWord(heading,
		"next meetings", "future meetings", "next council meeting", "next parish council meeting", "next board meeting",
		"họp tiếp theo", "họp kế tiếp", "họp sau", "họp tới", "họp lần sau", "họp lần tới", "họp kỳ sau", "họp kỳ tới")
}

// StartsWithDate reports whether line has no label, and starts with a day of the calendar. A weekday or
// a time may come first, as in "7.30pm on Wednesday 10 March".
func StartsWithDate(line string) bool {
	read := Read(line)
	if read.Kind != Text || !hasSettledDate(read.Words) {
		return false
	}

	starts := func(l meeting.Language) bool {
		locale := meeting.Locale{Language: l}
		date, _ := dates.CutLeading(read.Words, func(s string) bool {
			next, _ := dates.ParseNextDate(locale, s, longAgo) // zero if s is invalid
			return next.Date != ""
		})
		return dates.HasDate(date)
	}
	return starts(meeting.Britain) || starts(meeting.America)
}

// hasSettledDate reports whether line has a date, and no words that put it in doubt.
func hasSettledDate(line string) bool {
	return dates.HasDate(line) && !hasAnyWord(line, "or", "to be agreed", "to be confirmed", "to be decided",
		"tbc", "tba", "cancelled", "canceled", "hoặc", "hủy", "huỷ", "chưa")
}

// longAgo precedes the date of any meeting.
var longAgo = time.Date(1999, time.January, 1, 0, 0, 0, 0, time.UTC)

// HasTypedNextDate reports whether the public minutes of m give a date for the next meeting in the
// secretary's words: in a sentence about that meeting, or under its item, in a line that starts with a
// date or mentions a meeting.
func HasTypedNextDate(m *meeting.Meeting) bool {
	m = m.Public()
	isSentence := func(key meeting.EntryKey) bool {
		_, exists := m.Text(key)
		return exists && key.Detail() == meeting.NextMeetingDetail
	}
	hasDate := func(it *meeting.Item) bool {
		lines := slices.DeleteFunc(strings.Split(m.ItemText(it), "\n"), func(line string) bool {
			return !StartsWithDate(line) && !hasAnyWord(line, "meet", "meeting", "họp") // "Ada is away until 22 March"
		})
		for _, d := range m.Decisions {
			if d.Item == it.ID && d.Struck == "" {
				lines = append(lines, d.Text)
			}
		}
		return IsNextMeetingHeading(it.Name) && slices.ContainsFunc(lines, hasSettledDate)
	}
	return slices.ContainsFunc(m.EditedEntryKeys(), isSentence) || slices.ContainsFunc(m.Items, hasDate)
}
