package factedit

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/tui/internal/ledger/revise"
)

// timePattern matches a time of day as the minutes print it.
var timePattern = lazy.Regexp(`\d\d?(?:[.:]\d\d(?: [ap](?:m|\.m\.))?| giờ(?: \d\d)?)`)

// people returns those who attend for the members of m, its guests and its officers.
func people(m *meeting.Meeting) (all []meeting.Person) {
	for _, u := range m.Units {
		all = append(all, u.Attendee())
	}
	for _, g := range m.Guests {
		all = append(all, g.Person)
	}
	for _, o := range m.Officers {
		all = append(all, o.Person)
	}
	return all
}

// simpleValues returns the stored values of m that each hold one fact, such as a name or the place.
func simpleValues(m *meeting.Meeting) []string {
	values := append(revise.NamesOf(m).All(), m.Info.Place, m.Info.Title, m.Info.Organisation)
	for _, p := range people(m) {
		values = append(values, p.Office)
	}
	for _, r := range m.Rounds {
		values = append(values, r.Mover, r.Seconder)
	}
	if m.Heads != nil {
		values = append(values, m.Heads.Number, m.Heads.Signer)
	}
	return values
}

// allValues is like simpleValues, but adds the texts that may contain those, and the words of dates.
func allValues(m *meeting.Meeting) []string {
	values := append(simpleValues(m), m.NextDate.Words)
	for month := time.January; month <= time.December; month++ {
		values = append(values, month.String())
	}
	for day := time.Sunday; day <= time.Saturday; day++ {
		values = append(values, day.String())
	}

	for _, r := range revise.New(m, "").Remarks() {
		values = append(values, r.Words)
	}
	for _, it := range m.Items {
		values = append(values, strings.Split(it.Who, ", ")...)
	}
	for _, s := range m.Speeches {
		values = append(append(values, s.Topic), strings.Split(s.Speaker, ", ")...)
	}
	for _, e := range m.Elections {
		values = append(values, e.OnPaper())
	}
	return values
}

// printedIn returns the times in passage and those of the values that it has, the longest first.
func printedIn(passage string, values []string) []string {
	printed := timePattern().FindAllString(passage, -1)
	for _, v := range values {
		if v != "" && strings.Contains(passage, v) {
			printed = append(printed, v)
		}
	}
	slices.SortFunc(printed, func(a, b string) int { return cmp.Or(len(b)-len(a), strings.Compare(a, b)) })
	return slices.Compact(printed)
}
