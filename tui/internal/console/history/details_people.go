package history

import (
	"cmp"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// peopleEventDetails returns the description that the history shows for an
// event about members, guests or officers. It returns nil for other events.
func (d describer) peopleEventDetails(s meeting.Step) *eventDetails {
	switch b := s.Body.(type) {
	case meeting.UnitAdded:
		return &eventDetails{
			subject: b.Name,
			extra: func() string {
				return ui.JoinParts(b.Representative.String(), d.formatLabelled(text.Formerly, b.Formerly))
			},
		}
	case meeting.UnitChanged:
		return &eventDetails{subject: b.Name, extra: func() string {
			u := ui.OrZero(d.before().Unit(b.ID))
			return ui.JoinParts(d.formatFieldChange(text.UnitNameLabel, u.Name, b.Name),
				d.formatFieldChange(text.ColAttendee, u.Representative.String(), b.Representative.String()),
				d.formatFieldChange(text.Formerly, u.Formerly, b.Formerly))
		}}
	case meeting.RosterImported:
		names := formatNameList(d, text.DetailMembers, b.Units, func(u meeting.RosterUnit) string { return u.Name })
		return &eventDetails{subject: names, extra: func() string { return d.formatRosterChanges(b) }}
	case meeting.UnitsMarked:
		return &eventDetails{
			qualifier: d.T(text.Statuses[b.Status]),
			subject:   d.formatMemberNames(b.Units),
			extra:     func() string { return d.formatAttendanceChanges(b) },
		}
	case meeting.MembershipChanged:
		return &eventDetails{
			qualifier: d.T(text.Passages[b.How]),
			subject:   cmp.Or(b.Name, people.MemberName(d.m, b.Unit)),
			extra: func() string {
				return ui.JoinParts(b.Representative.String(), d.formatLabelled(text.Reason, b.Reason))
			},
		}
	case meeting.InterestDeclared:
		label := map[bool]lang.Text{false: text.InterestStays, true: text.InterestLeaves}[b.Leaves]
		if b.Over {
			label = text.InterestOver
		}
		return &eventDetails{
			subject: people.MemberName(d.m, b.Unit),
			extra:   func() string { return ui.JoinParts(ui.OrZero(d.m.Item(b.Item)).Name, d.T(label), b.Nature) },
		}
	case meeting.QuorumTotalSet:
		return &eventDetails{subject: d.T(text.QuorumTotals[b.Total])}
	case meeting.StayCorrected:
		return &eventDetails{
			subject: people.MemberName(d.m, b.Unit),
			extra:   func() string { return d.formatStayCorrection(d.before().Unit(b.Unit), b) },
		}
	case meeting.SubstituteNamed:
		return &eventDetails{subject: people.MemberName(d.m, b.Unit), extra: func() string {
			if b.Person.IsZero() {
				return d.T(text.SubstituteGone)
			}
			return ui.JoinParts(b.Person.String(), d.formatLabelled(text.Authority, b.Authority))
		}}
	case meeting.GuestAdded:
		return &eventDetails{
			subject: b.Person.String(),
			extra:   func() string { return d.formatPosition(guestByID(d.before(), b.Before).Person.String()) },
		}
	case meeting.GuestChanged:
		return &eventDetails{
			subject: b.Person.String(),
			extra: func() string {
				return d.formatLabelled(text.DetailPrevious, guestByID(d.before(), b.ID).Person.String())
			},
		}
	case meeting.GuestMoved:
		return &eventDetails{
			subject: guestByID(d.m, b.Guest).Person.String(),
			extra:   func() string { return d.formatPosition(guestByID(d.before(), b.Before).Person.String()) },
		}
	case meeting.ChairPassed:
		return &eventDetails{subject: b.Who}
	case meeting.ChairTaken:
		return &eventDetails{subject: b.Who}
	case meeting.OfficerAdded:
		return &eventDetails{subject: b.Person.String(), extra: func() string { return d.T(text.Roles[b.Role]) }}
	case meeting.OfficerChanged:
		return &eventDetails{subject: b.Person.String(), extra: func() string {
			o := officerByID(d.before(), b.ID)
			return ui.JoinParts(d.formatFieldChange(text.ColPerson, o.Person.String(), b.Person.String()),
				d.formatFieldChange(text.Role, d.T(text.Roles[o.Role]), d.T(text.Roles[b.Role])))
		}}
	case meeting.OfficerMoved:
		return &eventDetails{
			subject: officerByID(d.m, b.Officer).Person.String(),
			extra:   func() string { return d.formatPosition(officerByID(d.before(), b.Before).Person.String()) },
		}
	case meeting.OfficerRemoved:
		o := officerByID(d.before(), b.Officer)
		return &eventDetails{subject: o.Person.String(), extra: func() string { return d.T(text.Roles[o.Role]) }}
	case meeting.ClusterHeadsNamed:
		return &eventDetails{
			subject: cmp.Or(b.Head.String(), "–"),
			extra:   func() string { return d.formatDeputies(b.Deputies) },
		}
	}
	return nil
}
