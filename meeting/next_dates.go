package meeting

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// NextDate is when the organisation has agreed to meet next, in the meeting's
// time zone. The zero value means that no date was set. Both [NextDateSet] and a
// typed [DetailLine] replace the whole value.
type NextDate struct {
	Date string `json:"date,omitempty"` // YYYY-MM-DD
	Time string `json:"time,omitempty"` // HH:MM; empty if only the day was set
	// Words says when the meeting will be if it has no date, such as "in 2 months".
	Words string `json:"words,omitempty"`
}

// NextDateTimeLayout is the layout of NextDate.Time.
const NextDateTimeLayout = "15:04"

// Start returns the date and time of the next meeting, and reports whether d
// has a valid date. usualStart supplies the time zone, and also the time of day
// if d has none.
func (d NextDate) Start(usualStart time.Time) (start time.Time, ok bool) {
	clock := d.Time
	if clock == "" {
		clock = usualStart.Format(NextDateTimeLayout)
	}
	t, err := time.ParseInLocation(time.DateOnly+" "+NextDateTimeLayout, d.Date+" "+clock, usualStart.Location())
	return t, err == nil
}

// NextDateSet is the event that sets the date of the next meeting. The minutes
// report that date, and [Inheritance.Copy] uses it when preparing the next meeting. If
// both Date and Words are empty, the event clears the date.
type NextDateSet struct {
	NextDate
}

var _ = registerEvent[NextDateSet]()

// Kind returns the name and version of the event in the record.
func (b NextDateSet) Kind() string {
	return eventKindWithFeatures("next-date-set/1", wordsFeature.asSliceIf(b.Words != ""))
}

func (b NextDateSet) check(m *Meeting, _ time.Time) error {
	_, valid := b.Start(time.Time{})
	return firstError(
		refuseIf(b.Date+b.Time != "" && (!valid || b.Words != ""), ErrRange, b.Date+" "+b.Time),
		refuseIf(b.NextDate == m.NextDate, ErrNoChange),
	)
}

func (b NextDateSet) apply(m *Meeting, _ Event) { m.NextDate = b.NextDate }

// startTime returns the start of the next meeting, in the UTC offset of the last one. It is
// midnight if nobody has given a time; see [AgendaLeftOpen.Untimed].
func (b nextMeetingBuilder) startTime() time.Time {
	i := b.last.Info
	if !b.start.IsZero() {
		return b.start.In(i.Locale.Zone())
	}
	last := i.Start.In(i.Locale.Zone())
	if !b.last.hasGivenStartTime() {
		last = i.startOfMeetingDay()
	}
	if agreed, ok := b.last.NextDate.Start(last); ok && (agreed.After(last) || agreed.After(b.last.HeldStart())) {
		return agreed
	}
	return i.Settings.Every.After(last)
}

// lastYear returns the year to which the texts of the last meeting refer. Its title decides, so that
// a wrong stored year is not passed on.
func (b nextMeetingBuilder) lastYear() int {
	if b.last.Info.Settings.Every == Yearly {
		return b.last.Info.withYearOfTitle().Year
	}
	return b.last.Info.startOfMeetingDay().Year()
}

// nextYear returns the year of the next meeting. Unless a year is given, a yearly meeting reviews
// the year after its predecessor's, whichever date was agreed. One that is given a start within two
// months resumes its predecessor, and keeps the year.
func (b nextMeetingBuilder) nextYear() int {
	switch {
	case b.last.Info.Settings.Every != Yearly:
		return b.startTime().Year()
	case !b.start.IsZero() && b.start.Before(b.last.HeldStart().AddDate(0, 2, 0)):
		return cmp.Or(b.year, b.lastYear())
	}
	return cmp.Or(b.year, b.lastYear()+1)
}

// followsWithinMonths reports whether the meetings are not yearly, and are under six months apart.
// Both then speak of the same plans and school year, even if New Year lies between them.
func (b nextMeetingBuilder) followsWithinMonths() bool {
	const halfYear = 6 // months
	i := b.last.Info
	return i.Settings.Every != Yearly && b.startTime().Before(i.startOfMeetingDay().AddDate(0, halfYear, 0))
}

// HeldStart returns Info.Start, moved to the day on which the meeting opened if that was another.
func (m *Meeting) HeldStart() time.Time {
	held := Info{Start: m.dayHeld(), Locale: m.Info.Locale}
	return m.Info.Start.Add(held.startOfMeetingDay().Sub(m.Info.startOfMeetingDay()))
}

// midnight is the time of day of a start that has only a date.
const midnight = "00:00"

// lacksStartTime reports whether the meeting was planned without a time, and has been given none.
func (m *Meeting) lacksStartTime() bool {
	return m.opening.isUntimed && m.Info.startClock() == midnight
}

// hasGivenStartTime reports whether somebody chose the time of day of Info.Start. A page that
// was not planned ahead has only the time at which its typing began.
func (m *Meeting) hasGivenStartTime() bool {
	if !m.printsAsTyped || m.IsTimeGiven(m.Began()) {
		return true
	}
	created := m.initialSetup()
	wasPlanned := len(created.Items) > 0 && created.Info.Start.Sub(m.history.trail[0].Event.At).Abs() > time.Minute
	return wasPlanned && !m.lacksStartTime()
}

// isOnUntimedSchedule reports whether t is the planned start of the meeting or of one of its
// items, although the meeting has no time.
func (m *Meeting) isOnUntimedSchedule(t time.Time) bool {
	if !m.lacksStartTime() || t.Before(m.Info.Start) {
		return false
	}
	return t.Equal(m.Info.Start) || (m.hasNotBegun() && !t.After(m.PlannedEnd()))
}

var (
	yearPattern  = lazy.Regexp(`\b(\d{4})\s*[-–—/]\s*(\d{4}|\d\d)\b|\d+`) // a pair of years, or any number
	monthPattern = lazy.Regexp(`(?i)(ngày \d{1,2} )?(tháng )(\d{1,2})\b|` +
		`\b(?:January|February|March|April|May|June|July|August|September|October|November|December)\b`)
	datePrefixPattern = lazy.Regexp(`(?i)(?:^|\D)\d{1,2}/\d{1,2}/$|(?:tháng|quý)\s+[0-9ivx]{1,3}/$`)
)

// advanceYears adds one to each year mentioned in s that differs from the given
// year by at most one. It does not change the reference number of a law or
// decision ("91/2020/NĐ-CP") or a long period ("2020 - 2025"). It does advance
// a period of two consecutive years ("năm học 2020 - 2021", "season 2020/21").
// It cannot recognise a law that is cited by its year alone.
func advanceYears(s string, year int) string {
	var out strings.Builder
	done := 0
	move := func(from, to int) {
		n, _ := strconv.Atoi(s[from:to])
		next := fmt.Sprintf("%0*d", to-from, n+1)
		out.WriteString(s[done:from] + next[len(next)-(to-from):])
		done = to
	}

	for _, at := range yearPattern().FindAllStringSubmatchIndex(s, -1) {
		found := at[:2] // from, to
		if at[2] >= 0 {
			found = at[2:] // from, to, from, to
			switch yearsBetween(s[at[2]:at[3]], s[at[4]:at[5]]) {
			case 0:
				found = at[2:4]
			case 1:
			default:
				continue
			}
		}

		from, to, end := found[0], found[1], found[len(found)-1]
		n, err := strconv.Atoi(s[from:to])
		isNearYear := err == nil && to-from == 4 && n >= year-1 && n <= year+1
		if !isNearYear || !shouldAdvanceYear(s[:from], s[end:]) {
			continue
		}

		for at := range slices.Chunk(found, 2) {
			move(at[0], at[1])
		}
	}
	return out.String() + s[done:]
}

// yearsBetween returns the difference between the two years of a range such as
// "2020-2025" or "2020/21". It returns 0 if the second number is really a
// month, as in "2020-12-18".
func yearsBetween(first, last string) int {
	a, _ := strconv.Atoi(first)
	b, _ := strconv.Atoi(last)
	if len(last) == 4 {
		return max(b-a, a-b)
	}
	return max(b-a%100, 0)
}

// shouldAdvanceYear reports whether a year in a text should be advanced for the
// next meeting, given the text on each side of it. It returns false for a year
// inside a word or a reference number, such as "91/2020/NĐ-CP".
func shouldAdvanceYear(before, after string) bool {
	last, _ := utf8.DecodeLastRuneInString(before)
	next, _ := utf8.DecodeRuneInString(after)
	inWord := unicode.IsLetter(last) || unicode.IsLetter(next)
	inReference := next == '/' || (last == '/' && !datePrefixPattern().MatchString(before))
	return !inWord && !inReference
}

// advanceYearsInNames applies advanceYears to each name, so that "Award 2020"
// becomes "Award 2021". It changes nothing if two of the resulting names would
// be equal.
func advanceYearsInNames(names []string, year int) []string {
	moved, seen := make([]string, len(names)), map[string]bool{}
	for i, s := range names {
		moved[i] = replaceAroundDates(s, strings.Clone, func(s string) string { return advanceYears(s, year) })
		folded := name.Fold(moved[i])
		if seen[folded] {
			return names
		}
		seen[folded] = true
	}
	return moved
}

// monthAndYearPattern matches a month and its year. Only a late month can move into the next year.
var monthAndYearPattern = lazy.Regexp(`(?i)(?:tháng \d\d?|` + lateMonth + `)[ ,.(/–—-]+(?:năm )?\d{4}\b|` +
	`\b\d{4} ` + lateMonth + `(?: \d{4}\b)?`)

const lateMonth = `(?:July|August|September|October|November|December)`

// advanceYearOfMonth moves the year of each month that advanceMonth would move. A plan or a school
// year keeps its name from December to January.
func advanceYearOfMonth(text string, last, next time.Time) string {
	return monthAndYearPattern().ReplaceAllStringFunc(text, func(match string) string {
		if advanceMonth(match, last, next) == match {
			return match
		}
		return strings.ReplaceAll(match, strconv.Itoa(last.Year()), strconv.Itoa(next.Year()))
	})
}

// advanceMonth replaces the month of the last meeting with that of the next
// meeting in a text such as "Họp giao ban tháng 12" or "Board meeting,
// December". It leaves the month in a full Vietnamese date unchanged.
func advanceMonth(text string, last, next time.Time) string {
	return monthPattern().ReplaceAllStringFunc(text, func(match string) string {
		part := monthPattern().FindStringSubmatch(match)
		n, _ := strconv.Atoi(part[3])
		switch {
		case match == last.Month().String():
			return next.Month().String()
		case part[1] == "" && n == int(last.Month()):
			return fmt.Sprintf("%s%02d", part[2], next.Month())
		}
		return match
	})
}

// WithoutDates returns s without its dates, months and years. A text and its copy in the next
// meeting, in which these may have advanced, give the same result. Other numbers stay.
func WithoutDates(s string) string {
	s = fullDatePattern().ReplaceAllString(s, " ")
	s = monthPattern().ReplaceAllString(s, " ")
	return yearPattern().ReplaceAllStringFunc(s, func(number string) string {
		isYear := len(number) >= len("2006") && strings.HasPrefix(number, "20")
		if isYear {
			return " "
		}
		return number
	})
}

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

// labelSequences lists the labels other than numbers with which agendas count their items.
var labelSequences = [][]string{
	strings.Fields("i ii iii iv v vi vii viii ix x xi xii xiii xiv xv xvi xvii xviii xix xx"),
	strings.Split(letters, ""),
	strings.Split("abcdđeghiklmnopqrstuvxy", ""),
}

// CloseGapsInLabels renumbers the typed labels of outline, which has lost some items of the
// last agenda and gained others. The slice starts with a list of siblings, and includes their
// sub-items. parent is the label above them. isNew reports whether an item was gained.
func CloseGapsInLabels(outline []OutlineItem, parent string, isNew func(ID) bool) {
	var siblings []int
	var labels []string
	for i, o := range outline {
		if o.Level != outline[0].Level {
			continue
		}
		siblings = append(siblings, i)
		if o.Label != "" {
			labels = append(labels, o.Label)
		}
	}
	sequence := consecutiveLabels(labels, parent, len(siblings))
	for n, at := range siblings {
		o, end := &outline[at], len(outline)
		if len(sequence) > 0 && (o.Label != "" || isNew(o.Item)) {
			o.Label, sequence = sequence[0], sequence[1:]
		}
		if n+1 < len(siblings) {
			end = siblings[n+1]
		}
		CloseGapsInLabels(outline[at+1:end], o.Label, isNew)
	}
}

// consecutiveLabels returns n labels in the style of the given ones, such as "a)" or "3.1".
// It returns nil if they have no common style, or continue a count from elsewhere.
func consecutiveLabels(labels []string, parent string, n int) (result []string) {
	if len(labels) == 0 {
		return nil
	}
	before, first, after := splitLabel(labels[0])
	numbers := make([]string, n+len(letters))
	for i := range numbers {
		numbers[i] = strconv.Itoa(i + 1)
	}
	sequence := findFunc(append(slices.Clip(labelSequences), numbers), func(sequence []string) bool {
		return len(sequence) >= n && !slices.ContainsFunc(labels, func(label string) bool {
			prefix, count, _ := splitLabel(label)
			return prefix != before || !slices.Contains(sequence, strings.ToLower(count))
		})
	})
	continuesCount := parent != "" && slices.Contains(numbers[1:], first) && before == ""
	if sequence == nil || continuesCount {
		return nil
	}
	if _, number, _ := splitLabel(parent); strings.HasSuffix(before, ".") && slices.Contains(numbers, number) {
		before = trimLabelPunctuation(parent) + "."
	}
	for _, count := range sequence[:n] {
		if first != strings.ToLower(first) {
			count = strings.ToUpper(count)
		}
		result = append(result, before+count+after)
	}
	return result
}

// splitLabel splits a label such as "3.2)" around its last counter, which here is "2".
func splitLabel(label string) (before, count, after string) {
	end := len(strings.TrimRight(label, ").:/"))
	start := strings.LastIndexAny(label[:end], "(. ") + 1
	return label[:start], label[start:end], label[end:]
}
