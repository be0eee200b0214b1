package nominations

import (
	"errors"
	"slices"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// ElectionQuestion is a question about an election or award.
type ElectionQuestion = ui.Question[meeting.NewElection]

// electionForm returns a form that edits the election or award e and its voting
// rule. If e is nil, the form adds a new one.
func electionForm(c *ui.Context, e *meeting.Election) *dialog.Form {
	return electionFormAt(c, e, meeting.PlanRow{Item: c.Meeting.ItemForElection(ui.OrZero(e).ID)})
}

// electionFormAt is like electionForm, but proposes the item that vote gives.
func electionFormAt(c *ui.Context, e *meeting.Election, vote meeting.PlanRow) *dialog.Form {
	item := newItemQuestion(c, vote, e == nil)
	item.proposesMethod = true
	if e == nil {
		n := proposedElection(c, vote.Item)
		n.Rule = MajorityUnder(c.Meeting, vote.Item).ForElection().On(n.Rule)
		return filledElectionForm(c, nil, n, "", item)
	}
	return filledElectionForm(c, e, e.NewElection, e.VerbForAwardResult(), item)
}

// proposedElection returns the initial answers for a new election or award under the item.
func proposedElection(c *ui.Context, item meeting.ID) meeting.NewElection {
	n := meeting.NewElection{ID: c.NewID(), Rule: c.Meeting.ElectionRule().Rule}
	n.Rule.Quota, n.Rule.Marks, n.Office = 1, 1, c.Meeting.Info.OfficeOf("", 0)
	n.Rule.Weighted = c.Meeting.IsWeighted()
	if len(c.Meeting.Elections) == 0 && c.Meeting.TypicalElections() != nil { // the type still has the rule
		n.Rule = c.Meeting.ProposedElection("", 1).Rule
	}
	if model := modelElection(c); model != nil {
		usual := n.Rule.Method
		n.Rule, n.Office = model.Rule.WithSeats(1), meeting.DeputyOffice
		if OverrulesLastMethod(c.Meeting, item, n.Rule.Method) {
			n.Rule = WithMethod(n.Rule, usual)
		}
	}
	if last := latestElection(c.Meeting); last != nil && !OverrulesLastMethod(c.Meeting, item, last.Rule.Method) {
		n.Rule = WithMethod(n.Rule, last.Rule.Method)
	}
	// Join the combined ballot paper if all other elections are on it.
	anySeparate := slices.ContainsFunc(c.Meeting.Elections, func(o *meeting.Election) bool { return !o.Shared })
	n.Shared = len(c.Meeting.Elections) > 0 && !anySeparate
	return n
}

// filledElectionForm is like electionForm, but starts with the answers n, the verb of an award and the item.
func filledElectionForm(
	c *ui.Context, e *meeting.Election, n meeting.NewElection, awardVerb string, item itemQuestion,
) *dialog.Form {
	questions := ElectionQuestions(c, n)
	if c.Meeting.IsWeighted() || n.Rule.Weighted {
		questions = append(questions, countByQuestion(c, n.Rule))
	}

	// The verb is recorded in an event of its own, so its question stores nothing.
	verb := ui.FieldQuestion(newAwardVerbField(c, e), func(*meeting.NewElection, string) error { return nil })
	verb.Value, verb.UnderMore = awardVerb, true
	questions = append(questions, item.followingName(c.Meeting, *findQuestion(questions, text.ElectionNameField)))
	questions = foldDetails(c, n, questions)
	showProposals(c, e, questions, verb)
	clearSourceOfChangedRule(questions)

	// These fields hold a proposal even while they are hidden.
	office := ui.FromAnswers(func(n meeting.NewElection) meeting.Office { return n.Office },
		*findQuestion(questions, text.ElectionTypeField))
	grantor := ui.FromAnswers(func(n meeting.NewElection) meeting.Grantor { return n.Grantor },
		*findQuestion(questions, text.GrantorField))

	if item.proposesMethod {
		followItemMethod(c, findQuestion(questions, text.MethodField), n, item, office)
	}

	parse := func(values []string) (meeting.NewElection, error) {
		answer, err := parseChangedAnswers(questions, values, n)
		if err != nil {
			return answer, err
		}

		hasMarkLimit := ballot.DefinitionOf(answer.Rule.Rule).ShowsQuestionInRuleForm(ballot.AskMarkLimit)
		if hasMarkLimit && answer.Rule.Marks == n.Rule.Marks { // not edited, so let it follow the seats
			answer.Rule.Marks = uneditedMarkLimit(n.Rule, answer.Rule)
		}
		answer.Rule = answer.Rule.Contested()

		if e == nil {
			answer.Office = office(values)
		}
		seats := findQuestion(questions, text.SeatsField)
		if seats.Text(values) == "" && answer.Office != meeting.Award {
			return answer, seats.Refuse(&meeting.Refusal{Why: meeting.ErrEmpty}) // only an award may have none
		}
		answer = withGrantor(e, answer, grantor(values), verb.Text(values))
		if e == nil {
			return answer.FittedToBallotType().WithRecipients(), nil
		}
		return withRecipientsAfterRenaming(n, answer.FittedToBallotType()), nil
	}

	verb.ShowIf = func(values []string) bool {
		answer, _ := parse(values) // saving reports the error
		return answer.Office == meeting.Award
	}

	fields, name, notice := ui.FormFields(append(questions, verb)), text.ElectionEdit, ""
	if e == nil {
		name, notice = text.ElectionAdd, c.CursorItemNotice()
	}

	chooseSavedRule := func(values []string) request.Request {
		answer, _ := parse(values) // the saved rule replaces an invalid one
		return ui.OpenDialog{Dialog: savedRulePicker(c, func(p meeting.NamedRule) (request.Request, string) {
			item.Value, item.proposesMethod = item.Text(values), false
			form := func() dialog.Dialog { return filledElectionForm(c, e, p.On(answer), verb.Text(values), item) }
			return ui.BuildDialog(form), ""
		})}
	}

	return dialog.NewForm(c.T(name.Label), fields, c.Explain, func(values []string) (request.Request, error) {
		answer, err := parse(values)
		if err != nil {
			return nil, err
		}
		save, err := recordElection(c, e, answer, verb.Text(values))
		return item.record(c, values, answer, save, err)
	}).WithSubject(notice).WithHandover(savedRuleKey, chooseSavedRule).WithCommand(savedRuleKey,
		text.NamedRulePick.Label)
}

// followItemMethod makes the form's method for the award n follow the chosen item, until the secretary
// chooses a method herself. It leaves the method of an election alone.
func followItemMethod(
	c *ui.Context, method *ElectionQuestion, n meeting.NewElection, item itemQuestion,
	office func([]string) meeting.Office,
) {
	method.DeriveValue = func(values []string) string {
		n.Office = office(values)
		if changed, ok := changeOfMethod(c.Meeting, n, HandsUnder(c.Meeting, item.chosen(values))); ok {
			return c.T(text.MethodName(changed.Rule.Method, n.Rule.Weighted))
		}
		return method.Value
	}
}

// clearSourceOfChangedRule makes the form empty the source of the rule while the majority
// differs from the one that the source was given for. The user can type a source again.
func clearSourceOfChangedRule(questions []ElectionQuestion) {
	source := findQuestion(questions, text.RuleSourceField)
	source.DeriveValue = func(values []string) string {
		for _, id := range []text.FieldID{text.BaseField, text.ThresholdField} {
			if q := findQuestion(questions, id); q.Text(values) != q.Value {
				return ""
			}
		}
		return source.Value
	}
}

// modelElection returns the election whose rule is proposed for a new one, in a meeting that
// would otherwise propose an award. In a meeting without any election or award, it is one that
// the meeting type suggests. modelElection returns nil if there is none.
func modelElection(c *ui.Context) *meeting.NewElection {
	var models []meeting.NewElection
	for _, e := range c.Meeting.Elections {
		models = append(models, e.NewElection)
	}
	if len(models) == 0 {
		for _, typical := range c.Meeting.TypicalElections() {
			models = append(models, c.Meeting.ProposedElection(typical, 1))
		}
	}
	for _, n := range slices.Backward(models) {
		if asksForOffice(c) && n.Office != meeting.Award {
			return &n
		}
	}
	return nil
}

// latestElection returns the election or award that was voted on last, or else the
// last one listed. It ignores choices between options, and returns nil if there is none.
func latestElection(m *meeting.Meeting) *meeting.Election {
	for _, r := range slices.Backward(m.Rounds) {
		if e := m.Election(r.Election); e != nil && !e.IsChoice() {
			return e
		}
	}
	for _, e := range slices.Backward(m.Elections) {
		if !e.IsChoice() {
			return e
		}
	}
	return nil
}

// asksForOffice reports whether the short form asks if the vote is an election or
// an award. A Vietnamese meeting of individuals may hold either, and the name
// does not always tell.
func asksForOffice(c *ui.Context) bool {
	return c.Settings.Persons && c.Locale.Lang() == lang.Vietnamese
}

// recordElection returns a request that changes e to n, or adds n if e is nil. If n is
// an award, the request also sets its verb.
func recordElection(c *ui.Context, e *meeting.Election, n meeting.NewElection, verb string) (request.Request, error) {
	var body meeting.Body = meeting.ElectionChanged{NewElection: n}
	if e == nil {
		body = meeting.ElectionAdded{NewElection: n}
	}
	if n.Office != meeting.Award {
		return c.CheckedRecord(body)
	}
	return recordWithVerb(c, e, body, meeting.VerbChosen{Election: n.ID, Verb: verb})
}

// recordWithVerb returns a request that records body, which adds or changes the
// award e, and then its verb if that has changed. e is nil for a new award.
func recordWithVerb(
	c *ui.Context, e *meeting.Election, body meeting.Body, chosen meeting.VerbChosen,
) (request.Request, error) {
	record, err := c.CheckedRecord(body)
	switch {
	case chosen.Verb == e.VerbForAwardResult():
		return record, err
	case errors.Is(err, meeting.ErrNoChange):
		return c.CheckedRecord(chosen)
	case err != nil:
		return nil, err
	}
	return c.RecordTogether([]meeting.Body{body, chosen}, nil)
}

// withRecipientsAfterRenaming updates whether a renamed award is for
// individuals or for groups, to match its new name. It returns the edited award
// unchanged if the user chose that setting explicitly, or if the new name
// suggests neither.
func withRecipientsAfterRenaming(old, edited meeting.NewElection) meeting.NewElection {
	derive := func(e meeting.NewElection) meeting.NewElection {
		e.For = ""
		return e.WithRecipients()
	}
	wasImplied, renamed := edited.For == old.For && old.For == derive(old).For, derive(edited)
	if wasImplied && (renamed.For == meeting.Individuals || renamed.For == meeting.Collectives) {
		return renamed
	}
	return edited
}

// followsAward reports whether n is an award that is listed after another award,
// or is about to be.
func followsAward(m *meeting.Meeting, n meeting.NewElection) bool {
	first := slices.IndexFunc(m.Elections, func(e *meeting.Election) bool {
		return e.IsAward() && !e.GivesEveryCandidateAGrade()
	})
	isNewOrAward := n.For != meeting.Options && (n.Name == "" || n.Office == meeting.Award)
	return isNewOrAward && first >= 0 && m.Elections[first].ID != n.ID
}

// foldDetails returns the questions about n with all but the everyday ones under More. An award
// also offers to take its candidates from an earlier award. See also asksForOffice.
func foldDetails(c *ui.Context, n meeting.NewElection, questions []ElectionQuestion) []ElectionQuestion {
	isPlain := map[text.FieldID]bool{
		text.ElectionNameField: true, text.SeatsField: true, text.ThresholdField: true, text.BaseField: true,
		text.MethodField: true, text.EarlierAwardField: followsAward(c.Meeting, n),
		text.ElectionTypeField: asksForOffice(c) || n.For == meeting.Options,
		text.ItemField:         true, text.RuleSourceField: n.Rule.Source != "", // the minutes cite it
	}
	var plain, details []ElectionQuestion
	for _, q := range questions {
		if isPlain[q.ID] {
			plain = append(plain, q)
		} else {
			details = append(details, q)
		}
	}
	return append(plain, ui.UnderMore(details...)...)
}

// canEditElectionFunc returns a check of whether the election or award e can still be
// edited. The check returns nil if it can, and otherwise the reason.
func canEditElectionFunc(c *ui.Context, e *meeting.Election) func() error {
	changed := e.NewElection
	changed.Name += "." // an event that changes nothing would be refused for that reason
	return c.CheckFunc(meeting.ElectionChanged{NewElection: changed})
}

// parseChangedAnswers applies a form's answers to n, the settings of an
// election or award, and returns the result. Hidden questions and unchanged
// answers are skipped.
//
// Parsing an unchanged answer could lose data: a rule may allow several ways to
// settle a tie, but the form shows only the first.
func parseChangedAnswers(
	questions []ElectionQuestion, values []string, n meeting.NewElection,
) (meeting.NewElection, error) {
	for _, q := range questions {
		answer := q.Text(values)
		if answer == q.Value || (q.ShowIf != nil && !q.ShowIf(values)) {
			continue
		}
		if err := q.Parse(answer, &n); err != nil {
			return n, q.Refuse(err)
		}
	}
	return n, nil
}

// uneditedMarkLimit returns the limit on marks after the secretary has changed other parts of the rule
// old. Cumulative and ranked ballot papers need no limit, so it returns the seats if changed gives them up.
func uneditedMarkLimit(old, changed meeting.Rule) int {
	if old.Paper != "" && changed.Paper == "" && old.Marks == 0 {
		return changed.Quota
	}
	return old.WithSeats(changed.Quota).Marks
}
