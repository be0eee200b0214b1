package label

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// Person is like [roster.Person], but leaves whole a name that m lists. Its first word may be a
// surname that looks like an honorific, as in Ông Văn Bốn.
func Person(m *meeting.Meeting, line string) meeting.Person {
	typed, office, _ := strings.Cut(name.Normalize(line), ",")
	parsed := roster.Person(line)
	if parsed.Honorific == "" {
		return parsed
	}
	listed := Heads(m)
	for _, u := range m.Units {
		listed = append(listed, u.Sent(), u.Substitute)
	}
	for _, g := range m.Guests {
		listed = append(listed, g.Person)
	}
	for _, o := range m.Officers {
		listed = append(listed, o.Person)
	}
	if slices.ContainsFunc(listed, func(p meeting.Person) bool { return name.Equal(p.Name, typed) }) {
		return meeting.Person{Name: typed, Office: name.Normalize(office)}
	}
	return parsed
}
