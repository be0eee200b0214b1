package attendance

import (
	"errors"
	"slices"
	"strings"

	"thuky/meeting/name"

	"thuky/meeting"
	"thuky/meeting/roster"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// memberForm returns a form that edits the member u, or adds a member if u is
// nil.
func memberForm(c *ui.Context, u *meeting.Unit) dialog.Dialog {
	n, title, phone := meeting.NewUnit{ID: c.NewID()}, text.UnitAdd, ""
	if u != nil {
		n, title, phone = u.NewUnit, text.UnitEdit, u.Phone
	}
	fields, parse := organisationMemberFields(c, n)
	if c.Form.Persons {
		fields, parse = fieldsForIndividualMember(c, n)
	}
	if u == nil && !addsByJoining(c.Meeting) {
		nameIndex := slices.IndexFunc(fields, func(f dialog.Field) bool { return f.IsName })
		fields[nameIndex].OnList = func(_, rows []string) request.Request {
			return ui.OpenDialog{Dialog: memberListFormWith(c, rows)}
		}
	}
	stakeIndex, phoneIndex := len(fields), len(fields)+1
	fields = append(fields, stakeField(c, u),
		dialog.Field{Label: text.Phone, Value: phone, Private: true, NotPrinted: text.NotPrinted})
	var joining []ui.Question[meeting.MembershipChanged]
	if u == nil && addsByJoining(c.Meeting) {
		joining = midMeetingJoinerQuestions(c)
	} else if !c.Form.Persons {
		fields = append(fields, dialog.Field{
			Label: text.Formerly, Value: n.Formerly, Hint: c.T(text.FormerlyTip), NotPrinted: text.NotPrinted,
		})
	}
	submit := func(v []string) (request.Request, error) {
		member := meeting.RosterUnit{ID: n.ID, Phone: phone, Formerly: n.Formerly}
		member.Name, member.Representative = parse(v)
		if !c.Form.Persons && joining == nil {
			member.Formerly = v[len(v)-1]
		}
		if v[phoneIndex] != phone {
			var ok bool
			if member.Phone, ok = roster.Telephone(v[phoneIndex]); !ok {
				return nil, &meeting.Refusal{Why: text.ErrPhone, Details: []any{v[phoneIndex]}}
			}
		}
		uniqueName, renamed, err := disambiguateName(c, member)
		if err != nil {
			return nil, err
		}
		member.Name = uniqueName
		entered := meeting.NewUnit{
			ID: member.ID, Name: member.Name, Representative: member.Representative, Formerly: member.Formerly,
		}
		var b meeting.Body = meeting.UnitChanged{NewUnit: entered}
		switch {
		case joining != nil:
			joined := meeting.MembershipChanged{
				Unit: member.ID, Name: member.Name, Representative: member.Representative, Phone: member.Phone,
			}
			b, _ = ui.ParseAnswers(joining, v[len(fields):], joined) // choices always parse
		case member.Phone != phone:
			b = meeting.RosterTaken{Units: []meeting.RosterUnit{member}}
		case u == nil:
			b = meeting.UnitAdded{NewUnit: entered}
		}
		stake, err := stakeChangePayload(c, member.ID, v[stakeIndex])
		switch {
		case err != nil:
			return nil, &dialog.FieldError{Field: stakeIndex, Err: err}
		case u == nil && renamed == nil && stake == nil:
			return recordNewMember(c, b)
		}
		return saveMemberRequest(c, b, renamed, stake)
	}
	return dialog.NewForm(c.T(title), append(fields, ui.Fields(joining)...), c.Explain, submit)
}

// organisationMemberFields returns the form fields for a member that is an
// organisation. It also returns a function that converts their values to the
// member's name and representative.
func organisationMemberFields(
	c *ui.Context, n meeting.NewUnit,
) (fields []dialog.Field, parse func([]string) (string, meeting.Person)) {
	fields = append([]dialog.Field{{Label: text.UnitNameLabel, Value: n.Name, IsName: true}},
		people.PersonFields(c, 1, n.Representative)...)
	return fields, func(v []string) (string, meeting.Person) {
		return v[0], people.ParsePerson(n.Representative, v[1:])
	}
}

// fieldsForIndividualMember returns the form fields for a member who is a
// person. It also returns a function that converts their values to the member's
// name and a Person, which has only the honorific and office set.
func fieldsForIndividualMember(
	c *ui.Context, n meeting.NewUnit,
) (fields []dialog.Field, parse func([]string) (string, meeting.Person)) {
	previous := n.Representative
	previous.Name = n.Name
	fields = people.PersonFields(c, 0, previous)
	// The form defines this person, so it must not fill in anyone else's details.
	fields[0].DeriveValue, fields[1].KnownNames, fields[2].DeriveValue = nil, nil, nil
	return fields, func(v []string) (string, meeting.Person) {
		p := people.ParsePerson(previous, v)
		return p.Name, meeting.Person{Honorific: p.Honorific, Office: p.Office}
	}
}

// midMeetingJoinerQuestions returns the extra form questions about a person who
// becomes a member during the meeting. They ask how the person joined, and
// whether the person is present.
func midMeetingJoinerQuestions(c *ui.Context) []ui.Question[meeting.MembershipChanged] {
	return []ui.Question[meeting.MembershipChanged]{
		ui.ChoiceQuestion(text.JoinsHow, "",
			[]meeting.Passage{meeting.Joined, meeting.CoOpted, meeting.Admitted}, meeting.Joined,
			func(p meeting.Passage) string { return c.T(text.Passages[p]) },
			func(b *meeting.MembershipChanged, p meeting.Passage) { b.How = p }),
		ui.ChoiceQuestion(text.JoinsStatus, "", []meeting.Status{meeting.Present, meeting.Excused, meeting.Absent},
			meeting.Present,
			func(s meeting.Status) string { return c.T(text.Statuses[s]) },
			func(b *meeting.MembershipChanged, s meeting.Status) { b.Status = s }),
	}
}

// disambiguateName returns a unique name for the person n, adding a qualifier
// if another member has the same name. It also returns those other members who
// need a qualifier too, with their new names. It returns an error if n cannot
// be told apart from them.
func disambiguateName(
	c *ui.Context, n meeting.RosterUnit,
) (uniqueName string, renamed []meeting.RosterUnit, err error) {
	var namesakes []meeting.RosterUnit
	for _, u := range c.Meeting.Units {
		if c.Form.Persons && u.ID != n.ID && name.Equal(name.Bare(u.Name), n.Name) {
			namesakes = append(namesakes, meeting.RosterUnit{
				ID: u.ID, Name: u.Name, Representative: u.Representative, Phone: u.Phone, Formerly: u.Formerly,
			})
		}
	}
	if namesakes == nil || ui.OrZero(c.Meeting.Unit(n.ID)).Name == n.Name {
		return n.Name, nil, nil
	}
	names := roster.TellApart(append(namesakes, n))
	if names == nil {
		return "", nil, &meeting.Refusal{Why: meeting.ErrNamesake, Details: []any{n.Name}}
	}
	for i, u := range namesakes {
		if u.Name == name.Bare(u.Name) && c.Meeting.Phase() != meeting.Ended {
			u.Name = names[i]
			renamed = append(renamed, u)
		}
	}
	return names[len(namesakes)], renamed, nil
}

// recordNewMember returns a request to record addMemberEvent. If the new
// member's position is chair or secretary, the request also appoints them to
// that role in the meeting.
func recordNewMember(c *ui.Context, addMemberEvent meeting.Body) (request.Request, error) {
	bodies := []meeting.Body{addMemberEvent}
	record, err := c.CheckedRecord(addMemberEvent)
	appointments := roster.OfficerAppointmentsFromImport(c.Meeting, bodies, c.NewID)
	if err != nil || len(appointments) == 0 {
		return record, err
	}
	report := ui.Notify{Text: strings.Join(text.DescribeOfficerAppointments(c.Lang, appointments), " ")}
	return ui.RecordAll{Bodies: append(bodies, appointments...), Then: report}, nil
}

// saveMemberRequest returns a request that saves a member's details, together
// with two optional changes. One undo reverses everything.
//
// If namesakes is not nil, it renames other members who have the same name. If
// stake is not nil, it sets the amount that decides this member's votes, such
// as a number of shares.
func saveMemberRequest(
	c *ui.Context, details meeting.Body, namesakes []meeting.RosterUnit, stake *meeting.VotesWeighted,
) (request.Request, error) {
	var bodies []meeting.Body
	if stake == nil || !errors.Is(c.Meeting.Check(details, c.Now), meeting.ErrNoChange) {
		bodies = append(bodies, details)
	}
	if namesakes != nil {
		bodies = append(bodies, meeting.RosterTaken{Units: namesakes, With: true})
	}
	if stake != nil {
		stake.With = len(bodies) > 0
		bodies = append(bodies, *stake)
	}
	return requestToSaveEventsIfValid(c, bodies, nil)
}
