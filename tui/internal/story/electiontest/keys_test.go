package electiontest

import (
	"slices"
	"strconv"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// This file holds an election by keys.

const electionID meeting.ID = "election"

// mostCandidates is the number of members, counting from the first, who may stand.
const mostCandidates = 4

// members has the names of the voters.
var members = [voters]string{
	"Ann Alder", "Ben Birch", "Cy Cedar", "Di Damson", "Ed Elm", "Flo Fir", "Gus Gorse", "Hal Hazel",
}

// A secretary runs one election.
type secretary struct {
	*story.Story
	lang lang.Lang
}

// openElection opens a meeting of the given type, at an election that has the given nominees.
func openElection(t *testing.T, meetingType meeting.Template, seats int, nominees []string) secretary {
	t.Helper()
	ids := 0
	setup := meetingType.For("Example").Setup(2020, story.StartTime, func() meeting.ID {
		ids++
		return meeting.ID("title" + strconv.Itoa(ids))
	})
	setup.Items = []meeting.NewItem{{ID: story.ItemID(1), Name: "Election", Type: meeting.Balloting}}
	setup.Officers = []meeting.Officer{
		{ID: "chair", Role: meeting.Chair, Person: meeting.Person{Name: "Ivy Ash"}},
		{ID: "teller", Role: meeting.HeadTeller, Person: meeting.Person{Name: "Jo Juniper"}},
	}
	present := meeting.UnitsMarked{Status: meeting.Present}
	stakes := meeting.VotesWeighted{Weighting: meetingType.Weighting}
	for i, name := range members {
		id := story.MemberID(i + 1)
		setup.Units = append(setup.Units, meeting.NewUnit{ID: id, Name: name})
		present.Units = append(present.Units, id)
		stakes.Stakes = append(stakes.Stakes, meeting.MemberStake{Unit: id, Stake: meeting.WholeStake})
	}
	ownElections := setup.Elections
	setup.Elections = nil
	bodies := append([]meeting.Body{meeting.Created{Setup: setup}}, meetingType.InitialEvents()...)
	if meetingType.Weighting.Measure != meeting.OneVoteEach {
		bodies = append(bodies, stakes)
	}
	s := secretary{lang: meetingType.Language.Lang()}
	s.Story = story.OpenIn(t, s.lang, append(bodies, meeting.ItemBegun{Item: story.ItemID(1)}, present))
	bodies = []meeting.Body{meeting.ElectionAdded{NewElection: electionOfType(s.M(), ownElections, seats)}}
	for i, name := range nominees {
		nominee := meeting.NewNominee{ID: meeting.ID("n" + strconv.Itoa(i))}
		nominee.Unit = story.MemberID(slices.Index(members[:], name) + 1)
		bodies = append(bodies, meeting.Nominated{Election: electionID, NewNominee: nominee})
	}
	s.Backend.Record(t, story.MeetingID, s.Clock, bodies...)
	s.restart()
	return s
}

// electionOfType returns the first of a meeting type's own elections that fills seats, or else an
// election under the rule that m proposes.
func electionOfType(m *meeting.Meeting, own []meeting.NewElection, seats int) meeting.NewElection {
	n := meeting.NewElection{Office: meeting.DeputyOffice, Rule: m.ElectionRule().Rule}
	if len(own) > 0 && !(&meeting.Election{NewElection: own[0]}).GivesEveryCandidateAGrade() {
		n = own[0]
	}
	if n.Office == meeting.HeadOffice && seats > 1 {
		n.Office = meeting.DeputyOffice
	}
	n.ID, n.Name, n.Rule = electionID, "Committee", n.Rule.WithSeats(seats)
	return n
}

func (s secretary) restart() { s.Restart(func(o *tui.Options) { o.Lang = s.lang }) }

// fork returns a secretary who has a copy of the meeting, with no dialog open.
func (s secretary) fork(t *testing.T) secretary {
	s.Story = &story.Story{T: t, Backend: s.Backend.Clone(), Clock: &story.Clock{Elapsed: s.Elapsed}}
	storytest.ForgetDialogs(s.Story)
	s.restart()
	return s
}

func (s secretary) election() (*meeting.Meeting, *meeting.Election) {
	m := s.M()
	return m, m.Election(electionID)
}

func (s secretary) lastRound() *meeting.Round {
	m, e := s.election()
	return m.LastRound(e)
}

// label returns the text as a row or an option shows it.
func (s secretary) label(t lang.Text) string { return s.App.Controls().Frame().T(t) }

// press presses each key, and fails the test if one is refused.
func (s secretary) press(keys ...string) {
	s.T.Helper()
	for _, key := range keys {
		s.Press(key)
		s.Assert(s.App.Controls().Refusal() == "", "%s is refused: %s", key, s.App.Controls().Refusal())
	}
}

// pressF4Until follows F4 until done reports true.
func (s secretary) pressF4Until(goal string, done func() bool) {
	s.T.Helper()
	const mostSteps = 8
	for i := 0; !done(); i++ {
		s.Assert(i < mostSteps, "F4 does not lead to %s", goal)
		s.press("f4")
	}
}

// focusedField returns the field that has the cursor, or the zero value if no form is open.
func (s secretary) focusedField() (field dialog.Field) {
	if form := dialog.FormIn(s.App.Controls().Dialog()); form != nil {
		_, field = form.Focused()
	}
	return field
}

// openStartForm follows F4 to the form that starts a round, and returns the methods that it offers.
func (s secretary) openStartForm() []string {
	s.T.Helper()
	s.pressF4Until("the start of a round", func() bool {
		_, isList := s.App.Controls().Dialog().(*dialog.Pick)
		return s.App.Controls().Dialog() != nil && !isList
	})
	if _, asksIfUnopposed := s.App.Controls().Dialog().(*dialog.Confirm); asksIfUnopposed {
		s.press("f6")
	}
	s.FirstField()
	s.Assert(s.focusedField().Label == text.MethodLabel, "the form does not ask for the method")
	return s.focusedField().Choice.Options
}

// hold chooses a method in the start form, enters v and declares the result.
func (s secretary) hold(method string, v vote) {
	s.T.Helper()
	rounds := len(s.M().Rounds)
	s.Answer(text.MethodLabel, method)
	s.press("ctrl+s")
	if len(s.M().Rounds) == rounds {
		s.nameWinners(v)
		return
	}
	r := s.M().Rounds[rounds]
	if r.State == meeting.Open {
		s.enter(r, v)
	}
	s.declare(rounds)
}

// declare follows F4 until the round with the given index is declared. It gives the first answer
// to any question, except that votes against a name do not change the rule.
func (s secretary) declare(round int) {
	s.T.Helper()
	s.pressF4Until("the declaration", func() bool {
		switch s.App.Controls().Dialog().(type) {
		case *dialog.Confirm, *dialog.Pick:
			buttons := s.App.Controls().Buttons()
			if buttons[0].Description == text.ShareOfOpposed {
				buttons = buttons[1:]
			}
			s.press(buttons[0].Name)
		}
		rounds := s.M().Rounds
		return len(rounds) > round && rounds[round].State == meeting.Declared
	})
}

// enter enters v as the votes in the open round r.
func (s secretary) enter(r *meeting.Round, v vote) {
	s.T.Helper()
	candidates := meeting.Names(r.Candidates)
	s.Assert(!r.Method.Secret() || (r.Issued != nil && *r.Issued == voters), "not every voter has a ballot paper")
	switch r.Method {
	case meeting.SecretPapers:
		for voter, paper := range v.papers(candidates) {
			if r.Rule.Weighted {
				s.press(strconv.Itoa(voter+1), "enter") // the number of the voting card
			}
			s.enterPaper(r, paper)
		}
	case meeting.SecretTotals, meeting.ShowOfHands:
		s.pressF4Until("the figures", func() bool { return s.App.Controls().Dialog() != nil })
		for _, name := range candidates {
			s.Answer(lang.Same(name), strconv.Itoa(v[name]))
		}
		s.press("ctrl+s")
	case meeting.RollCallVote, meeting.Poll:
		if r.TakesOneAnswer() {
			s.enterOneAnswerEach(r, v.papers(candidates))
			return
		}
		for at := range candidates {
			for _, paper := range v.papers(candidates) {
				s.press(story.Sign(map[bool]string{true: "+", false: "-"}[paper[at]]))
			}
			s.press("enter")
		}
	case meeting.Consensus:
		s.press("enter")
	}
}

// enterOneAnswerEach enters the rival whom each voter names in r. The papers are in the order of the rivals.
func (s secretary) enterOneAnswerEach(r *meeting.Round, papers [][]bool) {
	s.T.Helper()
	shown := 0
	for voter, paper := range papers {
		chosen := slices.Index(paper, true)
		if r.MethodForRepeatVote() == meeting.RollCallVote {
			s.line(strconv.Itoa(chosen + 1))
			continue
		}

		for ; shown < chosen; shown++ {
			s.press("right")
		}
		s.line(strconv.Itoa(voter + 1))
	}
}

// enterPaper enters one ballot paper in r.
func (s secretary) enterPaper(r *meeting.Round, chosen []bool) {
	s.T.Helper()
	for at, isChosen := range chosen {
		switch {
		case r.Rule.Paper == tally.Cumulative:
			s.press(map[bool]string{true: "1", false: "0"}[isChosen], "enter")
		case isChosen != r.Rule.Strike:
			s.press(strconv.Itoa(at + 1))
		}
	}
	s.press("enter")
}

// nameWinners ticks those who have votes in v, in the list of winners without figures.
func (s secretary) nameWinners(v vote) {
	s.T.Helper()
	m, e := s.election()
	for _, candidate := range m.NextRoundCandidatesAndSeats(e).Candidates {
		if v[candidate.Name] > 0 {
			s.press("space")
		}
		s.press("down")
	}
	s.press("enter")
	s.declare(len(m.Rounds))
}

// methodLabel returns the name under which the election's start form offers method.
func (s secretary) methodLabel(method meeting.Method) string {
	return s.label(text.MethodName(method, s.M().IsWeighted()))
}
