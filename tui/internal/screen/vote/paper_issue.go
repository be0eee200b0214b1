package vote

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// enterBallotPapersIssuedAction returns the action that records or corrects the
// number of ballot papers issued for r.
func enterBallotPapersIssuedAction(c *ui.Context, r *meeting.Round) ui.Action {
	issued := 0
	if r.Issued != nil {
		issued = *r.Issued
	}
	var probeVotes meeting.Votes
	if r.Rule.Weighted {
		probeVotes = 1
	}
	check := c.CheckFunc(meeting.PapersIssued{Round: r.ID, Issued: issued + 1, Votes: probeVotes})
	return ui.DialogAction([]string{"ctrl+o"}, text.IssueEdit, check, func() dialog.Dialog {
		return issuedPapersForm(c, r)
	}).AsStep(due.Step{Duty: due.IssuePapers, Round: r}).AsForm(ui.IssuedPapersForm)
}

// issuedPapersForm returns the rest of the start form for the open ballot r: a motion, or an election
// whose ballot papers were not counted when it opened. It also corrects their number. If the number
// may be left out, the form asks whether an election that is entered as totals was secret.
func issuedPapersForm(c *ui.Context, r *meeting.Round) dialog.Dialog {
	questions := issuedNumberQuestions(c, r)
	secrecy := ui.ChoiceQuestion(text.MethodLabel, "", ui.BoolChoices, false,
		ui.BoolLabelFunc(c, text.NotStated, text.SecretBallot), func(a *startAnswers, yes bool) { a.secret = yes })
	secrecy.ShowIf = ui.FromAnswers(func(a startAnswers) bool { return a.asksSecrecy(r) }, questions[0])
	questions = append(questions, secrecy)
	if canSeal(r) && offersTeller(c.Meeting, r) { // a motion has no step for them
		q := people.PersonQuestions(c, meeting.Person{}, func(a *startAnswers) *meeting.Person { return &a.teller })
		q.ExpectKnownPerson()
		q.Name.Label, q.Name.SkipInitialFocus = text.Roles[meeting.HeadTeller], true
		q.Name.RarelyChanged = !c.Meeting.AwaitsTellers()
		// Enter may lead here unseen, so a finished sentence goes to the minutes and names no teller.
		q.Name.Read = func(string, []string) dialog.Reading { return dialog.Reading{Kind: dialog.Answer} }
		questions = append(append(questions, q.Name), ui.UnderMore(q.Honorific, q.Office)...)
	}
	if canSeal(r) {
		visibility := countVisibilityQuestion(c, meeting.Rule{Rule: r.Rule, Sealed: r.Sealed}, c.CountVisibility)
		questions = append(questions, ui.UnderMore(visibility)...)
	}
	submit := func(a startAnswers) (request.Request, error) { return a.issue(c, r) }
	form := ui.QuestionForm(c.Explain, c.T(text.IssueEdit.Label), questions, startAnswers{}, submit)
	vote := cmp.Or(r.Election, r.ID)
	return withBallotExport(c, form, vote, func([]string) request.Request {
		return request.Batch{reopen(form), ui.ExportBallotPaper{Vote: vote}}
	})
}

// canSeal reports whether the count of the open ballot r can still be hidden from the room.
func canSeal(r *meeting.Round) bool { return r.IsMotion() && r.Sheet == "" && r.Issued == nil }

// mayOmitPapersIssued reports whether r can be counted and reported without the number of ballot
// papers issued.
func mayOmitPapersIssued(r *meeting.Round) bool {
	isNeeded := r.Rule.Base == tally.Issued || r.Rule.Weighted || r.Sheet != ""
	return !isNeeded && papersExpected(r) > 0
}

// papersExpected returns the number of ballot papers that the voters in r need, or 0 if it is unknown.
func papersExpected(r *meeting.Round) int {
	switch {
	case r.Rule.Weighted:
		return int(r.CountCardsWithVotes())
	case r.Unknown.Present:
		return 0
	}
	return r.Voters()
}

// proposedPapers returns the number of ballot papers that a form proposes for r, with the further written
// votes that were typed. It returns "" if r is nil or nobody counted its voters. A write-up has a proposal
// only under a weighted rule.
func proposedPapers(c *ui.Context, r *meeting.Round, typedWritten string) string {
	if r == nil {
		return ""
	}
	if !r.Rule.Weighted && (r.Unknown.Present || c.Meeting.IsEnteredAfterMeeting()) {
		return ""
	}

	written, _ := ui.ParseInt(typedWritten) // saving reports the error
	return strconv.Itoa(papersExpected(r) + max(0, written))
}

// proposedVotes returns the votes that a form proposes for the ballot papers of r. It returns "" if r is nil.
func proposedVotes(c *ui.Context, r *meeting.Round) string {
	if r == nil {
		return ""
	}
	return formatVotes(c, r, cmp.Or(r.IssuedVotes, r.InVotes.Voters))
}

// issuedNumberQuestions returns the questions for the ballot papers issued in r and, under a
// weighted rule, the votes on them.
func issuedNumberQuestions(c *ui.Context, r *meeting.Round) []startQuestion {
	number := ui.TextQuestion(text.IssuedLabel, "", "", func(a *startAnswers) *string { return &a.issued }).AsFigure()
	switch {
	case isOnlyProposed(c, meeting.DefaultPapersIssued, r):
	case r.Issued != nil && (*r.Issued > 0 || r.Unknown.Present):
		number.Value = strconv.Itoa(*r.Issued)
	case r.IsMotion() && mayOmitPapersIssued(r): // it starts empty, as in the start form
	default:
		number.Value = proposedPapers(c, r, "")
	}
	if r.Rule.Weighted {
		number.Hint = cardsHint(c, r)
		votes := ui.TextQuestion(text.IssuedVotesLabel, proposedVotes(c, r), number.Hint,
			func(a *startAnswers) *string { return &a.votes }).AsFigure()
		return []startQuestion{number, votes}
	}
	var hints []string
	if !r.Unknown.Present {
		hints = append(hints, c.T(text.IssuedHint, r.Voters()))
	}
	if r.Method == meeting.SecretPapers { // documents list the papers in the order of entry
		hints = append(hints, c.T(text.ShuffleHint))
	}
	if mayOmitPapersIssued(r) && (r.Method == meeting.SecretTotals || number.Value == "") {
		hints = append(hints, c.T(text.OptionalFigureHint))
	}
	number.Hint = strings.Join(hints, " ")
	return []startQuestion{number}
}

// cardsHint returns a sentence with the voting cards in the weighted vote r and their votes. It adds
// any [identifiableVotersWarning].
func cardsHint(c *ui.Context, r *meeting.Round) string {
	cards := c.T(text.IssuedCardsHint, r.CountCardsWithVotes(), formatVotes(c, r, r.InVotes.Voters))
	return strings.TrimSpace(cards + " " + identifiableVotersWarning(c, r))
}

// asksSecrecy reports whether nothing shows that r, an election that is entered as totals, was secret.
func (a startAnswers) asksSecrecy(r *meeting.Round) bool {
	return a.issued == "" && mayOmitPapersIssued(r) && r.Method == meeting.SecretTotals && !r.IsMotion()
}

// issue returns the request that records the ballot papers issued for the open vote r.
func (a startAnswers) issue(c *ui.Context, r *meeting.Round) (request.Request, error) {
	marks, given := meeting.DefaultsMarked{Of: r.ID}, a.issued != "" || !mayOmitPapersIssued(r)
	c.MarkDefault(&marks, meeting.DefaultPapersIssued, given)
	c.MarkDefault(&marks, meeting.DefaultSecrecy, !a.asksSecrecy(r) || a.secret)
	if !given {
		a.issued = strconv.Itoa(r.Voters())
	}
	b, err := a.papersIssued(c, r)
	if err != nil {
		return nil, err
	}
	var record request.Request
	if canSeal(r) {
		bodies := slices.Concat(a.tellerEvents(c), a.sealingEvents(r), ui.WithMarks(b, marks))
		record, err = c.RecordTogether(bodies, ui.SetCountVisibility{Visibility: a.visibility})
	} else {
		record, err = c.CheckedRecordWithDefaults(b, marks)
	}
	if err != nil {
		return nil, err
	}
	retry := func(c *ui.Context) (request.Request, error) { return a.issue(c, c.Meeting.Round(r.ID)) }
	return confirmExcessPapers(c, r, text.IssuedAgainst, b.Issued, record, retry)
}

// sealingEvents returns the event payload, if any is needed, that hides the count of the motion r.
func (a startAnswers) sealingEvents(r *meeting.Round) []meeting.Body {
	if r.Sealed || a.visibility == roomview.EveryPaper {
		return nil
	}
	return []meeting.Body{meeting.MethodChosen{Round: r.ID, Method: r.Method, Weighted: r.Rule.Weighted, Sealed: true}}
}

// confirmExcessPapers returns record, behind a question if r has fewer voters than the given number
// of ballot papers. Somebody may have arrived, and retry then builds the request again. But such a
// number is often the marks of the first paper, typed too soon. sentence takes both numbers.
func confirmExcessPapers(
	c *ui.Context, r *meeting.Round, sentence lang.Text, papers int, record request.Request,
	retry func(*ui.Context) (request.Request, error),
) (request.Request, error) {
	voters := papersExpected(r)
	if papers <= voters || voters == 0 {
		return record, nil
	}
	return people.Excess{
		Err: lang.Errorf(tally.ErrTotals, sentence, papers, voters), Missing: papers - voters, Round: r.ID,
		Retry: retry, Anyway: record, AnywayLabel: text.IssuedAnyway,
	}.Ask(c)
}

// isOnlyProposed reports whether the secretary left the value d of the vote r unstated.
func isOnlyProposed(c *ui.Context, d meeting.Default, r *meeting.Round) bool {
	return c.Meeting.Footing(d, r.ID) == meeting.OnlyProposed
}

// identifiableVotersWarning returns a warning if some voters in the secret vote
// r can be identified by the number of votes on their ballot papers. Otherwise
// it returns "".
func identifiableVotersWarning(c *ui.Context, r *meeting.Round) string {
	if n := r.CountPapersThatRevealVoter(); n > 0 {
		return c.T(text.TraceableWarning, n, r.CountCardsWithVotes())
	}
	return ""
}
