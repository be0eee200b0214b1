package history

import (
	"cmp"

	"thuky/meeting"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// participationEventDetails returns the description that the history shows for an
// event about how people attend and which votes they cast, such as a proxy. It
// returns nil for other events.
func (d describer) participationEventDetails(s meeting.Step) *eventDetails {
	switch b := s.Body.(type) {
	case meeting.AttendanceCounted:
		return &eventDetails{extra: func() string { return d.formatHeadCountChanges(b) }}
	case meeting.ParticipationSet:
		return new(d.participationDetails(b))
	case meeting.HoldingGiven:
		return &eventDetails{subject: attendance.DescribeProxyOrPostalVote(d.Frame, d.m, b.Holding)}
	case meeting.HoldingWithdrawn:
		return &eventDetails{extra: func() string { return d.describeProxyOrPostalVoteBeforeEvent(b.Holding) }}
	case meeting.VotesWeighted:
		return new(d.voteWeightChangeDetails(b))
	case meeting.ProxyHolderPresenceMarked:
		status := map[bool]meeting.Status{false: meeting.Absent, true: meeting.Present}[b.Present]
		return &eventDetails{subject: ui.JoinParts(b.Name, d.T(text.Statuses[status]))}
	case meeting.GroupsSet:
		return &eventDetails{subject: cmp.Or(ui.JoinParts(attendance.FormatAttendeeGroups(b.Groups)...), "–")}
	}
	return nil
}

// formatHeadCountChanges lists the attendance numbers, such as members present,
// that the event b changed, with their old and new values.
func (d describer) formatHeadCountChanges(b meeting.AttendanceCounted) string {
	fields := func(h meeting.HeadCount) []dialog.Field {
		return ui.Fields(attendance.HeadCountQuestions(d.Frame, h, d.m.Info.QuorumRule()))
	}
	return d.formatFormChanges(fields(d.before().HeadCount()), fields(b.HeadCount))
}

// describeProxyOrPostalVoteBeforeEvent describes the proxy or postal vote with
// the given ID. It uses the meeting as it was just before the history event
// that is being described.
func (d describer) describeProxyOrPostalVoteBeforeEvent(id meeting.ID) string {
	m := d.before()
	h := findOrZero(m.Holdings, func(h *meeting.TimedHolding) bool { return h.ID == id })
	return attendance.DescribeProxyOrPostalVote(d.Frame, m, ui.OrZero(h).Holding)
}

// participationDetails names the people in the event b and says how each
// attends, such as by video or without a vote.
func (d describer) participationDetails(b meeting.ParticipationSet) eventDetails {
	nameOf := func(p meeting.PersonParticipation) string {
		guest := findOrZero(d.m.Guests, func(g meeting.Guest) bool { return g.ID == p.ID })
		return cmp.Or(ui.OrZero(d.m.Unit(p.ID)).Name, guest.Person.Called())
	}
	details := eventDetails{extra: func() string {
		return ui.JoinNames(b.People, func(p meeting.PersonParticipation) string {
			if !d.private { // the reason for an absence may concern health
				p.Excuse = ""
			}
			how := cmp.Or(attendance.DescribeParticipation(d.Frame, p.Participation),
				d.T(text.Channels[meeting.InRoom]))
			if len(b.People) == 1 {
				return how
			}
			return nameOf(p) + ": " + how
		})
	}}
	if len(b.People) == 1 {
		details.subject = nameOf(b.People[0])
	}
	return details
}

// voteWeightChangeDetails returns the history's description of an event that
// changes how many votes members have, for example by setting their shares. If
// the event sets one member's amount, the description names that member. If it
// sets several, the description says how many.
func (d describer) voteWeightChangeDetails(b meeting.VotesWeighted) eventDetails {
	details := eventDetails{extra: func() string {
		fields := func(w meeting.Weighting) []dialog.Field {
			return ui.Fields(attendance.VoteWeightQuestions(d.Frame, w, d.m.Info.QuorumRule()))
		}
		return d.formatFormChanges(fields(d.before().Weighting), fields(b.Weighting))
	}}
	switch n := len(b.Stakes); {
	case n == 1:
		s := b.Stakes[0]
		details.subject = ui.JoinParts(ui.OrZero(d.m.Unit(s.Unit)).Name, d.T(b.Measure.FormatWithUnit(s.Stake)))
	case n > 1:
		details.subject = d.T(text.StakesChanged, n)
	}
	return details
}
