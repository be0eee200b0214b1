package vote

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// motionInput collects the answers in a form that proposes a motion.
type motionInput struct {
	meeting.RoundOpened
	rule       meeting.Rule
	customRule bool // the user chose to define a rule instead of picking one

	resultOnly bool // no vote is opened; the next fields give the result
	statement  meeting.Statement
	seconded   bool
	setAside   meeting.RoundState // PutOff or Dropped, if the motion has no result
}

// openedEvent returns the event payload that opens the vote on x.
func (x motionInput) openedEvent() meeting.RoundOpened {
	x.Rule = &x.rule
	if x.Amends == "" {
		x.About = cmp.Or(x.About, meeting.MatterOf(x.Question))
	}
	return x.RoundOpened
}

// defaultMotion returns a motion with a new ID, placeholder text and the rule
// that this meeting has set for motions, or else is likely to use.
func defaultMotion(c *ui.Context) motionInput {
	x := motionInput{RoundOpened: meeting.RoundOpened{ID: c.NewID(), Question: "?"}}
	if own := c.Meeting.MotionRule; own != nil {
		x.rule = *own
		x.rule.Weighted = own.Weighted && c.Meeting.IsWeighted()
	} else {
		x.rule = likelyMotionRule(c)
	}
	if c.Meeting.Turnout().Unknown.Includes(x.rule.Base) {
		x.rule.Base, x.rule.Source = tally.Cast, ""
	}
	return x
}

// likelyMotionRule returns the rule for motions in a meeting that has set none. For
// example, the chair has a casting vote if an earlier motion allowed one.
func likelyMotionRule(c *ui.Context) meeting.Rule {
	rules := meeting.MotionRules(c.Locale.Lang())
	rule := rules[0].Rule
	allowedCastingVote := func(r *meeting.Round) bool {
		return r.Title == "" && slices.Contains(r.Ties, meeting.ChairWay)
	}
	if slices.ContainsFunc(c.Meeting.Rounds, allowedCastingVote) {
		rule = rules[1].Rule
	}
	// A meeting that elects by a majority of all its members, such as a congress
	// (đại hội), carries motions by the same majority.
	electedByAll := func(t *meeting.Title) bool { return t.Office != meeting.Award && t.Rule.Base == tally.Members }
	if c.Form.Persons && slices.ContainsFunc(c.Meeting.Titles, electedByAll) {
		i := slices.IndexFunc(rules, func(p meeting.Profile) bool { return p.Rule.Base == tally.Members })
		rule = rules[max(0, i)].Rule
	}
	rule.Weighted = c.Meeting.IsWeighted()
	return rule
}

// motionRules returns the rules to choose from for a motion, including the meeting's
// own. That replaces a ready-made rule with the same majority, whose source may differ.
func motionRules(c *ui.Context) []meeting.Profile {
	rules, own := c.Meeting.MotionRules(c.Locale.Lang()), c.Meeting.MotionRule
	if own == nil {
		return rules
	}
	i := slices.IndexFunc(rules, motionInput{rule: *own}.hasSameMajorityRule)
	if i < 0 {
		return append(rules, meeting.Profile{Rule: *own})
	}
	rules[i].Rule = *own
	return rules
}

// MotionAction returns the action that puts a motion to the vote. It is
// available on every screen.
func MotionAction(c *ui.Context) ui.Action { return motionFormAction(c, text.MotionOpen, false) }

// motionQuestions returns the questions of the full form for a motion. They ask
// for its text, its voting rule and its type. The caller supplies the questions
// about the mover and seconder, which follow the text.
func motionQuestions(
	c *ui.Context, x motionInput, hint string, movers []ui.Question[motionInput],
) []ui.Question[motionInput] {
	wording := ui.ParsedQuestion(text.Question, x.Question, hint, func(x *motionInput, s string) error {
		return parseMotionText(c, x, s)
	})
	wording.Markup = true
	return slices.Concat([]ui.Question[motionInput]{wording}, movers, votingRuleQuestions(c, x, 1+len(movers)),
		[]ui.Question[motionInput]{matterQuestion(c, x)})
}

// matterQuestion returns the question about the type of a motion. It is asked
// only if the motion's text, which must be the form's first field, looks
// procedural.
func matterQuestion(c *ui.Context, x motionInput) ui.Question[motionInput] {
	label := ui.LabelFunc(c, text.Matters)
	q := ui.ChoiceQuestion(text.MatterLabel, c.T(text.MatterHint), meeting.Matters(),
		cmp.Or(x.About, meeting.MatterOf(x.Question)), label,
		func(x *motionInput, m meeting.Matter) { x.About = m })
	q.DeriveValue = func(values []string) string { return label(meeting.MatterOf(values[0])) }
	q.ShowIf = func(values []string) bool { return meeting.MatterOf(values[0]) != meeting.Business }
	return q
}

// PutItemMotion returns a request that puts the motion proposed by an agenda
// item to the vote. In a write-up, it first asks how the motion was decided.
func PutItemMotion(c *ui.Context, item *meeting.Item) request.Request {
	x := defaultMotion(c)
	x.Question = ItemMotionText(c, item)
	if c.Meeting.IsWrittenUp() {
		return ui.OpenDialog{Dialog: newMotionForm(c, x.withLastMotionRule(c), "")}
	}
	return putMotionAskingMover(c, x)
}

// putMotionAskingMover returns a request that opens the vote on x, whose text
// is final. It first asks for the mover and seconder if this meeting records
// them and x has no mover.
func putMotionAskingMover(c *ui.Context, x motionInput) request.Request {
	if movers := moverQuestionsIfUsed(c, x.Motion); movers != nil && x.Mover == "" {
		return ui.OpenDialog{Dialog: putMotionForm(c, lang.Same(text.PlainTextOnOneLine(x.Question)), movers, x)}
	}
	return openMotionVote(x.openedEvent())
}

// DueMotionText returns the text of the motion that a suggested next step would
// put to the vote.
func DueMotionText(c *ui.Context, due meeting.Due) string {
	switch {
	case due.Round != nil:
		return due.Round.Subject
	case due.Motion != nil:
		return due.Motion.Question
	}
	return cmp.Or(ItemMotionText(c, due.Item), due.Item.Name)
}

// PutAgain returns a request that repeats the vote r, whose result was declared
// void, with the same motion and rule.
func PutAgain(c *ui.Context, r *meeting.Round) request.Request {
	x := defaultMotion(c)
	x.Question, x.Motion = r.Subject, meeting.Motion{Mover: r.Mover, Seconder: r.Seconder, About: r.About}
	if r.Stated != nil {
		return reopenUncountedResultForm(c, x)
	}
	x.rule.Method, x.rule.Rule, x.rule.Source = r.MethodForRepeatVote(), r.Rule, r.Source
	return openMotionVote(x.openedEvent())
}

// putMotionForm returns a form that asks the given questions about the motion x
// and then opens the vote on it, or records its result.
func putMotionForm(c *ui.Context, title lang.Text, questions []ui.Question[motionInput], x motionInput) *dialog.Form {
	show := ui.GoTo{Screen: ui.VoteScreen, Round: x.ID, EnterHands: true}
	return dialog.NewForm(c.T(title), ui.Fields(questions), c.Explain, func(v []string) (request.Request, error) {
		switch answered, err := ui.ParseAnswers(questions, v, x); {
		case err != nil:
			return nil, err
		case !answered.resultOnly:
			return c.CheckedRecord(answered.openedEvent(), show)
		case answered.setAside != "":
			return recordPostponedOrWithdrawnMotion(c, answered)
		default:
			return c.CheckedRecord(answered.uncountedResultPayload(), show)
		}
	})
}

// parseMotionText stores the typed motion s in x. s may have the form "text |
// mover | seconder", for meetings whose form does not ask for those names. If
// either name is unknown to the meeting, or s has several lines, all of s is
// taken as the text.
func parseMotionText(c *ui.Context, x *motionInput, s string) error {
	const maxParts = 3
	fields := append(ui.ColumnSeparator().Split(s, maxParts), "", "")
	// Match a full name or whole words of one, with or without a form of address.
	isUnknownName := func(part string) bool {
		words := func(s string) string { return " " + name.Search(s) + " " }
		return part != "" && !slices.ContainsFunc(people.KnownNames(c), func(known string) bool {
			return strings.Contains(words(known), words(part)) || strings.Contains(words(part), words(known))
		})
	}
	if strings.Contains(s, "\n") || slices.ContainsFunc(fields[1:], isUnknownName) {
		fields = []string{s, "", ""}
	}
	x.Question, x.Mover, x.Seconder = fields[0], fields[1], fields[2]
	return nil
}

// moverQuestionsIfUsed returns [moverQuestions] if the meeting is held in
// English or an earlier motion named a mover or seconder, and otherwise nil.
func moverQuestionsIfUsed(c *ui.Context, current meeting.Motion) []ui.Question[motionInput] {
	hasMovers := func(r *meeting.Round) bool { return r.Mover != "" || r.Seconder != "" }
	if c.Locale.Lang() != lang.English && !slices.ContainsFunc(c.Meeting.Rounds, hasMovers) {
		return nil
	}
	questions := moverQuestions(c, current)
	for i, question := range questions {
		questions[i].Parse = func(s string, into *motionInput) error {
			if s == "" { // keep a name that was typed after the motion's text
				return nil
			}
			return question.Parse(s, into)
		}
	}
	return questions
}

// moverQuestions returns the form questions for a motion's mover and seconder,
// filled in from the given motion.
func moverQuestions(c *ui.Context, current meeting.Motion) []ui.Question[motionInput] {
	questions := []ui.Question[motionInput]{
		ui.TextQuestion(text.MovedBy, current.Mover, "", func(x *motionInput) *string { return &x.Mover }),
		ui.TextQuestion(text.SecondedBy, current.Seconder, "", func(x *motionInput) *string { return &x.Seconder }),
	}
	for i := range questions {
		questions[i].Field = people.PresentMemberField(c, questions[i].Field)
		questions[i].SkipInitialFocus = true
	}
	return questions
}

// votingRuleQuestions returns the questions for a motion's voting method and
// rule. The rule is a predefined one, or a custom one that takes three more
// questions. offset is the number of questions before these in the form.
func votingRuleQuestions(c *ui.Context, x motionInput, offset int) []ui.Question[motionInput] {
	rules := append(motionRules(c), meeting.Profile{}) // the empty profile selects a custom rule
	indexes := make([]int, len(rules))
	selected := 0
	for i, p := range rules {
		indexes[i] = i
		if x.hasSameMajorityRule(p) {
			selected = i
		}
	}
	if x.customRule {
		selected = len(rules) - 1
	}
	methods := []meeting.Method{
		meeting.ShowOfHands, meeting.RollCallVote, meeting.Consensus, meeting.SecretPapers, meeting.SecretTotals,
	}
	hint := ""
	if own := c.Meeting.MotionRule; own != nil && own.Source != "" {
		hint = c.T(text.MotionRuleHint, own.Source)
	}
	rule := ui.ChoiceQuestion(text.MajorityLabel, hint, indexes, selected,
		func(i int) string { return votingRuleLabel(c, rules[i]) },
		func(x *motionInput, i int) {
			x.customRule = i == len(rules)-1
			if !x.customRule {
				method := x.rule.Method
				x.rule = rules[i].Rule
				x.rule.Method = method
			}
		})
	ifCustom := func(q ui.Question[motionInput]) ui.Question[motionInput] {
		parse := q.Parse
		q.Parse = func(s string, into *motionInput) error {
			if !into.customRule {
				return nil
			}
			return parse(s, into)
		}
		q.ShowIf = func(values []string) bool { return values[offset+1] == c.T(text.MajorityOther) }
		return q
	}
	bases := majorityBasesForMotion(c)
	return append([]ui.Question[motionInput]{
		ui.ChoiceQuestion(text.MethodLabel, "", methods, x.rule.Method, votingMethodLabelFunc(c),
			func(x *motionInput, m meeting.Method) { x.rule.Method = m }),
		rule,
		ifCustom(ui.ChoiceQuestion(text.BaseLabel, "", bases, x.rule.Base, majorityBaseLabelFunc(c),
			func(x *motionInput, b tally.Base) {
				x.rule.Base, x.rule.Ties, x.rule.Source = b, nil, ""
			})),
		ifCustom(ui.ChoiceQuestion(text.StrictLabel, "", ui.BoolChoices, !x.rule.Strict,
			ui.BoolLabelFunc(c, text.MoreThan, text.AtLeast),
			func(x *motionInput, least bool) { x.rule.Strict = !least })),
		ifCustom(ui.ParsedQuestion(text.ThresholdLabel, x.rule.Threshold.String(), c.T(text.ThresholdHint),
			func(x *motionInput, s string) error {
				return nominations.ParseFraction(s, &x.rule.Threshold)
			})),
	}, countMembersOrVotesQuestions(c, x)...)
}

// votingRuleLabel returns the label of a rule for motions: its name in English,
// and otherwise a short description. The empty profile is labelled as the
// custom rule.
func votingRuleLabel(c *ui.Context, p meeting.Profile) string {
	if p.Rule.Base == "" {
		return c.T(text.MajorityOther)
	}
	label := p.Name
	if label == "" || c.Lang != lang.English {
		p.Rule.Weighted = c.Meeting.IsWeighted()
		label = text.FormatRuleShort(c, p.Rule.Method, p.Rule.Rule)
	}
	if len(p.Rule.Ties) > 0 {
		return c.T(text.MajorityCasting, label)
	}
	return label
}

// amendAction returns the action that proposes an amendment to the motion r.
// The user edits the motion's text, and the change is put to the vote.
func amendAction(c *ui.Context, r *meeting.Round) ui.Action {
	x := defaultMotion(c)
	x.rule.Method, x.rule.Weighted, x.Amends, x.Reads = r.MethodForRepeatVote(), r.Rule.Weighted, r.ID, "?"
	action := ui.DialogAction([]string{"ctrl+e"}, text.AmendmentOpen, c.CheckFunc(x.openedEvent()),
		func() dialog.Dialog {
			parse := func(x *motionInput, s string) error {
				x.Reads, x.Question = s, paper.Difference(c.Locale.Lang(), r.Subject, s)
				if s != "" && x.Question == "" {
					return &meeting.Refusal{Why: meeting.ErrNoChange}
				}
				return nil
			}
			amendedText := ui.ParsedQuestion(text.AmendedText, r.Subject, c.T(text.AmendedHint), parse)
			amendedText.Markup = true
			questions := append([]ui.Question[motionInput]{amendedText}, moverQuestionsIfUsed(c, x.Motion)...)
			return putMotionForm(c, text.AmendmentOpen, questions, x)
		})
	action.TakesText = true
	return action
}

// editMotionActions returns the actions that change the motion r. Before the
// vote, they amend or divide it. Afterwards, they correct the mover and
// seconder for the minutes. It returns nil if r is nil or an election.
func editMotionActions(c *ui.Context, r *meeting.Round) []ui.Action {
	switch {
	case r == nil || r.Title != "" || len(r.Parts()) > 1:
		return nil
	case isAmendable(r) && len(r.Together) > 0: // a motion must leave a joint vote before it is amended
		return divideMotionActions(c, r)
	case isAmendable(r):
		return append(divideMotionActions(c, r), amendAction(c, r))
	}
	probe := meeting.MoversCorrected{Round: r.ID, Mover: r.Mover + "x", Seconder: r.Seconder}
	return []ui.Action{ui.DialogAction([]string{"ctrl+e"}, text.MoversEdit, c.CheckFunc(probe), func() dialog.Dialog {
		questions := moverQuestions(c, r.Motion)
		return c.NewForm(text.Capitalise(c.T(text.MoversEdit))+": "+text.PlainTextOnOneLine(r.Subject),
			ui.Fields(questions),
			func(v []string) (meeting.Body, error) {
				x, err := ui.ParseAnswers(questions, v, motionInput{})
				return meeting.MoversCorrected{Round: r.ID, Mover: x.Mover, Seconder: x.Seconder}, err
			})
	})}
}

// isAmendable reports whether r is an open main motion for which no votes have
// been entered and no poll has been demanded. r may be nil.
func isAmendable(r *meeting.Round) bool {
	isMainMotion := r != nil && r.Title == "" && r.Amends == "" && !r.IsMotionOnCombinedPaper()
	return isMainMotion && r.State == meeting.Open && !r.Counted() && r.Demand == nil
}

// abandonMotionForm returns a form that ends the motion r without a vote: it is
// withdrawn, postponed, or cancelled for a given reason.
func abandonMotionForm(c *ui.Context, r *meeting.Round) dialog.Dialog {
	states := []meeting.RoundState{meeting.Dropped, meeting.PutOff, meeting.Void}
	names := ui.Labels(states, func(s meeting.RoundState) string { return c.T(text.MotionEnds[s]) })
	ifChosen := func(s int) func([]string) bool { return func(v []string) bool { return v[0] == names[s] } }
	return c.NewForm(c.T(text.MotionEnd)+": "+text.PlainTextOnOneLine(r.Subject), []dialog.Field{
		{Label: text.MotionEnd, Choices: names, Value: names[0]},
		{Label: text.MotionUntil, Hint: c.T(text.MotionUntilHint), ShowIf: ifChosen(1)},
		{
			Label:   text.Reason,
			Private: true,
			Hint:    c.T(text.AdaptToVotingMethod(r.Method, text.VoidHint)),
			ShowIf:  ifChosen(2),
		},
	}, func(v []string) (meeting.Body, error) {
		switch state := states[ui.ChoiceIndex(names, v[0])]; state {
		case meeting.Dropped:
			return meeting.MotionLeft{Round: r.ID, State: state}, nil
		case meeting.PutOff:
			return meeting.MotionLeft{Round: r.ID, State: state, Until: v[1]}, nil
		}
		return meeting.RoundVoided{Round: r.ID, Reason: v[2]}, nil
	})
}

// castingVoteActions returns the actions that record the chair's casting vote
// on the tied motion r. It returns nil if the chair has no casting vote on r.
func castingVoteActions(c *ui.Context, r *meeting.Round) []ui.Action {
	if r.State != meeting.Open || !r.Casting() {
		return nil
	}
	return []ui.Action{
		c.RecordAction([]string{"+"}, text.CastingFor, meeting.CastingVoteGiven{Round: r.ID, Agreed: true}),
		c.RecordAction([]string{"-"}, text.CastingAgainst, meeting.CastingVoteGiven{Round: r.ID}),
	}
}

// ItemMotionText returns the motion that an agenda item proposes, including the
// names of any persons that it elects.
func ItemMotionText(c *ui.Context, item *meeting.Item) string {
	proposal := c.Meeting.Proposed(item)
	if words := name.Search(proposal) + " "; strings.HasPrefix(words, "bau ") { // "bầu" means "elect"
		proposal += officerNamesSuffix(c, words)
	}
	return text.Capitalise(proposal)
}

// officerKeywords maps the Vietnamese names of a meeting's officers, without
// diacritics, to their roles. Only these officers are known before the vote
// that elects them.
var officerKeywords = []struct {
	words string
	roles []meeting.Role
}{
	{" doan chu tich ", []meeting.Role{meeting.Chair}},
	{" chu tri ", []meeting.Role{meeting.Chair}},
	{" chu toa ", []meeting.Role{meeting.Chair}},
	{" thu ky ", []meeting.Role{meeting.Secretary}},
	{" ban tham tra ", []meeting.Role{meeting.Credentials}},
	{" ban bau cu ", []meeting.Role{meeting.HeadTeller, meeting.Teller}},
	{" kiem phieu ", []meeting.Role{meeting.HeadTeller, meeting.Teller}},
}

// officerNamesSuffix returns a Vietnamese phrase that lists the officers whom a
// motion elects, such as " gồm ông An; bà Bình" (comprising Mr An; Ms Bình). It
// returns "" if none are known. The motion's text must have been normalised by
// [name.Search].
func officerNamesSuffix(c *ui.Context, words string) string {
	var names []string
	for _, e := range officerKeywords {
		if !strings.Contains(words, e.words) {
			continue
		}
		for _, o := range c.Meeting.With(e.roles...) {
			officer := c.Meeting.PersonAsNamedInDocuments(c.Meeting.LookUpParticipant(o.Person)).String()
			if o.Role == meeting.HeadTeller {
				officer = c.InMeetingLanguage(text.AsHeadTeller, officer)
			}
			names = append(names, officer)
		}
	}
	if len(names) == 0 {
		return ""
	}
	return " gồm " + strings.Join(names, "; ")
}
