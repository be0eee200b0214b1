package who

import (
	"slices"
	"strings"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/name"
)

// GivenHonorifics returns the honorific that the secretary has already given to each of people. She may have
// entered it for an officer, or written it before their whole name in m or in lines. The result
// leaves out namesakes, and anybody who was given different honorifics.
func GivenHonorifics(m *meeting.Meeting, people []meeting.Person, lines []string) map[meeting.Person]string {
	byName := map[string][]string{}
	note := func(honorific, called string) {
		if honorific != "" && !slices.Contains(byName[called], honorific) {
			byName[called] = append(byName[called], honorific)
		}
	}
	for _, o := range m.Officers {
		note(o.Person.Honorific, o.Person.Name)
	}
	for _, line := range slices.Concat(m.Texts(), lines) {
		forEachNameWithHonorific(line, note)
	}

	given := map[meeting.Person]string{}
	for _, p := range people {
		if len(byName[p.Name]) == 1 && !hasNamesake(m, p.Name) {
			given[p] = byName[p.Name][0]
		}
	}
	return given
}

// hasNamesake reports whether several of the members' attendees and the guests of m have the given name.
func hasNamesake(m *meeting.Meeting, called string) bool {
	p, isUnique := m.FindParticipantByName(called)
	isGuest := slices.ContainsFunc(m.Guests, func(g meeting.Guest) bool { return g.Person.Name == called })
	return !isUnique || (isGuest && !p.Guest)
}

// forEachNameWithHonorific calls visit with each Vietnamese honorific in line, and the capitalised words after it.
func forEachNameWithHonorific(line string, visit func(honorific, called string)) {
	const longest = 8                                                                   // words, with the honorific
	isMark := func(r rune) bool { return (unicode.IsPunct(r) && r != '/') || r == '|' } // "đ/c" is one word

	for clause := range strings.FieldsFuncSeq(line, isMark) {
		words := strings.Fields(clause)
		for i := range words {
			honorific, rest := name.VietnameseHonorifics.Cut(strings.Join(words[i:min(i+longest, len(words))], " "))
			if honorific == "" {
				continue
			}

			called := strings.Fields(rest)
			if end := slices.IndexFunc(called, func(word string) bool { return !name.IsCapitalised(word) }); end >= 0 {
				called = called[:end]
			}
			visit(honorific, strings.Join(called, " "))
		}
	}
}
