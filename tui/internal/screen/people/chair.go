package people

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A newChair holds the answers of the [ChangeChairForm].
type newChair struct {
	who   string
	signs bool
}

// ChangeChairForm returns the form that records who takes over the chair, together with any rulings
// of the new chair. then is handled afterwards, and may be nil.
func ChangeChairForm(c *ui.Context, then request.Request, rulings ...meeting.Body) *dialog.Form {
	return chairForm(c, newChairField(c), func(bodies []meeting.Body) (request.Request, error) {
		if bodies == nil {
			return nil, &meeting.Refusal{Why: meeting.ErrNoChange}
		}
		return c.RecordTogether(append(bodies, rulings...), then)
	})
}

// ChairQuestionForm is like [ChangeChairForm] for the step that asks the [OpenChairQuestion]. Naming
// the present chair skips that step.
func ChairQuestionForm(c *ui.Context) *dialog.Form {
	// F4 may have opened the form unseen, so an unlisted name takes the chair only if it is confirmed.
	field := newChairField(c)
	field.Names.OnlyKnown = true

	return chairForm(c, field, func(bodies []meeting.Body) (request.Request, error) {
		if bodies == nil {
			return ui.SkipStep{}, nil
		}
		return c.RecordTogether(bodies, nil)
	})
}

// AskWhoPresides returns the request that opens the [ChangeChairForm], and says why the chair cannot
// break the tie in r.
func AskWhoPresides(c *ui.Context, r *meeting.Round, then request.Request, rulings ...meeting.Body) request.Request {
	reason := c.Explain(c.Meeting.CheckChairCanDecide(r))
	return ui.OpenDialog{Dialog: ChangeChairForm(c, then, rulings...).Required().WithSubject(reason)}
}

// newChairField returns the field for the person who presides. It starts empty, so that F4 alone
// appoints nobody.
func newChairField(c *ui.Context) dialog.Field {
	field := dialog.Field{Label: text.ChairWho, Hint: c.T(text.ChairHint)}
	if likely := ui.OrZero(OpenChairQuestion(c.Meeting)).likelyChair(c.Meeting); likely != "" {
		field.Hint, field.TextBox.Examples = c.T(text.ChairLikely, likely), []string{likely}
	}
	return PresentMemberField(c, field)
}

// chairForm returns a form that asks who presides, in field, and who signs. save receives the event
// payloads, or nil if nothing changes.
func chairForm(c *ui.Context, field dialog.Field, save func([]meeting.Body) (request.Request, error)) *dialog.Form {
	m, q := c.Meeting, ui.OrZero(OpenChairQuestion(c.Meeting))
	who := ui.TextFieldQuestion(field, func(a *newChair) *string { return &a.who })

	signer := signingChair(m)
	label := func(signs bool) string {
		if signs {
			return c.T(text.ChairNewSigns)
		}
		return signer
	}
	newChairSigns := q.Elected != nil || q.Late != nil || q.departedSigner(m) != nil
	signs := ui.ChoiceQuestion(text.ChairSigner, "", ui.BoolChoices, newChairSigns,
		label, func(a *newChair, yes bool) { a.signs = yes })
	signs.Hidden = signer == ""

	submit := func(a newChair) (request.Request, error) {
		if a.who == "" {
			return nil, &meeting.Refusal{Why: meeting.ErrEmpty}
		}
		return save(a.events(c, q))
	}
	title := name.Capitalise(c.T(text.ChairHand.Label))
	return ui.QuestionForm(c.Explain, title, []ui.Question[newChair]{who, signs}, newChair{}, submit)
}

// events returns the event payloads for the answer a to q, which may be zero. It returns nil if a
// changes nothing.
func (a newChair) events(c *ui.Context, q ChairQuestion) []meeting.Body {
	m := c.Meeting
	if signingChair(m) == "" {
		return a.eventsToFillChair(c)
	}

	signs := isSamePerson(m, a.who, signingChair(m))
	presides := isSamePerson(m, a.who, m.Presiding()) || (signs && m.Presiding() == "")
	switch {
	case presides && (signs || !a.signs):
		return nil
	case signs, !a.signs:
		return []meeting.Body{meeting.ChairTaken{Who: a.who}}
	}

	passed := meeting.ChairPassed{Who: a.who}
	isElected := q.Elected != nil && isSamePerson(m, a.who, winnerName(m, q.Elected))
	if u := q.departedSigner(m); u != nil && u.Resigned == nil && !isElected {
		passed.Unit = u.ID
	}
	return []meeting.Body{passed}
}

// eventsToFillChair returns the event payloads that make a.who the chair of a meeting whose
// chair was never named, or did not come.
func (a newChair) eventsToFillChair(c *ui.Context) (bodies []meeting.Body) {
	m := c.Meeting
	if !isSamePerson(m, a.who, m.Presiding()) {
		bodies = append(bodies, meeting.ChairTaken{Who: a.who})
	}

	chair := meeting.Officer{ID: c.NewID(), Role: meeting.Chair, Person: PersonOfLine(c, a.who)}
	if u := MemberByName(m, a.who); u != nil && !u.Attendee().IsZero() {
		chair.Person = m.WithOrganisationInJobTitle(u.Participant())
	}
	if absent := m.With(meeting.Chair); len(absent) > 0 {
		chair.ID = absent[0].ID
		return append(bodies, meeting.OfficerChanged{Officer: chair})
	}
	return append(bodies, meeting.OfficerAdded{Officer: chair})
}

// isSamePerson reports whether two names are equal, or name the same member.
func isSamePerson(m *meeting.Meeting, a, b string) bool {
	u := MemberByName(m, a)
	return name.Equal(a, b) || (u != nil && b != "" && u == MemberByName(m, b))
}

// departedSigner returns q.Left if that member is to sign the minutes. Otherwise it returns nil.
func (q ChairQuestion) departedSigner(m *meeting.Meeting) *meeting.Unit {
	signer := cmp.Or(m.SigningChairs()...).Person
	if q.Left == nil || !isSamePerson(m, q.Left.Name, cmp.Or(signer.Name, signer.Office)) {
		return nil
	}
	return q.Left
}

// likelyChair returns the name of the person who probably presides now, or "" if there is none. That is
// the winner of a public election, or else a chair who came late, the other of the presiding and the
// signing chair, or a deputy.
func (q ChairQuestion) likelyChair(m *meeting.Meeting) string {
	switch {
	case q.Elected != nil && m.OutermostConfidentialItem(q.Elected.Round.Item) == nil:
		return winnerName(m, q.Elected)
	case q.Late != nil:
		return cmp.Or(q.Late.Attendee().Name, q.Late.Name)
	case q.Returned != nil:
		return signingChair(m)
	case q.Left == nil:
		return ""
	case q.departedSigner(m) == nil:
		return signingChair(m)
	case m.Presiding() != "" && !isSamePerson(m, q.Left.Name, m.Presiding()):
		return m.Presiding()
	}

	at := slices.IndexFunc(m.Units, func(u *meeting.Unit) bool {
		return u.Status == meeting.Present &&
			name.HasPhrase(name.Search, u.Attendee().Office, name.Search(m.Info.Deputy))
	})
	if at < 0 {
		return ""
	}
	return m.Units[at].Attendee().Name
}
