package home

import (
	"cmp"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// memberHistoryDialog returns a read-only dialog with the history of the named
// member. It has one section for each of that member's meetings, newest first.
// It covers only the meetings that the search s has loaded so far.
func memberHistoryDialog(f widget.Frame, s *searchDialog, member string) dialog.Dialog {
	return dialog.NewReader(f.T(text.UnitYears, member), func(f widget.Frame) []string {
		var lines []string
		all := make([]*meeting.Meeting, len(s.meetings))
		for i, loaded := range s.meetings {
			all[i] = loaded.m
		}
		names := meeting.UnitNames(member, all)
		for _, loaded := range s.meetings {
			y := loaded.m.UnitYear(names...)
			if y == nil {
				continue
			}
			if len(lines) > 0 {
				lines = append(lines, "")
			}
			head := f.T(text.YearMeeting, loaded.m.Info.Year, name.Normalize(loaded.m.Info.Title))
			lines = append(lines, widget.StyleLines(f.Theme.Title, widget.Wrap(head, f.W))...)
			lines = append(lines, memberFactLines(f, loaded.m, y, member)...)
		}
		return lines
	})
}

// memberFactLines returns labelled lines with the facts that m records about
// one member, such as their attendance. If the member's name at that meeting
// differs from currentName, the lines include it.
func memberFactLines(f widget.Frame, m *meeting.Meeting, y *meeting.UnitYear, currentName string) []string {
	const labelWidth = 12
	f = f.ForMeeting(m)
	var lines []string
	addFact := func(heading lang.Text, values ...string) {
		for i, s := range values {
			for j, l := range widget.Wrap(name.Normalize(s), f.W-labelWidth-3) {
				head := ""
				if i == 0 && j == 0 {
					head = f.T(heading)
				}
				lines = append(lines, "  "+f.Theme.Dim.Render(widget.Fit(head, labelWidth))+" "+f.Theme.Text.Render(l))
			}
		}
	}
	if !name.Equal(y.Unit.Name, currentName) {
		addFact(text.YearCalled, y.Unit.Name)
	}
	addFact(text.YearAttended, describeAttendance(f, y))
	if r := y.Rank; r != nil {
		s := f.T(text.YearRank, r.Total, r.Rank, y.Scored)
		if r.Tied {
			s += f.T(text.YearTied)
		}
		addFact(text.YearScore, s)
	}
	var registrations []string
	for _, r := range y.Registered {
		s := m.Title(r.Title).Name
		if r.Name != "" {
			s = r.Name + ": " + s
		}
		if r.Struck {
			s += " (" + f.T(text.Outcomes[meeting.OffRegister]) + ": " + r.Reason + ")"
		}
		registrations = append(registrations, s)
	}
	addFact(text.YearRegistered, registrations...)
	nominations := ui.Labels(y.Candidacies, func(c meeting.Candidacy) string { return describeCandidacy(f, c) })
	addFact(text.YearNominated, nominations...)
	addFact(text.YearHeads, ui.Labels(y.Headships, func(h meeting.Headship) string {
		return h.Post + " " + strconv.Itoa(h.Year) + ": " + h.Person.String()
	})...)
	actions := ui.Labels(y.Directives, func(d *meeting.Directive) string { return describeAction(f, d) })
	addFact(text.YearDirectives, actions...)
	if y.Unit.Signed {
		addFact(text.YearPledge, f.T(text.YearSigned, y.Unit.SignedBy))
	}
	return lines
}

// describeAttendance formats a member's attendance at one meeting. It gives the
// status, the person who represented the member, and the usual representative
// if that person was a substitute.
func describeAttendance(f widget.Frame, y *meeting.UnitYear) string {
	u := y.Unit
	status := f.T(text.Statuses[u.Status])
	if y.Late {
		status += ", " + f.T(text.YearLate)
	}
	who := u.Attendee().String()
	inPerson := f.Form.Persons && u.Substitute.IsZero()
	attended := u.Status == meeting.Present || u.Status == meeting.Left
	if who == "" || inPerson || !attended {
		return status
	}
	s := f.T(text.YearBy, status, who)
	if !u.Substitute.IsZero() && !u.Sent().IsZero() {
		s += f.T(text.YearInPlaceOf, u.Sent().String())
	}
	return s
}

// describeCandidacy returns the election or award for which a member was
// nominated, the outcome and the votes received.
func describeCandidacy(f widget.Frame, c meeting.Candidacy) string {
	parts := []string{cmp.Or(c.Level, outcomeLabel(f, c.Outcome, c.Title.VerbForAwardResult()))}
	switch {
	case c.Round == nil, c.Round.Stated != nil, c.Round.RatesEveryCandidate(), c.Round.IsCountedInStages():
	case c.Round.Method == meeting.Consensus:
		parts = append(parts, f.T(text.YearAgreed))
	default:
		votes := f.T(text.NumberOfVotes, c.Round.FormatVotes(f.Lang, c.Result.Agree))
		if c.Result.Percent != "" {
			votes += " (" + c.Result.ShareUnder(c.Round.Rule).Format(f.Lang) + ")"
		}
		parts = append(parts, votes)
	}
	if c.Nominee.Reason != "" && c.Round == nil {
		parts = append(parts, c.Nominee.Reason)
	}
	return c.Title.Name + ": " + strings.Join(parts, ", ")
}

// describeAction returns the text of an action with its status and due date.
func describeAction(f widget.Frame, d *meeting.Directive) string {
	state := meeting.ToDo
	if d.Done {
		state = meeting.Done
	}
	s := f.T(text.Outcomes[state])
	if d.Due != "" {
		s += f.T(text.YearDue, text.FormatISODate(f.Locale, d.Due))
	}
	return strings.TrimRight(name.Normalize(d.Text), ".") + " (" + s + ")"
}
