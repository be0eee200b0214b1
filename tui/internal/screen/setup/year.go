package setup

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// FollowDate makes the questions for the year and the title of a yearly meeting follow the one for
// its start, until the user edits them. i holds the present details. titleIn returns the title to
// propose for a year, given the form's values.
func FollowDate[T any](
	i meeting.Info, start ui.Question[T], year, title *ui.Question[T], titleIn func(year int, values []string) string,
) {
	typedYear, proposed := year.Text, year.Value
	year.DeriveValue = func(values []string) string {
		proposed = strconv.Itoa(yearOn(i, start.Text(values)))
		return proposed
	}
	title.DeriveValue = func(values []string) string {
		chosen, err := ParseYear(typedYear(values))
		if err != nil || typedYear(values) == proposed { // the form updates the year after the title
			chosen = yearOn(i, start.Text(values))
		}
		return titleIn(chosen, values)
	}
}

// yearOn returns the year that the meeting with the details i is about if it moves to the typed
// start. It returns i.Year if that did not follow from the old date, or if typedStart is no date.
func yearOn(i meeting.Info, typedStart string) int {
	start, err := dates.ParseDateTimeNear(i.Locale, typedStart, i.Start)
	if err != nil {
		return i.Year
	}
	return yearIfMovedTo(i, start)
}

// WithStart returns i with the day and time of wall as its start, and with the year that follows
// from that. local is the computer's time zone.
func WithStart(i meeting.Info, wall time.Time, local *time.Location) meeting.Info {
	start, locale := meeting.StartIn(wall, i.Locale.Language, meeting.InferZone(i.Start.In(i.Locale.Zone()), local))
	i.Year = yearIfMovedTo(i, start)
	i.Start, i.Locale = start, locale
	return i
}

// yearIfMovedTo is like yearOn for a start that has been parsed.
func yearIfMovedTo(i meeting.Info, start time.Time) int {
	was, now := i.Start.In(i.Locale.Zone()), start.In(i.Locale.Zone())
	isChosen := i.Year != was.Year() && i.Year != yearReviewedOn(i, was)
	if isChosen || now.Year() == was.Year() {
		return i.Year
	}
	return yearReviewedOn(i, now)
}

// yearEndWords holds the words of a title that show that a meeting sums up a year.
var yearEndWords = []string{"tổng kết", "giao ước", "xét thi đua", "xếp loại", "year-end"}

// yearReviewedOn returns the year that the meeting with the details i is about if it is held on the
// given day. Until the lunar new year has passed, a year-end meeting reviews the year before.
func yearReviewedOn(i meeting.Info, day time.Time) int {
	isInTitle := func(words string) bool { return strings.Contains(name.Fold(i.Title), words) }
	if day.Month() <= time.February && slices.ContainsFunc(yearEndWords, isInTitle) {
		return day.Year() - 1
	}
	return day.Year()
}

// followDateInDetails applies [FollowDate] to the questions about an existing meeting with the
// details i. It does nothing unless they ask for its year and its start.
func followDateInDetails(i meeting.Info, questions []ui.Question[detailAnswers]) {
	year := &questions[ui.QuestionIndex(questions, text.YearField)]
	start := questions[ui.QuestionIndex(questions, text.StartField)]
	if !year.Hidden && !start.Hidden {
		FollowDate(i, start, year, &questions[ui.QuestionIndex(questions, text.HeadingField)],
			func(year int, _ []string) string { return cmp.Or(proposedTextsIn(year, i)[i.Title], i.Title) })
	}
}

// proposedTextsIn maps each title and agenda item that the standard meeting types propose for the
// details i to its wording in another year. It returns nil if year is that of i.
func proposedTextsIn(year int, i meeting.Info) map[string]string {
	if year == i.Year {
		return nil
	}
	texts := map[string]string{}
	for _, t := range meeting.TemplatesOf(cmp.Or(i.Locale.Language, meeting.Vietnam), nil) {
		t = t.For(i.Cluster)
		texts[t.TitleIn(i.Year)] = t.TitleIn(year)
		moved := t.Agenda("", year)
		for n, it := range t.Agenda("", i.Year) {
			texts[it.Name] = moved[n].Name
		}
	}
	return texts
}

// withProposedItemsIn returns the changed agenda items of m, and those whose proposed names must
// change for the given year.
func withProposedItemsIn(year int, m *meeting.Meeting, changed []meeting.NewItem) []meeting.NewItem {
	texts := proposedTextsIn(year, m.Info)
	for _, it := range m.Items {
		moved := it.NewItem
		moved.Name = cmp.Or(texts[it.Name], it.Name)
		isChanged := slices.ContainsFunc(changed, func(n meeting.NewItem) bool { return n.ID == it.ID })
		if moved.Name != it.Name && !isChanged {
			changed = append(changed, moved)
		}
	}
	return changed
}
