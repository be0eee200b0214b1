package history

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// uncountedResultDetails describes a result that was recorded without a
// count: the outcome of a motion, such as "agreed", or the winners of an
// election.
func (d describer) uncountedResultDetails(b meeting.ResultStated) eventDetails {
	if b.Title == "" {
		details := eventDetails{
			qualifier: paper.DescribeUncountedOutcome(d.Lang, b.Statement),
			subject:   text.PlainTextOnOneLine(b.Question),
		}
		if b.Round != "" {
			details.subject = d.roundName(b.Round)
		}
		return details
	}
	winners := slices.DeleteFunc(slices.Clone(b.Candidates), func(c meeting.Candidate) bool {
		return !slices.Contains(b.Winners, c.ID)
	})
	return eventDetails{subject: ui.OrZero(d.m.Title(b.Title)).Name, extra: func() string {
		return ui.JoinNames(winners, func(c meeting.Candidate) string { return c.Name })
	}}
}

// secondingEventDetails returns the history's description of an event that records
// whether a motion or nomination was seconded (supported by a second person).
func (d describer) secondingEventDetails(b meeting.SecondingNoted) eventDetails {
	var details eventDetails
	if !b.Seconded {
		details.qualifier = d.T(text.NotStated)
	}
	if b.Round != "" {
		details.subject = d.roundName(b.Round)
	} else {
		details.subject = d.listedNomineeName(meeting.ListedNominee{Title: b.Title, Nominee: b.Nominee})
	}
	return details
}

// listedNomineeName returns the name of a nominee, with their election in brackets.
func (d describer) listedNomineeName(x meeting.ListedNominee) string {
	t := ui.OrZero(d.m.Title(x.Title))
	n := findOrZero(t.Nominees, func(n *meeting.Nominee) bool { return n.ID == x.Nominee })
	return d.m.NomineeName(new(ui.OrZero(n))) + " (" + t.Name + ")"
}
