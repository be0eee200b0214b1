package people

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/who"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/dialog"
)

// GuessOfficers returns the people whom the head of the agenda names for a role and who do not have it
// yet, as guesses for the name in [PersonQuestions]. A listed person has their listed name.
func GuessOfficers(c *ui.Context, role meeting.Role) (guesses []dialog.Offer) {
	named := c.AgendaHead().Officers(role)
	if named == nil {
		return nil
	}

	directory := who.New(personNameField(c, meeting.Person{}).Names.Known)
	for _, g := range named {
		for _, guess := range guessesFor(directory, g.Value) {
			isGuessed := func(o dialog.Offer) bool { return name.Equal(o.Value, guess.Value) }
			hasRole := func(o meeting.Officer) bool { return name.Equal(o.Person.Name, guess.Value) }
			if !slices.ContainsFunc(guesses, isGuessed) && !slices.ContainsFunc(c.Meeting.With(role), hasRole) {
				guesses = append(guesses, guess)
			}
		}
	}
	return guesses
}

// guessesFor returns the listed people whom p may be. Unless one of them has all of its name, p follows
// as somebody new.
func guessesFor(directory *who.Directory, p meeting.Person) (guesses []dialog.Offer) {
	_, called := who.CutRank(p.Name)
	match := directory.FindWords(p.Called())
	if match.Fit < who.Possible { // a rank is no title
		match = directory.FindWords(called)
	}

	if match.Fit >= who.Possible {
		for _, e := range match.Entries {
			guesses = append(guesses, dialog.Offer{Line: e.Name, Value: e.Name})
		}
	}
	if p.Name != "" && (guesses == nil || !match.IsWhole) {
		guesses = append(guesses, dialog.Offer{Line: p.String(), Value: p.Name, Others: ui.PersonDetails(p)})
	}
	return guesses
}
