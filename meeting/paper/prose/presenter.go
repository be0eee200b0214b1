package prose

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// withLeadershipPost returns p with their leadership post appended to
// their job title (p.Office). A leadership post is that of head or deputy head
// of the organisation in the meeting's year. It returns p unchanged if p has no
// such post, if the job title already mentions the post, or if the document is
// not in Vietnamese.
func (w *Writer) withLeadershipPost(p meeting.Person) meeting.Person {
	for _, h := range w.M.Headships() {
		holdsPost := h.Year == w.M.Info.Year && p.Name != "" && name.Equal(h.Person.Name, p.Name)
		if holdsPost && w.IsVietnamese() && !w.mentionsPost(p.Office, h.Post) {
			p.Office = strings.TrimPrefix(p.Office+", "+h.Post, ", ")
			break
		}
	}
	return p
}

// mentionsPost reports whether office includes a leadership post, in the same words or in short, as
// "Cụm phó" is for "Phó Trưởng Cụm".
func (w *Writer) mentionsPost(office, post string) bool {
	has := func(words string) bool { return strings.Contains(name.Fold(office), name.Fold(words)) }
	words := strings.Fields(post)
	hasShortForm := len(words) > 1 && has(words[len(words)-1]+" "+words[0])
	return has(post) || hasShortForm
}

// PresenterOf returns the one person whom the agenda names for an item, or the zero Person. An
// office alone names nobody, and neither does someone who is marked absent.
func (w *Writer) PresenterOf(it *meeting.Item) meeting.Person {
	p, isKnown := w.M.ExpectedPresenter(it)
	honorific, rest := (name.VietnameseHonorifics | name.EnglishHonorifics).Cut(it.Who)
	fullName, office, _ := strings.Cut(AsName(rest), ", ")
	isLowerCase := func(word string) bool { return word != UpperFirst(word) } // as in "Bí thư"
	_, namesAnother := w.M.FindParticipantByName(office)

	switch {
	case severalPeoplePattern().MatchString(it.Who), namesAnother, isKnown && w.M.IsAway(p.Name):
	case isKnown && strings.Contains(it.Who, p.Name):
		return w.withOfficeFromAgenda(p, it)
	case honorific != "" && !isKnown && !slices.ContainsFunc(strings.Fields(fullName), isLowerCase):
		typed := strings.TrimSpace(strings.TrimSuffix(it.Who, rest))
		return meeting.Person{Honorific: typed, Name: fullName, Office: office}
	}
	return meeting.Person{}
}

// withOfficeFromAgenda returns the listed person who presents the item, for a document. If the agenda
// gives them an office, that is their only one.
func (w *Writer) withOfficeFromAgenda(listed meeting.Person, it *meeting.Item) meeting.Person {
	p := w.PersonForDocument(listed)
	switch _, office, _ := strings.Cut(AsName(it.Who), listed.Name+", "); {
	case office != "":
		p.Office = office
	case name.Equal(it.Who, w.head), name.Equal(it.Who, w.deputy): // "Trưởng cụm"
		p.Office = AsName(it.Who)
	default:
		p = w.withLeadershipPost(p)
	}
	return p
}

// severalPeoplePattern matches the start of a second presenter, as in "Mr Ash and Dr Roy".
var severalPeoplePattern = lazy.Regexp(`[;&]|(?:,| and| và) (?i:đ/c|đồng chí|ông|bà|mr|ms|mrs|dr) `)
