package attendance

import (
	"errors"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// proxyOrPostalAnswers holds the answers of the form for a proxy or votes by post.
type proxyOrPostalAnswers struct {
	meeting.Holding
	others         []meeting.Party // further principals, who each get the same holding
	isInstructed   bool
	holderExpected bool // the holder is not a member, and has not arrived
}

type holdingQuestion = ui.Question[proxyOrPostalAnswers]

// proxyOrPostalVoteForm returns a form that adds proxies or postal votes.
// afterSave may be nil. Otherwise it receives the person who holds the proxy,
// and returns the request to handle after saving.
func proxyOrPostalVoteForm(
	c *ui.Context, initialAnswers proxyOrPostalAnswers, afterSave func(holder meeting.Party) request.Request,
) dialog.Dialog {
	part := limitProxyToSomeSharesQuestion(c)
	questions := proxyOrPostalVoteQuestions(c, initialAnswers, part)
	submit := func(entry proxyOrPostalAnswers) (request.Request, error) {
		var next request.Request
		if afterSave != nil {
			next = afterSave(entry.Holder)
		}
		record, err := requestToSaveEventsIfValid(c, entry.eventPayloads(c), next)
		if errors.Is(err, meeting.ErrMoreThanOwned) || errors.Is(err, meeting.ErrVoteFraction) {
			err = part.Refuse(err)
		}
		return record, err
	}
	onePerson := proxyOrPostalAnswers{People: 1}
	return ui.QuestionForm(c.Explain, c.T(text.HoldingAdd), questions, onePerson, submit)
}

// requestToSaveEventsIfValid returns a request that records the event payloads
// together and then handles next, which may be nil. It returns an error if the
// meeting rejects a payload.
func requestToSaveEventsIfValid(
	c *ui.Context, eventPayloads []meeting.Body, next request.Request,
) (request.Request, error) {
	if len(eventPayloads) == 1 {
		return c.CheckedRecord(eventPayloads[0], next)
	}
	if _, _, err := c.Meeting.ValidateAll(eventPayloads, c.Clock(), meeting.SecretarySeat); err != nil {
		return nil, err
	}
	return ui.Record{Bodies: eventPayloads, Then: next}, nil
}

// eventPayloads returns the event payloads that record the proxies or postal
// votes in e as one user action.
func (e proxyOrPostalAnswers) eventPayloads(c *ui.Context) (bodies []meeting.Body) {
	h := e.Holding
	h.Votes = meeting.Votes(h.People) // the meeting replaces this if votes are weighted
	for i, principal := range append([]meeting.Party{h.Principal}, e.others...) {
		h.ID, h.Principal = c.NewID(), principal
		bodies = append(bodies, meeting.HoldingGiven{Holding: h, With: i > 0})
	}
	if isNewOutsideProxyHolder(c.Meeting, h.Holder) &&
		c.Meeting.IsProxyHolderPresent(h.Holder.Name) == e.holderExpected {
		bodies = append(bodies,
			meeting.ProxyHolderPresenceMarked{Name: h.Holder.Name, Present: !e.holderExpected, With: true})
	}
	return bodies
}

// isNewOutsideProxyHolder reports whether p is a non-member whom nobody has
// appointed as their proxy yet.
func isNewOutsideProxyHolder(m *meeting.Meeting, p meeting.Party) bool {
	holds := func(h *meeting.TimedHolding) bool { return name.Equal(h.Holder.Name, p.Name) }
	return p.Name != "" && !slices.ContainsFunc(m.Holdings, holds)
}

// proxyOrPostalVoteQuestions returns the questions of the form that adds a
// proxy or postal vote. The form starts with initialAnswers filled in. part is
// the question that limits the votes.
func proxyOrPostalVoteQuestions(
	c *ui.Context, initialAnswers proxyOrPostalAnswers, part holdingQuestion,
) []holdingQuestion {
	route := ui.ChoiceQuestion(text.RouteLabel, "", []meeting.Route{meeting.ByProxy, meeting.ByPost}, meeting.ByProxy,
		ui.LabelFunc(c, text.Routes), func(h *proxyOrPostalAnswers, route meeting.Route) { h.Route = route })
	isProxy := ui.FromAnswers(func(h proxyOrPostalAnswers) bool { return h.Route == meeting.ByProxy }, route)
	ifProxy := func(q holdingQuestion) holdingQuestion {
		parse := q.Parse
		q.ShowIf = isProxy
		q.Parse = func(s string, h *proxyOrPostalAnswers) error {
			if h.Route != meeting.ByProxy {
				return nil
			}
			return parse(s, h)
		}
		return q
	}
	holder := proxyHolderQuestion(c, initialAnswers.Holder)
	instructions := ui.TextQuestion(text.InstructionsLabel, "", c.T(text.InstructionsHint),
		func(h *proxyOrPostalAnswers) *string { return &h.Instructions })
	instructions.Private = true
	principal := absentVoterNamesQuestion(c, initialAnswers.Principal)
	return append([]holdingQuestion{
		route, principal, absentVoterCountQuestion(c, principal), ifProxy(holder), part, proxyAgendaItemQuestion(c),
		ifProxy(instructions), proxyHolderArrivedQuestion(c, holder, isProxy, initialAnswers.holderExpected),
	}, votingInstructionQuestions(c)...)
}

// proxyHolderQuestion returns the question for the name of the person who votes
// on an absent member's behalf. The name is required if members have unequal
// votes, as with shares, because the votes are then cast with that person's
// voting card.
func proxyHolderQuestion(c *ui.Context, initialHolder meeting.Party) holdingQuestion {
	hint := text.HolderHint
	if c.Meeting.IsWeighted() {
		hint = text.CardHolderHint
	}
	q := ui.ParsedQuestion(text.HolderLabel, c.Meeting.ProxyGiverOrHolderName(initialHolder), c.T(hint),
		func(h *proxyOrPostalAnswers, s string) error {
			if s == "" && c.Meeting.IsWeighted() {
				return lang.Errorf(nil, text.HolderNeeded)
			}
			h.Holder = memberOrOutsiderNamed(c.Meeting, s)
			return nil
		})
	q.Field = people.NameField(c, q.Field)
	return q
}

// absentVoterNamesQuestion returns the question that asks who gave the proxy or
// voted by post. The answer is one name, or the names of several members.
func absentVoterNamesQuestion(c *ui.Context, initialAnswer meeting.Party) holdingQuestion {
	hint := c.T(text.PrincipalsHint)
	if !c.Meeting.IsWeighted() {
		hint = c.T(text.PrincipalHint) + " " + hint
	}
	q := ui.ParsedQuestion(text.PrincipalLabel, c.Meeting.ProxyGiverOrHolderName(initialAnswer), hint,
		func(h *proxyOrPostalAnswers, s string) error {
			h.Principal = memberOrOutsiderNamed(c.Meeting, s)
			if h.Principal.Unit != "" || c.Meeting.HasPartialMemberList() {
				return nil
			}
			var parties []meeting.Party
			for one := range strings.SplitSeq(s, ",") {
				if p := memberOrOutsiderNamed(c.Meeting, strings.TrimSpace(one)); p != (meeting.Party{}) {
					parties = append(parties, p)
				}
			}
			if len(parties) > 0 {
				h.Principal, h.others = parties[0], parties[1:]
			}
			return nil
		})
	q.Field = people.NameField(c, q.Field)
	q.Names.IsList = !c.Meeting.HasPartialMemberList()
	q.Names.OnlyKnown = q.Names.IsList && len(c.Meeting.Units) > 0
	return q
}

// absentVoterCountQuestion returns the question that asks how many people gave
// a proxy or voted by post. It is shown only if no name was entered. It is
// hidden if members have unequal votes, as with shares, because their names are
// then needed.
func absentVoterCountQuestion(c *ui.Context, principal holdingQuestion) holdingQuestion {
	q := ui.ParsedQuestion(text.PrincipalsLabel, "", "", func(h *proxyOrPostalAnswers, s string) error {
		if h.Principal != (meeting.Party{}) {
			return nil
		}
		n, err := ui.ParseInt(s)
		h.People = meeting.People(n)
		return err
	})
	q.Hidden = c.Meeting.IsWeighted()
	q.ShowIf = func(v []string) bool { return principal.Text(v) == "" && !q.Hidden }
	return q
}

// limitProxyToSomeSharesQuestion returns the question that limits a proxy or
// postal vote to some of the member's voting power, such as 100 of their 300
// shares. It is hidden if every member has one vote.
func limitProxyToSomeSharesQuestion(c *ui.Context) holdingQuestion {
	measure := c.Meeting.Weighting.Measure
	q := ui.ParsedQuestion(text.HoldingPartLabel, "", c.T(text.HoldingPartHint, text.Measures[measure]),
		func(h *proxyOrPostalAnswers, s string) (err error) {
			h.Part, err = parseStake(c.Frame, measure, s)
			if err == nil && s != "" && h.Part == 0 {
				return &meeting.Refusal{Why: meeting.ErrRange, Details: []any{s}}
			}
			return err
		})
	q.Hidden = !c.Meeting.IsWeighted()
	return q
}

// proxyAgendaItemQuestion returns the question that limits a proxy or postal vote
// to one agenda item that is still to be decided.
func proxyAgendaItemQuestion(c *ui.Context) holdingQuestion {
	items := []meeting.ID{""}
	for _, it := range c.Meeting.Items {
		if c.Meeting.Ahead(it) {
			items = append(items, it.ID)
		}
	}
	label := func(id meeting.ID) string {
		if id == "" {
			return c.T(text.EveryVote)
		}
		return text.ItemHeadingWithParents(c.Meeting, c.Meeting.Item(id))
	}
	return ui.ChoiceQuestion(text.HoldingScopeLabel, "", items, "", label,
		func(h *proxyOrPostalAnswers, id meeting.ID) { h.Item = id })
}

// proxyHolderArrivedQuestion returns the question that asks whether a new proxy
// holder, who is not a member, has arrived yet.
func proxyHolderArrivedQuestion(
	c *ui.Context, holder holdingQuestion, isProxy func(values []string) bool, defaultToNotArrived bool,
) holdingQuestion {
	q := ui.ChoiceQuestion(text.HolderHereLabel, c.T(text.HolderHereHint), ui.BoolChoices, defaultToNotArrived,
		ui.BoolLabelFunc(c, text.HolderHere, text.HolderExpected),
		func(h *proxyOrPostalAnswers, defaultToNotArrived bool) { h.holderExpected = defaultToNotArrived })
	asked, isNew := "", false // looking a name up among thousands is too slow for every key
	q.ShowIf = func(v []string) bool {
		if typed := holder.Text(v); typed != asked {
			asked, isNew = typed, isNewOutsideProxyHolder(c.Meeting, memberOrOutsiderNamed(c.Meeting, typed))
		}
		return isNew && isProxy(v)
	}
	return q
}

// votingInstructionQuestions returns a question that asks whether the absent
// voter said how to vote, followed by a question for their choice on each
// motion.
func votingInstructionQuestions(c *ui.Context) []holdingQuestion {
	const maxLabelWidth = 28
	subjects := c.Meeting.BusinessOpenToProxyInstructions()
	instructed := ui.ChoiceQuestion(text.InstructedLabel, c.T(text.InstructedHint), ui.BoolChoices, false,
		ui.BoolLabelFunc(c, text.HolderChooses, text.PrincipalChooses),
		func(h *proxyOrPostalAnswers, instructed bool) { h.isInstructed = instructed })
	instructed.Hidden = len(subjects) == 0
	isInstructed := ui.FromAnswers(func(h proxyOrPostalAnswers) bool { return h.isInstructed }, instructed)
	questions := []holdingQuestion{instructed}
	marks := map[lang.Text]tally.Mark{
		text.InstructedFor: tally.Agree, text.InstructedAgainst: tally.Disagree, text.InstructedNeither: tally.None,
	}
	choices := []lang.Text{text.HolderChooses, text.InstructedFor, text.InstructedAgainst, text.InstructedNeither}
	for _, subject := range subjects {
		label := lang.Same(widget.Truncate(text.PlainTextOnOneLine(subject.Text), maxLabelWidth))
		q := ui.ChoiceQuestion(label, text.PlainTextOnOneLine(subject.Text), choices, text.HolderChooses,
			func(choice lang.Text) string { return c.T(choice) },
			func(h *proxyOrPostalAnswers, choice lang.Text) {
				if mark, ok := marks[choice]; ok && h.isInstructed {
					h.Instructed = append(h.Instructed, meeting.Instruction{On: subject.ID, Mark: mark})
				}
			})
		q.Private, q.ShowIf = true, isInstructed
		questions = append(questions, q)
	}
	return questions
}

// memberOrOutsiderNamed returns a reference to the member with the typed name.
// If no member has that name, the result holds only the name, and stands for a
// non-member.
func memberOrOutsiderNamed(m *meeting.Meeting, typed string) meeting.Party {
	if typed == "" {
		return meeting.Party{}
	}
	if u := people.MemberByName(m, typed); u != nil {
		return meeting.Party{Unit: u.ID}
	}
	return meeting.Party{Name: typed}
}
