package newmeeting

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/agendatext"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// offerGuesses makes the questions show what the secretary's own agenda probably says about the
// details that i lacks. See [Plan.startQuestion] for isStartProposed.
func (p Plan) offerGuesses(
	f widget.Frame, questions []ui.Question[planAnswers], i meeting.Info, isStartProposed bool, now time.Time,
) {
	if !p.hasOwnAgenda() {
		return
	}
	setup.OfferGuesses(f, p.agenda.Head, p.agenda.Parts, questions)

	at := ui.QuestionIndex(questions, text.OrganisationField)
	box := &questions[at].TextBox
	isFromBook := slices.Contains(p.Organisations, p.Organisation)
	isFromType := p.Organisation == p.typeBody && !isFromBook
	isProposed := func(g agendatext.Guess[string]) bool { return name.Equal(g.Value, p.Organisation) }
	switch {
	case isFromBook && p.typeBody == "" && !slices.ContainsFunc(p.agenda.Head.Organisations(), isProposed):
		box.Incomplete = p.Organisation // the agenda may be another organisation's
	case isFromType && p.typeBody != "" && i.TypeOfCouncil() != meeting.NoCouncil:
		names := p.councilNames()
		box.Incomplete, box.Guesses = p.typeBody, dialog.FixedGuesses(names)
		for j := range questions { // the form starts at the name, on which the offer of a parent body depends
			questions[j].SkipInitialFocus = questions[j].SkipInitialFocus || (names != nil && j != at)
		}
	}

	start, usualDay := &questions[ui.QuestionIndex(questions, text.StartField)], ""
	if isStartProposed {
		usualDay = i.Start.In(i.Locale.Zone()).Format(time.DateOnly)
	}
	start.TextBox.Guesses = dialog.FixedGuesses(ui.GuessedValues(p.agenda.GuessStarts(i.Locale, usualDay, now)))
	if !p.hasPrevious() {
		start.TextBox.Incomplete = start.Value
	}
}

// councilNames guesses the full name of the council that the meeting type proposes. The letterhead's
// name only completes it, because the meeting would otherwise stop being a council's.
func (p Plan) councilNames() (names []string) {
	council := name.Search(p.typeBody)
	for _, g := range agendatext.Respell(p.agenda.Head.Organisations(), p.agenda.Parts) {
		switch called := name.Search(g.Value); {
		case strings.Contains(council, called):
		case strings.HasPrefix(called, council):
			names = append(names, g.Value)
		case !strings.HasPrefix(called, "hoi dong"):
			names = append(names, p.typeBody+" "+g.Value)
		}
	}
	return names
}
