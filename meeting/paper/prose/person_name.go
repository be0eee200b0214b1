package prose

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// Every person in a document is named through the functions in this file. They
// return a meeting.Person, whose String method gives the honorific, name,
// position and unit, and whose Called method gives the honorific and name.

// PersonForDocument returns the person p in the form to print in a document. It
// fills in missing details from the meeting's lists of people, and applies the
// organisation's preferred honorific.
func (w *Writer) PersonForDocument(p meeting.Person) meeting.Person {
	p = w.M.PersonAsNamedInDocuments(w.M.LookUpParticipant(p))
	if strings.EqualFold(p.Honorific, comrade) && severalNamesPattern().MatchString(p.Name) {
		p.Name = nameSeparatorPattern().ReplaceAllString(p.Name, "${0}"+comrade+" ")
	}
	return p
}

// comrade is the only Vietnamese honorific that implies no gender, and so fits everyone in a list.
const comrade = "đồng chí"

const capitalisedWords, nameSeparator = `\p{Lu}\p{Ll}*(?: \p{Lu}\p{Ll}*)+`, `(?:[,;]| và) `

// severalNamesPattern matches the full names of several people that were typed in one field.
var (
	severalNamesPattern  = lazy.Regexp(`^` + capitalisedWords + `(?:` + nameSeparator + capitalisedWords + `)+$`)
	nameSeparatorPattern = lazy.Regexp(nameSeparator)
)

// WithSharedAddress returns the names of people for one list. If any of them is called
// "đồng chí", so is everyone who has no other honorific. It changes people in place.
func WithSharedAddress(people []string) []string {
	if !slices.ContainsFunc(people, func(p string) bool { return strings.HasPrefix(p, comrade+" ") }) {
		return people
	}
	for i, p := range people {
		if honorific, _ := name.VietnameseHonorifics.Cut(p); honorific == "" && name.LeadingAcademicTitles(p) == "" {
			people[i] = comrade + " " + p
		}
	}
	return people
}

// GuestForDocument returns the guest g as documents name them, with the organisation's
// preferred honorific.
func (w *Writer) GuestForDocument(g meeting.Guest) meeting.Person {
	return w.M.PersonAsNamedInDocuments(meeting.Participant{Person: g.Person, Guest: true})
}

// PersonWithoutOrganisation returns p as a document should name them, without
// adding the organisation that p represents. The honorific, such as Mr or
// Comrade, follows the meeting's preferences for documents. Use it where the
// document has already named p's organisation.
func (w *Writer) PersonWithoutOrganisation(p meeting.Person) meeting.Person {
	return w.M.PersonAsNamedInDocuments(meeting.Participant{Person: p})
}

// NameForSentence expands a typed name to the form in which the minutes refer
// to that person. Vietnamese uses the honorific, name and position. English
// leaves out the position, unless the user typed one after a comma. The name is
// returned unchanged unless it matches exactly one person listed for the
// meeting.
func (w *Writer) NameForSentence(typed string) string {
	p, ok := w.M.FindParticipantByName(typed)
	if !ok {
		return typed
	}
	person := w.M.PersonAsNamedInDocuments(p)
	if w.IsVietnamese() || strings.Contains(typed, ",") {
		return LowerHonorific(person.String())
	}
	return person.Called()
}

// ShortNameForSentence expands a typed name to the person's honorific and name,
// such as "Mrs Reed". If the user typed a position after a comma, the position
// is included. A name that matches no listed person is returned unchanged.
func (w *Writer) ShortNameForSentence(typed string) string {
	if p, ok := w.M.FindParticipantByName(typed); ok && !strings.Contains(typed, ",") {
		return LowerHonorific(w.M.PersonAsNamedInDocuments(p).Called())
	}
	return w.NameForSentence(typed)
}

// NameWithTitle returns a listed name as English minutes give it in a motion, such as "Cllr Ada Reed".
// It returns the name unchanged in Vietnamese.
func (w *Writer) NameWithTitle(listed string) string {
	if w.IsVietnamese() {
		return listed
	}
	return w.ShortNameForSentence(listed)
}

// joinPeople joins names with semicolons. The honorific "Đồng chí" (comrade)
// loses its capital in all names but the first. Other honorifics keep theirs,
// because they can also start the name of a place, such as Bà Rịa.
func joinPeople(names []string) string {
	names = slices.Clone(names)
	for i := 1; i < len(names); i++ {
		if rest, found := strings.CutPrefix(names[i], "Đồng chí "); found {
			names[i] = "đồng chí " + rest
		}
	}
	return JoinSemicolons(names)
}

// pluralTitles holds the titles that a list of people can share.
var pluralTitles = map[string]string{
	comrade: "các " + comrade, "đ/c": "các đ/c", "ông": "các ông", "bà": "các bà",
	"councillor": "Councillors", "cllr": "Cllrs",
}

// ListPeople is like JoinNames for people. If they all have the same title, it prints once
// before the list, as in "Các đồng chí" or "Councillors".
func (s Formatter) ListPeople(names []string) string {
	for title, plural := range pluralTitles {
		var bare []string
		for _, n := range names {
			if rest, found := strings.CutPrefix(LowerFirst(n), title+" "); found {
				bare = append(bare, rest)
			}
		}
		if len(bare) == len(names) && len(names) > 1 {
			return UpperFirst(plural) + " " + s.JoinNames(bare)
		}
	}
	return s.JoinNames(names)
}

// UpperFirstUnlessName capitalises the first letter of s, unless its first word
// is a name written in lower case, such as "jdoe".
//
// The word counts as a name if a participant in the meeting has that name, or
// if it is a whole entry in typedNames, or the first name in such an entry.
func (w *Writer) UpperFirstUnlessName(s string, typedNames ...string) string {
	capitalised := UpperFirst(s)
	if capitalised == s {
		return s
	}
	word := AsClause(strings.Fields(s)[0])
	if _, listed := w.M.FindParticipantByName(word); listed {
		return s
	}
	for _, typed := range typedNames {
		first, _, more := strings.Cut(typed, " ")
		if AsClause(first) == word && (!more || first != word) {
			return s
		}
	}
	return capitalised
}

// AppointeeClause returns a clause stating that p is appointed to the given
// post, such as "ông Nguyễn Văn A làm Trưởng Cụm" (Mr Nguyễn Văn A as head).
func (s Formatter) AppointeeClause(p meeting.Person, post string) string {
	person := LowerHonorific(p.String())
	if p.Name != "" && p.Office != "" {
		return s.Localise(lang.Text{"%s, làm %s", "%s, as %s"}, person, post)
	}
	return s.Localise(lang.Text{"%s làm %s", "%s as %s"}, person, post)
}

// ActionWithHonorifics returns a copy of the assigned task action with
// honorifics before the names of its owner and helper, for use inside a
// sentence. For example, "Lan" becomes "bà Lan" (Ms Lan). Only people listed for
// the meeting get an honorific. In English it returns action unchanged.
func (w *Writer) ActionWithHonorifics(action *meeting.Action) *meeting.Action {
	if !w.IsVietnamese() {
		return action
	}
	addressed := *action
	addressed.Owner, addressed.With = w.ShortNameForSentence(action.Owner), w.ShortNameForSentence(action.With)
	return &addressed
}
