package agendaimport

import (
	"slices"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/parse/agendatext"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/screen/ui"
)

// GuessStarts guesses the start of the meeting, as it is typed in a field. It keeps a date that
// [Import.ReadStart] gives, and returns nil if that gives the time too. usualDay, which may be empty, is the
// date to use if the agenda has none.
func (a Import) GuessStarts(locale meeting.Locale, usualDay string, now time.Time) (starts []agendatext.Guess[string]) {
	read, days := a.ReadStart(locale, now), a.Head.Dates(locale, now)
	switch {
	case read.Date != "" && read.Time != "":
		return nil
	case read.Date != "":
		days = []agendatext.Guess[string]{{Value: read.Date}}
	case days == nil && usualDay != "" && read.Time == "":
		days = []agendatext.Guess[string]{{Value: usualDay}}
	}

	for _, day := range days {
		times := a.Head.Times(locale, day.Value, now)
		if times == nil { // read.Time may be that of a dinner, so a guess comes first
			times = []agendatext.Guess[string]{{Value: a.likelyOpeningTime(read)}}
		}
		for _, clock := range times {
			if clock.Value != "" || day.Lines != nil { // otherwise it adds nothing
				starts = append(starts, agendatext.Guess[string]{
					Value: ui.FormatStart(locale, dates.Start{Date: day.Value, Time: clock.Value}),
					Lines: slices.Concat(day.Lines, clock.Lines),
				})
			}
		}
	}
	return starts
}

// likelyOpeningTime returns the time of read, the result of [Import.ReadStart]. If that left out the first
// item's time because it may be in the evening, it returns that evening time. It returns "" if there is neither.
func (a Import) likelyOpeningTime(read dates.Start) string {
	opening, err := time.Parse("15:04", string(a.openingTime()))
	if read.Time != "" || err != nil {
		return read.Time
	}
	return opening.Add(12 * time.Hour).Format("15:04")
}

// findOfferedLines returns the indexes of the left-out lines from which a later form offers a guess.
func (p *preview) findOfferedLines() (lines []int) {
	m, head := p.meeting, p.agenda.Head
	var guesses []agendatext.Guess[string]
	if m.Info.LacksOrganisation() || (p.isNew && p.agenda.Inherited == nil) {
		guesses = head.Organisations()
	}
	if m.Info.Place == "" && p.agenda.Details.Place == "" {
		guesses = append(guesses, head.Places(m.Info.Locale)...)
	}
	if p.isNew {
		guesses = append(guesses, p.agenda.GuessStarts(m.Info.Locale, "", m.Info.Start)...)
	}
	for _, g := range guesses {
		lines = append(lines, g.Lines...)
	}

	for _, role := range []meeting.Role{meeting.Chair, meeting.Secretary} {
		for _, g := range head.Officers(role) {
			if len(m.With(role)) == 0 {
				lines = append(lines, g.Lines...)
			}
		}
	}
	return slices.DeleteFunc(lines, func(i int) bool { return p.lines[i].Role != agendatext.LeftOut })
}
