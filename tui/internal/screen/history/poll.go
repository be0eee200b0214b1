package history

import (
	"strconv"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// pollEventDetails returns the history's description of an event in a poll, which is
// a vote counted by voting cards. It also handles the event that records how
// members with a conflict of interest voted.
func (d describer) pollEventDetails(body meeting.Body) eventDetails {
	r := ui.OrZero(d.m.RoundOf(body))
	details := eventDetails{subject: d.roundName(r.ID)}
	describe := func(candidate meeting.ID, s meeting.Split) func() string {
		return func() string {
			if r.Title == "" {
				return text.DescribeVotesPerAnswer(d, r.Weighting, s)
			}
			return candidateName(d.m, r.ID, candidate) + ": " + text.DescribeVotesPerAnswer(d, r.Weighting, s)
		}
	}
	switch b := body.(type) {
	case meeting.CardVoted:
		details.subject = d.T(text.PollCardTyped, strconv.Itoa(int(b.Card)))
		details.extra = describe(b.Candidate, b.Split)
	case meeting.RestCalculated:
		details.qualifier = d.T(text.PollRests[b.Side])
	case meeting.PollTotalled:
		details.extra = describe(b.Candidate, b.Split)
		if b.Rest != tally.None {
			details.qualifier = d.T(text.PollRests[b.Rest])
		}
	case meeting.PollDemanded:
		details.extra = func() string { return d.formatLabelled(text.PollDemandedBy, b.By) }
	case meeting.InterestedCounted:
		if !d.hidesVotes(b.Round) {
			details.extra = describe("", b.Split)
		}
	}
	return details
}
