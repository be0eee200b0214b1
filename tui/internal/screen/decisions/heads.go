package decisions

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// Who heads the cluster: this year, among those who run the meeting, and next year, among the decisions.

// appendHeadFields appends to fields those for the head and the first deputy,
// labelled with the organisation's own terms for them.
func appendHeadFields(
	c *ui.Context, fields []dialog.Field, head meeting.Person, deputies []meeting.Person,
) []dialog.Field {
	ask := func(term string, p meeting.Person) {
		of := people.PersonFields(c, len(fields), p)
		for i, label := range []lang.Text{text.TermHonorific, text.TermName, text.TermOffice} {
			of[i].Label = label.With(term)
		}
		fields = append(fields, of...)
	}
	ask(c.Meeting.Info.Head, head)
	deputy, _ := firstOf(deputies)
	ask(c.Meeting.Info.Deputy, deputy)
	return fields
}

// readHeads reads what appendHeadFields asked for of them; deputies beyond the first stay.
func readHeads(v []string, head meeting.Person, deputies []meeting.Person) (meeting.Person, []meeting.Person) {
	deputy, others := firstOf(deputies)
	if p := people.ParsePerson(deputy, v[3:]); !p.IsZero() {
		others = append([]meeting.Person{p}, others...)
	}
	return people.ParsePerson(head, v), others
}

// firstOf parts the first of some people, if there is one, from the others.
func firstOf(people []meeting.Person) (meeting.Person, []meeting.Person) {
	if len(people) == 0 {
		return meeting.Person{}, nil
	}
	return people[0], people[1:]
}

// CurrentHeadsActions returns the action that names the organisation's current
// head and deputies. It returns nil if none are recorded and the meeting does
// not choose new ones.
func CurrentHeadsActions(c *ui.Context) []ui.Action {
	now := meeting.ClusterHeads{}
	if c.Meeting.ClusterHeads != nil {
		now = *c.Meeting.ClusterHeads
	} else if !c.Meeting.About(meeting.NewHeads) {
		return nil
	}
	probe := meeting.ClusterHeadsNamed{
		ClusterHeads: meeting.ClusterHeads{Head: meeting.Person{Name: now.Head.Name + "?"}},
	}
	return []ui.Action{ui.DialogAction([]string{"ctrl+o"}, text.HeadsNow, c.CheckFunc(probe), func() dialog.Dialog {
		return c.NewForm(text.Capitalise(c.T(text.HeadsNow)), appendHeadFields(c, nil, now.Head, now.Deputies),
			func(v []string) (meeting.Body, error) {
				head, deputies := readHeads(v, now.Head, now.Deputies)
				return meeting.ClusterHeadsNamed{ClusterHeads: meeting.ClusterHeads{Head: head, Deputies: deputies}}, nil
			})
	})}
}
