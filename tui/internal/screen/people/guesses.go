package people

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/who"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/dialog"
)

// GuessOfficers returns the people whom the head of the agenda or the list of members names for a role, as guesses
// for the name in [PersonQuestions]. It leaves out those who have the role. A listed person has their listed name.
func GuessOfficers(c *ui.Context, role meeting.Role) (guesses []dialog.Offer) {
	var named []meeting.Person
	for _, g := range c.AgendaHead().Officers(role) {
		named = append(named, g.Value)
	}
	named = append(named, listedOfficers(c.Meeting, role)...)
	if named == nil {
		return nil
	}

	directory := who.New(personNameField(c, meeting.Person{}).Names.Known)
	for _, p := range named {
		for _, guess := range guessesFor(c, directory, p) {
			isGuessed := func(o dialog.Offer) bool { return name.Equal(o.Value, guess.Value) }
			hasRole := func(o meeting.Officer) bool { return name.Equal(o.Person.Name, guess.Value) }
			if !slices.ContainsFunc(guesses, isGuessed) && !slices.ContainsFunc(c.Meeting.With(role), hasRole) {
				guesses = append(guesses, guess)
			}
		}
	}
	return guesses
}

// listedOfficers returns the names of the members whose office suits the role of the chair or the secretary, and
// then those of their deputies. It leaves out anybody who is away.
func listedOfficers(m *meeting.Meeting, role meeting.Role) []meeting.Person {
	const qualifiers = "vice deputy phó acting co first second 1st 2nd senior thường trực chủ trì tọa"

	titles := append([]string{"chủ trì", "chủ tọa", cmp.Or(m.Info.Head, "chair")}, chairTitles...)
	if role == meeting.Secretary {
		titles = []string{"secretary", "clerk", "thư ký", "thư kí"}
	}

	var holders, deputies []meeting.Person
	for _, u := range m.Units {
		p := meeting.Person{Name: u.Attendee().Name}
		for office := range strings.SplitSeq(strings.ReplaceAll(u.Attendee().Office, "/", ","), ",") {
			switch {
			case !m.Info.Settings.Persons, !name.HasPhrase(name.Search, office, titles...), m.IsAway(p.Name):
			case name.HasPhrase(name.Search, office, "past", "former", "nguyên", "honorary president", "hon president"):
			case role == meeting.Chair && namesOtherBody(m, office, qualifiers):
				// "Chair of Finance" and "Chủ tịch danh dự" do not chair this meeting.
			case name.HasPhrase(name.Search, office, "vice", "deputy", "assistant", "phó", "membership", "social"):
				deputies = append(deputies, p)
			default:
				holders = append(holders, p)
			}
		}
	}
	return append(holders, deputies...)
}

// guessesFor returns the listed people whom p may be. Unless one of them has all of its name, p follows
// as somebody new. A listed person with all of its name gets its honorific, if the list gives none.
func guessesFor(c *ui.Context, directory *who.Directory, p meeting.Person) (guesses []dialog.Offer) {
	_, called := who.CutRank(p.Name)
	match := directory.FindWords(p.Called())
	if match.Fit < who.Possible { // a rank is no title
		match = directory.FindWords(called)
	}

	if match.Fit >= who.Possible {
		for _, e := range match.Entries {
			guess := dialog.Offer{Line: e.Name, Value: e.Name}
			if name.Equal(e.Name, p.Name) && resolvePerson(c, meeting.Person{}, e.Name).Honorific == "" {
				guess.Others = ui.PersonDetails(meeting.Person{Honorific: p.Honorific})
			}
			guesses = append(guesses, guess)
		}
	}
	if p.Name != "" && (guesses == nil || !match.IsWhole) {
		guesses = append(guesses, dialog.Offer{Line: p.String(), Value: p.Name, Others: ui.PersonDetails(p)})
	}
	return guesses
}
