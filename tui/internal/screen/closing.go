package screen

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
)

// AdjournAction closes the meeting, after it was said what that means; once it is closed, the same key says that its minutes are
// signed, and then hands the meeting over.
func AdjournAction(c *Context) Action {
	if !c.M.Signing.IsZero() {
		return Action{Keys: []string{"f8"}, Name: text.HandOverName, Do: func() tea.Msg { return HandOver{} }}
	}
	name, body, line, lacking := text.AdjournName, meeting.Body(meeting.Closed{Draft: true}), text.AdjournLine, text.MissingLater
	if c.M.Finishing() {
		name, body, line, lacking = text.SignName, meeting.MinutesSigned{}, text.SignLine, text.MissingWords
	}
	return Action{Keys: []string{"f8"}, Name: name, Why: c.May(body), Do: func() tea.Msg {
		lines := []string{c.T(line)}
		list := func(head lang.Text, missing lacks) {
			if len(missing) > 0 {
				lines = append(append(lines, "", c.T(head)), missing...)
			}
		}
		if !c.M.Finishing() {
			list(text.Missing, happened(c))
		}
		list(lacking, unsaid(c))
		done := Record{Body: body, Then: Go{Screen: MinutesScreen}}
		return Open{Dialog: dialog.NewConfirm(c.Clock, text.Capital(c.T(name))+"?", lines, c.T(name), done)}
	}}
}

// HandOver asks for the file for the next secretary.
type HandOver struct{}

// lacks are sentences on what is missing, each with what to do about it.
type lacks []string

func (l *lacks) add(missing bool, what string) {
	if missing {
		*l = append(*l, "- "+what)
	}
}

// happened is what has not happened, and cannot once the meeting has closed.
func happened(c *Context) (l lacks) {
	pending := 0
	for _, it := range c.M.Items {
		if it.State() == meeting.ItemPending {
			pending++
		}
	}
	unsigned := len(c.M.Unsigned())
	l.add((c.M.Info.Pledge != "" || c.M.Signed() > 0) && unsigned > 0, c.T(text.MissingSignatures, c.M.Present()-unsigned, c.M.Present()))
	for _, t := range c.M.Titles {
		r := c.M.LastRound(t)
		unvoted := r == nil || r.Renominates() && !r.Unsettled()
		l.add(unvoted && t.Closed, c.T(text.MissingVote, t.Name))
		l.add(unvoted && !t.Closed, c.T(text.MissingDecision, t.Name))
		if r != nil && r.Unsettled() {
			l.add(true, c.T(text.MissingSeats, r.Verdict.Unfilled(r.Rule.Quota), t.Name))
		}
	}
	for _, due := range c.M.Dues() {
		if due.Duty == meeting.PutMotion {
			l.add(true, c.T(text.MissingMotion, c.motionDue(due)))
		}
	}
	l.add(pending > 0, c.T(text.MissingItems, pending))
	unmarked := c.M.Counted(meeting.Unmarked)
	l.add(unmarked > 0, c.T(text.MissingMarks, unmarked))
	return l
}

// unsaid is what the minutes do not say yet, and where that is added.
func unsaid(c *Context) (l lacks) {
	for _, x := range Unsaid(c) {
		l.add(true, x.Said)
	}
	if len(l) > 0 {
		l = append(l, c.T(text.MendLine))
	}
	return l
}

// Lack is what the minutes do not say yet, and what opens to add it.
type Lack struct {
	Said string
	Mend tea.Msg
}

// Unnumbered is that the minutes have no number yet: the office gives it, often after signing. English ones have none as a rule.
func Unnumbered(c *Context) []Lack {
	if c.M.Phase() != meeting.Ended || c.M.Info.Number != "" || c.Locale.Lang() != lang.Vietnamese {
		return nil
	}
	return []Lack{{c.T(text.MissingNumber), Build(c.numberForm)}}
}

// Unsaid is what the minutes lack, and may say until they are signed.
func Unsaid(c *Context) []Lack {
	var all []Lack
	lack := func(missing bool, mend func() dialog.Dialog, said lang.Text, args ...any) {
		if missing {
			all = append(all, Lack{c.T(said, args...), Build(mend)})
		}
	}
	signed, pledging := c.M.Signed(), false
	for _, it := range c.M.Items {
		pledging = pledging || it.Part == meeting.Pledging && !it.Skipped
		if it.Part == meeting.LastTime && len(it.Spans) > 0 {
			decided := slices.ContainsFunc(c.M.Decisions, func(d *meeting.Decision) bool {
				return paper.ToldUnder(c.M, d) == it.ID
			})
			lack(it.Note == "" && !decided,
				func() dialog.Dialog { return c.itemNote(it, text.Approved(c.Locale, it.Name)) }, text.MissingApproval,
				it.Name)
		}
	}
	lack(c.M.Info.Pledge == "" && signed > 0, c.pledgeForm, text.MissingText, signed)
	lack(c.M.Info.Pledge == "" && signed == 0 && pledging, c.pledgeForm, text.MissingPledge)
	officer := func(r meeting.Role) func() dialog.Dialog { return func() dialog.Dialog { return c.newOfficerForm(r) } }
	lack(len(c.M.With(meeting.Chair)) == 0, officer(meeting.Chair), text.MissingChair)
	lack(len(c.M.With(meeting.Secretary)) == 0, officer(meeting.Secretary), text.MissingSecretary)
	for _, u := range c.M.Units {
		if o := signs(c.M, u); o != nil {
			lack(true, func() dialog.Dialog { return c.successorForm(o) }, text.MissingPresence, o.Person.Name)
		}
	}
	lack(c.M.Info.Place == "", c.placeForm, text.MissingPlace)
	return all
}

// mends are the screens on which what a paper lacks comes about. The pledge's text has no screen of its own.
var mends = map[paper.Lack]Go{
	paper.NoPile:      {Screen: VoteScreen},
	paper.NoBallot:    {Screen: VoteScreen},
	paper.NoProposed:  {Screen: VoteScreen},
	paper.NoTitle:     {Screen: NominationsScreen},
	paper.NoDirective: {Screen: DecisionsScreen, Part: 3},
	paper.NoDecision:  {Screen: DecisionsScreen, Part: 1},
	paper.NoRegister:  {Screen: ScoresScreen, Part: 3},
	paper.NoUnits:     {Screen: AttendanceScreen, Part: 1},
	paper.NoScores:    {Screen: AttendanceScreen, Part: 1},
	paper.NoItems:     {Screen: AgendaScreen},
	paper.NotHeld:     {Screen: AgendaScreen},
	paper.NoDraft:     {Screen: AgendaScreen},
	paper.NoCongress:  {Screen: AgendaScreen},
}

// Mend opens where what a paper lacks is added, while it can be.
func Mend(c *Context, lack paper.Lack) tea.Msg {
	if lack == paper.NoPledge && c.M.Signing.IsZero() {
		return Build(c.pledgeForm)
	}
	possible := c.M.Phase() != meeting.Ended || lack == paper.NoDirective && c.M.Finishing()
	if there, ok := mends[lack]; ok && possible && Shown(c.M, there.Screen) {
		return there
	}
	return nil
}
