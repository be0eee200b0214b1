package nominations

import (
	"cmp"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

var grantors = []meeting.Grantor{meeting.ByAddressee, meeting.ByPrimeMinister, meeting.ByPresident, meeting.ByMeeting}

// officeQuestion returns the question whether n is an election or an award.
func officeQuestion(c *ui.Context, n meeting.NewTitle) TitleQuestion {
	return ui.ChoiceQuestion(text.OfficeLabel, "", offices, n.Office, ui.LabelFunc(c, text.Offices),
		func(n *meeting.NewTitle, o meeting.Office) { n.Office = o })
}

// grantorQuestion returns the question about who grants the award n.
func grantorQuestion(c *ui.Context, n meeting.NewTitle) TitleQuestion {
	proposed := meeting.GrantorOf(cmp.Or(n.Official, n.Name), c.Meeting.Title(n.ID).VerbForAwardResult())
	return ui.ChoiceQuestion(text.GrantorLabel, "", grantors, cmp.Or(n.Grantor, proposed),
		ui.LabelFunc(c, text.Grantors), func(n *meeting.NewTitle, g meeting.Grantor) { n.Grantor = g })
}

// followGrantorProposal makes the field q, which asks who grants the award t, follow
// the proposal for the form's values. It leaves q alone if t has another choice.
// t is nil for a new award.
func followGrantorProposal(c *ui.Context, q *dialog.Field, t *meeting.Title, propose func([]string) meeting.Grantor) {
	if t == nil || t.GrantedBy() == meeting.GrantorOf(t.OnPaper(), t.VerbForAwardResult()) {
		q.DeriveValue = func(values []string) string { return c.T(text.Grantors[propose(values)]) }
	}
}

// classifyActions returns the menu commands that change whether t is an
// election or an award, who grants it, and the verb that reports its winners.
// They work after the vote too.
func classifyActions(c *ui.Context, t *meeting.Title) []ui.Action {
	probe := meeting.Classified{Of: t.ID, Office: t.Office, Grantor: meeting.ByMeeting}
	if t.Grantor == probe.Grantor {
		probe.Grantor = meeting.ByAddressee
	}
	action := func(name lang.Text, verbOnly bool) ui.Action {
		return ui.DialogAction(nil, name, c.CheckFunc(probe),
			func() dialog.Dialog { return classifyForm(c, t, verbOnly) })
	}
	if t.Office != meeting.Award {
		return []ui.Action{action(text.OfficeChange, false)}
	}
	return []ui.Action{action(text.VerbChoose, true), action(text.OfficeChange, false)}
}

// classifyForm returns the form of [classifyActions]. If verbOnly is true, it asks
// only for the verb, and for who grants the award if the verb suggests a change.
func classifyForm(c *ui.Context, t *meeting.Title, verbOnly bool) dialog.Dialog {
	const officeIndex, grantorIndex, verbIndex = 0, 1, 2
	office, verb, grantor := officeQuestion(c, t.NewTitle), newAwardVerbField(c, t), grantorQuestion(c, t.NewTitle)
	propose := func(v []string) meeting.Grantor { return meeting.GrantorOf(t.OnPaper(), v[verbIndex]) }
	isAward := func(v []string) bool { return v[officeIndex] == c.T(text.Offices[meeting.Award]) }
	office.Hidden, verb.ShowIf = verbOnly, isAward
	grantor.ShowIf = func(v []string) bool { return isAward(v) && (!verbOnly || propose(v) != t.GrantedBy()) }
	followGrantorProposal(c, &grantor.Field, t, propose)
	fields := []dialog.Field{office.Field, grantor.Field, verb}
	return dialog.NewForm(t.Name, fields, c.Explain, func(v []string) (request.Request, error) {
		b := meeting.Classified{Of: t.ID, Office: offices[ui.ChoiceIndex(office.Choices, v[officeIndex])]}
		if !isAward(v) {
			return c.CheckedRecord(b)
		}
		b.Grantor = grantors[ui.ChoiceIndex(grantor.Choices, v[grantorIndex])]
		chosen := meeting.VerbChosen{Title: t.ID, Verb: v[verbIndex]}
		if b.Office == t.Office && b.Grantor == cmp.Or(t.Grantor, propose(v)) && b.Grantor == t.GrantedBy() {
			return c.CheckedRecord(chosen)
		}
		return recordWithVerb(c, t, b, chosen)
	})
}

// showProposals changes the questions of the form for the election or award t, so
// that the short form shows what thuky takes it for. t is nil for a new one. The
// form's last value must be the verb.
func showProposals(c *ui.Context, t *meeting.Title, questions []TitleQuestion) {
	officeIndex, seatsIndex := questionIndex(questions, text.OfficeLabel), questionIndex(questions, text.QuotaLabel)
	office, grantor := &questions[officeIndex], &questions[questionIndex(questions, text.GrantorLabel)]
	officialIndex := questionIndex(questions, text.OfficialName)
	proposeGrantor := func(v []string) meeting.Grantor {
		return meeting.GrantorOf(cmp.Or(v[officialIndex], v[0]), v[len(v)-1])
	}
	followGrantorProposal(c, &grantor.Field, t, proposeGrantor)
	grantorInDetails := grantor.ShowIf
	grantor.ShowIf = func(v []string) bool {
		unusual := proposeGrantor(v) != meeting.ByAddressee || grantor.Value != grantor.Choices[0]
		return grantorInDetails(v) || (unusual && v[officeIndex] == c.T(text.Offices[meeting.Award]))
	}
	if t != nil {
		return
	}
	proposeOffice := func(v []string) meeting.Office {
		if v[len(v)-1] != "" { // only an award has a verb
			return meeting.Award
		}
		seats, err := ui.ParseInt(v[seatsIndex])
		if err != nil { // saving reports the error
			seats = 1
		}
		return c.Meeting.Info.OfficeOf(v[0], seats)
	}
	office.DeriveValue = func(v []string) string { return c.T(text.Offices[proposeOffice(v)]) }
	if officeInDetails := office.ShowIf; c.Locale.Lang() == lang.Vietnamese && officeInDetails != nil {
		office.ShowIf = func(v []string) bool { return officeInDetails(v) || proposeOffice(v) == meeting.OtherOffice }
		questions[0].Interpret = func(typed string) string {
			if proposed := c.Meeting.Info.OfficeOf(typed, 1); typed != "" && proposed != meeting.OtherOffice {
				return c.T(text.OfficeHint, c.T(text.Offices[proposed]))
			}
			return ""
		}
	}
}

// withGrantor returns n with the grantor that its form's values hold. It stores
// none for an election, nor for an existing award t whose grantor stays as proposed.
func withGrantor(t *meeting.Title, n meeting.NewTitle, questions []TitleQuestion, values []string) meeting.NewTitle {
	i := questionIndex(questions, text.GrantorLabel)
	n.Grantor = grantors[ui.ChoiceIndex(questions[i].Choices, values[i])]
	proposed := meeting.GrantorOf(cmp.Or(n.Official, n.Name), values[len(values)-1])
	untouched := t != nil && t.Grantor == "" && n.Grantor == t.GrantedBy() && n.Grantor == proposed
	if n.Office != meeting.Award || untouched {
		n.Grantor = ""
	}
	return n
}

// formatGrantor returns a line that says who grants the award t. It returns "" for
// an election, and if that is the recipient of the proposal.
func formatGrantor(c *ui.Context, t *meeting.Title) string {
	if t.Office != meeting.Award || t.GrantedBy() == meeting.ByAddressee {
		return ""
	}
	return c.T(text.About, c.T(text.GrantorLabel), c.T(text.Grantors[t.GrantedBy()]))
}
