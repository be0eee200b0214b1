package agendatext

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/tui/internal/parse/who"
)

var (
	// officePattern matches the office of a chair, in its first group, or of a secretary.
	officePattern = lazy.Regexp(`(?i)(?:^|[ (])(?:(?:meeting|board|club|hon\.?|honorary|recording|acting|city|town|` +
		`parish|village|county|committee|council|company|người|đoàn|ban|tổ) )*(?:` +
		`(chair(?:man|woman|person|ed by)?|presiding(?: officer)?|president|mayor|facilitator|moderator|convenor|` +
		`chủ (?:trì|tọa|toạ)|đoàn chủ tịch|người điều hành)|` +
		`secretary|clerk|(?:minutes?|note)[ -]?(?:taker|by)|minutes|scribe|thư k[ýí]|ghi biên bản)` +
		`(?: (?:(?:to|of) the \pL+|hội nghị|cuộc họp|đại hội|kỳ họp|phiên họp))?`)
	// lesserOffice matches the word before another office, such as "Vice Chair".
	lesserOffice = lazy.Regexp(`(?i)(?:vice|deputy|assistant|past|membership|social|phó)$`)
	// trailingName matches the name that ends the words before an office, as in "ring Ann Lee, ".
	trailingName = lazy.Regexp(`(\p{Lu}[\pL.'’-]*(?: \p{Lu}[\pL.'’-]*){1,4})(?:,| [-–—])? ?$`)
	// afterPeople matches a stand-in's principal, or the next label on a line.
	afterPeople = lazy.Regexp(`(?i) (?:thay|in place of|on behalf of|for) | (?:thư k[ýí]|\S+):`)
	remark      = lazy.Regexp(` ?\([^)]*\)?`)
	personBreak = lazy.Regexp(`[;,] ?| (?:và|and|&|[-–—]) `)
)

// Officers guesses who has the given role, which is that of the chair or the secretary. A person
// has only an office if the head gives no name.
func (h Head) Officers(role meeting.Role) []Guess[meeting.Person] {
	var guesses []Guess[meeting.Person]
	cells := h.cells()
	for i, cell := range cells {
		found := officersIn(cell)
		if len(found) == 0 {
			found = officersBeside(cells, i)
		}
		for _, o := range found {
			if o.role == role {
				guesses = append(guesses, o.Guess)
			}
		}
	}
	return likeliest(guesses)
}

// An officer is a guess at a chair or a secretary.
type officer struct {
	Guess[meeting.Person]

	role meeting.Role
}

// officersIn returns the chairs and secretaries whom p names beside their offices.
func officersIn(p passage) (officers []officer) {
	for _, at := range officePattern().FindAllStringSubmatchIndex(p.text, -1) {
		lead, rest := p.text[:at[0]], strings.TrimSpace(p.text[at[1]:])
		if lesserOffice().MatchString(lead) || strings.HasPrefix(name.Search(rest), "pro tem") {
			continue
		}

		people, weight := peopleBesideOffice(lead, p.text[at[0]:at[1]], rest)
		for _, person := range people {
			officers = append(officers, officer{Guess[meeting.Person]{person, p.lines, weight}, roleOfMatch(at)})
		}
	}
	return officers
}

// roleOfMatch returns the role whose office officePattern has matched at the given indexes.
func roleOfMatch(at []int) meeting.Role {
	if at[2] >= 0 {
		return meeting.Chair
	}
	return meeting.Secretary
}

// peopleBesideOffice returns the holders of an office that has lead before it and rest after it. A
// label has the greater weight.
func peopleBesideOffice(lead, office, rest string) (people []meeting.Person, weight int) {
	if value, isLabel := strings.CutPrefix(rest, ":"); isLabel { // "Chair: Ann Lee"
		return peopleIn(before(beforeNextOffice(value), afterPeople)), 1
	}

	isSetOff := strings.HasPrefix(office, "(") || strings.TrimRight(lead, ",-–— ") != strings.TrimSpace(lead)
	isWhole := rest == "" || strings.ContainsAny(rest[:1], ",).;0123456789")
	if called := trailingName().FindStringSubmatch(lead); called != nil && isSetOff && isWhole { // "Ann Lee, Chair"
		return fullNamesIn(called[1]), 0
	}

	if lead == "" { // "Mayor Ann Lee" or "Chair - Ann Lee"
		return fullNamesIn(strings.TrimLeft(rest, ",-–— ")), 0
	}
	return nil, 0
}

// beforeNextOffice returns value without the label of a further office, as in "Ann Lee Vice Chair: Bo Day".
func beforeNextOffice(value string) string {
	for _, at := range officePattern().FindAllStringIndex(value, -1) {
		if strings.HasPrefix(strings.TrimSpace(value[at[1]:]), ":") {
			return lesserOffice().ReplaceAllString(value[:at[0]], "")
		}
	}
	return value
}

// officersBeside returns the holders of the office that is all of cells[i]. They follow a label, and
// otherwise precede the office as in a signature.
func officersBeside(cells []passage, i int) (officers []officer) {
	office := cells[i]
	at := officePattern().FindStringSubmatchIndex(office.text)
	if at == nil || at[0] > 0 || strings.Trim(office.text[at[1]:], ":. ") != "" {
		return nil
	}

	var holder passage
	var people []meeting.Person
	hasNext := i+1 < len(cells) && !isCaptioned(cells[i+1].text)
	switch {
	case hasNext && (strings.HasSuffix(office.text, ":") || slices.Equal(office.lines, cells[i+1].lines)):
		holder = cells[i+1]
		people = peopleIn(holder.text)
	case i > 0 && !strings.HasSuffix(office.text, ":"):
		holder = cells[i-1]
		people = fullNamesIn(Value(holder.text))
	}

	for _, person := range people {
		guess := Guess[meeting.Person]{Value: person, Lines: office.joinedTo(holder).lines}
		officers = append(officers, officer{guess, roleOfMatch(at)})
	}
	return officers
}

// fullNamesIn is like [peopleIn] for a text without a label, in which only a full name is a person.
func fullNamesIn(text string) []meeting.Person {
	return slices.DeleteFunc(peopleIn(text), func(p meeting.Person) bool {
		called := passage{text: p.Name}
		isHeading := called.matches(meetingWord) || called.matches(building) || documentName().MatchString(p.Name)
		return isHeading || !roster.IsPersonName(p.Name) || !isFullName(p.Called())
	})
}

// peopleIn returns the people in a text such as "Ann Lee, Treasurer, and Bo Day". It drops any remark in brackets.
func peopleIn(text string) (people []meeting.Person) {
	text = remark().ReplaceAllString(text, "")
	marks := append([]string{";"}, personBreak().FindAllString(text, -1)...)
	isInOffice := false // the previous part was added to an office

	for i, part := range personBreak().Split(text, -1) {
		part = strings.Trim(part, " .")
		p, last, wasInOffice := PersonIn(part), len(people)-1, isInOffice
		isPost := p.Office != "" && who.IsPost(part)
		describesLast := last >= 0 && people[last].Office == "" && strings.ContainsAny(marks[i], ",-–—")
		isInOffice = false

		switch {
		case isPost && describesLast: // "Hiệu trưởng Trường Lê Lợi" names no further person
			people[last].Office, isInOffice = part, true
		case p.Name != "", isPost && last < 0:
			people = append(people, p)
		case wasInOffice && continuesOffice(marks[i], part):
			people[last].Office, isInOffice = people[last].Office+marks[i]+part, true
		}
	}
	return people
}

// continuesOffice reports whether part, which follows an office and then mark, belongs to that office. It does
// in "Vụ trưởng Vụ Kế hoạch - Tài chính", but an address or a telephone number does not.
func continuesOffice(mark, part string) bool {
	return !strings.Contains(mark, ";") && name.IsCapitalised(part) && !strings.ContainsAny(part, "@0123456789")
}

// PersonIn returns the person whom text names, with any honorific or office before the name. A rank stays
// in the name. The result has only an office if text has no name.
func PersonIn(text string) meeting.Person {
	honorific, rest := (name.VietnameseHonorifics | name.EnglishHonorifics).Cut(text)
	if rank, _ := who.CutRank(rest); rank != "" { // the form of address would replace an honorific
		return meeting.Person{Honorific: honorific, Name: rest}
	}
	if office, called := roster.CutOffice(rest); called != "" {
		return meeting.Person{Honorific: honorific, Name: called, Office: office}
	}

	isUnknown := slices.Contains([]string{"", "tba", "tbc", "tbd", "vacant", "none", "n a", "name"}, name.Search(rest))
	isName := name.AreCapitalised(strings.Fields(rest)) || roster.IsPersonName(rest)
	if isUnknown || !isName || roster.IsOffice(rest) || strings.ContainsAny(rest, "@0123456789") {
		return meeting.Person{Office: rest}
	}
	return meeting.Person{Honorific: honorific, Name: rest}
}
