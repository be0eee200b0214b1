package minutes

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/screen/agenda"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// CloseAction returns the action for the next stage of ending the meeting:
// closing it, marking its minutes as signed, or handing it over. The first two
// ask for confirmation.
func CloseAction(c *ui.Context) ui.Action {
	if !c.Meeting.Signing.IsZero() {
		return ui.Action{
			Keys: []string{"f8"}, Name: text.HandOverName, Do: func() request.Request { return ui.HandOver{} },
		}
	}
	name, body, line, lacking := text.CloseMeetingName, meeting.Body(meeting.Closed{Draft: true}), text.CloseMeetingLine, text.MissingLater
	if c.Meeting.Finishing() {
		name, body, line, lacking = text.SignName, meeting.MinutesSigned{}, text.SignLine, text.MissingHeading
	}
	return ui.Action{Keys: []string{"f8"}, Name: name, DisabledReason: c.CheckFunc(body), Do: func() request.Request {
		lines := []string{c.T(line)}
		list := func(head lang.Text, missing lacks) {
			if len(missing) > 0 {
				lines = append(append(lines, "", c.T(head)), missing...)
			}
		}
		if !c.Meeting.Finishing() {
			list(text.Missing, happened(c))
		}
		list(lacking, unsaid(c))
		done := ui.Record{Body: body, Then: ui.GoTo{Screen: ui.MinutesScreen}}
		return ui.OpenDialog{Dialog: dialog.NewConfirm(c.Clock, text.Capitalise(c.T(name))+"?", lines, c.T(name), done)}
	}}
}

// lacks are sentences on what is missing, each with what to do about it.
type lacks []string

func (l *lacks) add(missing bool, what string) {
	if missing {
		*l = append(*l, "- "+what)
	}
}

// happened is what has not happened, and cannot once the meeting has closed.
func happened(c *ui.Context) (l lacks) {
	pending := 0
	for _, it := range c.Meeting.Items {
		if it.State() == meeting.ItemPending {
			pending++
		}
	}
	unsigned := len(c.Meeting.Unsigned())
	l.add((c.Meeting.Info.Pledge != "" || c.Meeting.Signed() > 0) && unsigned > 0, c.T(text.MissingSignatures, c.Meeting.Present()-unsigned, c.Meeting.Present()))
	for _, t := range c.Meeting.Titles {
		r := c.Meeting.LastRound(t)
		unvoted := r == nil || r.Renominates() && !r.Unsettled()
		l.add(unvoted && t.Closed, c.T(text.MissingVote, t.Name))
		l.add(unvoted && !t.Closed, c.T(text.MissingDecision, t.Name))
		if r != nil && r.Unsettled() {
			l.add(true, c.T(text.MissingSeats, r.Verdict.Unfilled(r.Rule.Quota), t.Name))
		}
	}
	for _, due := range c.Meeting.Dues() {
		if due.Duty == meeting.PutMotion {
			l.add(true, c.T(text.MissingMotion, vote.DueMotionText(c, due)))
		}
	}
	l.add(pending > 0, c.T(text.MissingItems, pending))
	unmarked := c.Meeting.Counted(meeting.Unmarked)
	l.add(unmarked > 0, c.T(text.MissingMarks, unmarked))
	return l
}

// unsaid is what the minutes do not say yet, and where that is added.
func unsaid(c *ui.Context) (l lacks) {
	for _, x := range Omissions(c) {
		l.add(true, x.Description)
	}
	if len(l) > 0 {
		l = append(l, c.T(text.AddMissingHint))
	}
	return l
}

// Omission is a detail that is missing from the minutes.
type Omission struct {
	// Description names the missing detail.
	Description string
	// Fix opens the dialog that adds it.
	Fix request.Request
}

// MissingNumber returns an omission if a closed Vietnamese meeting's minutes
// have no document number. The office often assigns it after signing. English
// minutes usually have none.
func MissingNumber(c *ui.Context) []Omission {
	if c.Meeting.Phase() != meeting.Ended || c.Meeting.Info.Number != "" || c.Locale.Lang() != lang.Vietnamese {
		return nil
	}
	return []Omission{{c.T(text.MissingNumber), ui.BuildDialog(func() dialog.Dialog { return setup.NumberForm(c) })}}
}

// Omissions returns the missing details that can be added until the minutes are
// signed.
func Omissions(c *ui.Context) []Omission {
	var all []Omission
	lack := func(missing bool, mend func() dialog.Dialog, said lang.Text, args ...any) {
		if missing {
			all = append(all, Omission{c.T(said, args...), ui.BuildDialog(mend)})
		}
	}
	signed, pledging := c.Meeting.Signed(), false
	for _, it := range c.Meeting.Items {
		pledging = pledging || it.Part == meeting.Pledging && !it.Skipped
		if it.Part == meeting.LastTime && len(it.Spans) > 0 {
			decided := slices.ContainsFunc(c.Meeting.Decisions, func(d *meeting.Decision) bool {
				return paper.ToldUnder(c.Meeting, d) == it.ID
			})
			lack(it.Note == "" && !decided,
				func() dialog.Dialog {
					return agenda.NoteFormWithDefault(c, it, text.MinutesApproved(c.Locale, it.Name))
				},
				text.MissingApproval,
				it.Name)
		}
	}
	lack(c.Meeting.Info.Pledge == "" && signed > 0, func() dialog.Dialog { return setup.PledgeForm(c) },
		text.MissingText, signed)
	lack(c.Meeting.Info.Pledge == "" && signed == 0 && pledging, func() dialog.Dialog { return setup.PledgeForm(c) },
		text.MissingPledge)
	officer := func(r meeting.Role) func() dialog.Dialog {
		return func() dialog.Dialog { return attendance.NewOfficerForm(c, r) }
	}
	lack(len(c.Meeting.With(meeting.Chair)) == 0, officer(meeting.Chair), text.MissingChair)
	lack(len(c.Meeting.With(meeting.Secretary)) == 0, officer(meeting.Secretary), text.MissingSecretary)
	for _, u := range c.Meeting.Units {
		if o := people.AbsentOfficer(c.Meeting, u); o != nil {
			lack(true, func() dialog.Dialog { return attendance.ReplaceOfficerForm(c, o) }, text.MissingPresence,
				o.Person.Name)
		}
	}
	lack(c.Meeting.Info.Place == "", func() dialog.Dialog { return setup.PlaceForm(c) }, text.MissingPlace)
	return all
}

// mends are the screens on which what a paper lacks comes about. The pledge's text has no screen of its own.
var mends = map[paper.Lack]ui.GoTo{
	paper.NoPile:      {Screen: ui.VoteScreen},
	paper.NoBallot:    {Screen: ui.VoteScreen},
	paper.NoProposed:  {Screen: ui.VoteScreen},
	paper.NoTitle:     {Screen: ui.NominationsScreen},
	paper.NoDirective: {Screen: ui.DecisionsScreen, Tab: 3},
	paper.NoDecision:  {Screen: ui.DecisionsScreen, Tab: 1},
	paper.NoRegister:  {Screen: ui.ScoresScreen, Tab: 3},
	paper.NoUnits:     {Screen: ui.AttendanceScreen, Tab: 1},
	paper.NoScores:    {Screen: ui.AttendanceScreen, Tab: 1},
	paper.NoItems:     {Screen: ui.AgendaScreen},
	paper.NotHeld:     {Screen: ui.AgendaScreen},
	paper.NoDraft:     {Screen: ui.AgendaScreen},
	paper.NoCongress:  {Screen: ui.AgendaScreen},
}

// FixRequest returns a request that opens the form or screen where the content
// that a document lacks is entered. It returns nil if that content can no
// longer be added.
func FixRequest(c *ui.Context, lack paper.Lack) request.Request {
	if lack == paper.NoPledge && c.Meeting.Signing.IsZero() {
		return ui.BuildDialog(func() dialog.Dialog { return setup.PledgeForm(c) })
	}
	possible := c.Meeting.Phase() != meeting.Ended || lack == paper.NoDirective && c.Meeting.Finishing()
	if there, ok := mends[lack]; ok && possible && ui.HasScreen(c.Meeting, there.Screen) {
		return there
	}
	return nil
}
