package electiontest

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// A contest is an election with each voter's choices, which are the same by every method.
type contest struct {
	rule    meeting.Rule
	rivals  []string   // as nominated
	weights []int      // of the members; the last is absent
	choices [][]string // of those present; empty for an abstainer
	moves   int        // how far the secretary moves the first rival down the ballot paper

	language meeting.Language // British English by default
}

// drawContest returns a contest of three or four rivals for one or two seats.
func drawContest(seed uint64) (c contest) {
	random := rand.New(rand.NewPCG(seed, 1))
	bases := []tally.Base{tally.Cast, tally.Cast, tally.Marked, tally.Valid, tally.Present, tally.Members}
	c.rule = meeting.Rule{Method: meeting.SecretPapers, Rule: tally.Default(bases[random.IntN(len(bases))])}
	c.rule.Threshold = []tally.Fraction{{Num: 1, Den: 2}, {Num: 1, Den: 2}, {Num: 2, Den: 3}, {Den: 1}}[random.IntN(4)]
	c.rule.Strict, c.rule.Weighted = c.rule.Threshold.Num == 1, random.IntN(2) == 0
	c.rule = c.rule.WithSeats(1 + random.IntN(2)).Contested()
	c.rivals, c.moves = members[:3+random.IntN(2)], random.IntN(3)

	c.weights = slices.Repeat([]int{1}, voters)
	for voter := range voters - 1 {
		if c.rule.Weighted {
			c.weights[voter] += random.IntN(40)
		}

		var chosen []string
		for range c.rule.Quota {
			chosen = append(chosen, c.rivals[max(random.IntN(len(c.rivals)), random.IntN(len(c.rivals)))])
		}
		if voter > 0 && random.IntN(5) == 0 {
			chosen = nil
		}
		c.choices = append(c.choices, slices.Compact(chosen))
	}
	return c
}

// votes returns the votes of those present whose choices match.
func (c contest) votes(match func(chosen []string) bool) (sum int) {
	for voter, chosen := range c.choices {
		if match(chosen) {
			sum += c.weights[voter]
		}
	}
	return sum
}

func (c contest) votesFor(rival string) int {
	return c.votes(func(chosen []string) bool { return slices.Contains(chosen, rival) })
}

func (c contest) cast() int { return c.votes(func(chosen []string) bool { return len(chosen) > 0 }) }

func (c contest) present() int { return c.votes(func([]string) bool { return true }) }

// winners counts c without the program's calculator. A show of hands has no blank ballot papers.
func (c contest) winners(byHands bool) []string {
	base := c.present()
	switch {
	case c.rule.Base == tally.Members:
		base += c.weights[voters-1]
	case c.rule.Base == tally.Marked, c.rule.Blank == tally.BlankInvalid, byHands && c.rule.Base == tally.Valid:
		base = c.cast()
	}

	v := vote{}
	for _, rival := range c.rivals {
		v[rival] = c.votesFor(rival)
	}
	return v.winnersOutOf(base, c.rule.Quota, c.rule.Rule)
}

// open returns a secretary who has closed the nominations for c, and put them in her own order.
func (c contest) open(t *testing.T) secretary {
	language := cmp.Or(c.language, meeting.Britain)
	created := storytest.NumberedPeople(voters, "%d", language, tally.Fraction{Num: 1, Den: 2})
	stakes := meeting.VotesWeighted{Measure: meeting.Shares}
	for i, name := range members {
		created.Units[i].Name = name
		stake := meeting.Stake(c.weights[i]) * meeting.WholeStake
		stakes.Stakes = append(stakes.Stakes, meeting.MemberStake{Unit: story.MemberID(i + 1), Stake: stake})
	}
	bodies := []meeting.Body{created}
	if c.rule.Weighted {
		bodies = append(bodies, stakes)
	}
	absent := meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(voters)}, Status: meeting.Absent}
	bodies = append(bodies, storytest.Present(1, voters-1), absent)
	elections := []meeting.NewElection{{ID: electionID, Name: "Committee", Office: meeting.DeputyOffice, Rule: c.rule}}

	s := secretary{
		story.OpenIn(t, lang.English, storytest.WithCandidates(bodies, elections, len(c.rivals))), lang.English,
	}
	s.Show(ui.NominationsScreen).Press("home")
	s.press(slices.Repeat([]string{"ctrl+down"}, c.moves)...)
	return s
}

// ballotPaper returns the rivals in the secretary's order.
func (c contest) ballotPaper() []string {
	return slices.Insert(slices.Clone(c.rivals[1:]), c.moves, c.rivals[0])
}

// numbers returns the numbers that the chosen rivals have on the ballot paper, as they are typed.
func (c contest) numbers(chosen []string) (typed string) {
	for _, rival := range chosen {
		typed += strconv.Itoa(1 + slices.Index(c.ballotPaper(), rival))
	}
	return typed
}

// A way is one way to enter a contest.
type way struct {
	name   string
	method meeting.Method
	enter  func(contest, secretary)
}

func (c contest) ways() []way {
	ways := []way{
		{"papers", meeting.SecretPapers, contest.enterPapers},
		{"totals", meeting.SecretTotals, contest.enterTotals},
		{"roll call", meeting.RollCallVote, contest.enterRollCall},
	}
	if !c.rule.Weighted {
		return append(ways, way{"hands", meeting.ShowOfHands, contest.enterHands})
	}
	return append(ways, way{"cards", meeting.ShowOfHands, contest.enterCards},
		way{"poll totals", meeting.ShowOfHands, contest.enterPollTotals})
}

func TestElection_SameChoicesGiveSameWinnersByEveryMethod(t *testing.T) {
	for seed := range story.Repeats(22, 300) {
		c := drawContest(seed)
		for _, w := range c.ways() {
			t.Run(fmt.Sprint(seed, " ", w.name), func(t *testing.T) {
				t.Parallel()
				s := c.open(t)
				c.start(s, w.method)
				w.enter(c, s)
				s.declare(0)

				got := slices.Sorted(slices.Values(s.lastRound().Winners()))
				want := c.winners(w.name == "hands")
				s.Assert(slices.Equal(got, want), "%+v elects %q, want %q", c, got, want)
			})
		}
	}
}

func (c contest) start(s secretary, method meeting.Method) {
	s.openStartForm()
	s.Answer(text.MethodLabel, s.methodLabel(method))
	if method.Secret() {
		s.Answer(text.IssuedLabel, strconv.Itoa(len(c.choices)))
	}
	if method.Secret() && c.rule.Weighted {
		s.Answer(text.IssuedVotesLabel, strconv.Itoa(c.present()))
	}
	s.press("f4")
}

// line types a line and ends it.
func (s secretary) line(typed string) {
	s.T.Helper()
	s.Type(typed)
	s.press("enter")
}

func (c contest) enterPapers(s secretary) {
	for voter, chosen := range c.choices {
		if c.rule.Weighted {
			s.line(strconv.Itoa(voter + 1))
		}
		s.line(c.numbers(chosen))
		if len(s.lastRound().Papers) == voter { // a blank paper is queried
			s.press("enter")
		}
	}
}

func (c contest) enterTotals(s secretary) {
	papers, votes := text.BlankPapers, text.BlankVotesLabel
	if c.rule.Blank == tally.BlankInvalid {
		papers, votes = text.InvalidLabel, text.InvalidVotesLabel
	}
	blank := slices.DeleteFunc(slices.Clone(c.choices), func(chosen []string) bool { return len(chosen) > 0 })
	s.Answer(papers, strconv.Itoa(len(blank)))
	if c.rule.Weighted && len(blank) > 0 {
		s.Answer(votes, strconv.Itoa(c.present()-c.cast()))
	}
	c.enterHands(s)
}

func (c contest) enterHands(s secretary) {
	for _, rival := range c.ballotPaper() {
		s.Answer(lang.Same(rival), strconv.Itoa(c.votesFor(rival)))
	}
	s.press("f4")
	if field := s.focusedField(); field.Label == text.VotedCount {
		s.Assert(field.Value == "", "%q voters are proposed", field.Value)
		s.line(strconv.Itoa(c.cast()))
	}
}

func (c contest) enterRollCall(s secretary) {
	answer := func(typed string, isGiven bool) {
		if isGiven {
			s.line(typed)
		} else {
			s.press("space")
		}
	}
	if c.rule.Quota == 1 {
		for _, chosen := range c.choices {
			answer(c.numbers(chosen), len(chosen) > 0)
		}
		return
	}

	for _, rival := range c.ballotPaper() {
		s.press("enter") // starts the call, or goes to the next name
		for _, chosen := range c.choices {
			answer("", slices.Contains(chosen, rival))
		}
	}
}

// enterCards types the cards that abstain and those for each rival. For one seat, the last rival gets the rest.
func (c contest) enterCards(s secretary) {
	for at, rival := range c.ballotPaper() {
		if c.rule.Quota == 1 && at == len(c.rivals)-1 {
			s.line("*")
			return
		}

		for voter, chosen := range c.choices {
			card := strconv.Itoa(voter + 1)
			switch {
			case slices.Contains(chosen, rival):
				s.line(card)
			case len(chosen) == 0 && at == 0:
				s.line(card + " ")
			}
		}
		s.press("right")
	}
}

func (c contest) enterPollTotals(s secretary) {
	for at, rival := range c.ballotPaper() {
		votes, abstaining := c.votesFor(rival), c.present()-c.cast()
		s.press("ctrl+k")
		switch {
		case c.rule.Quota > 1:
			s.Type(fmt.Sprint(votes, c.cast()-votes, abstaining))
		case at == 0:
			s.Type(fmt.Sprint(votes, 0, abstaining))
		case at == len(c.rivals)-1:
			s.Type("*")
		default:
			s.Type(fmt.Sprint(votes))
		}
		s.press("f4")
		if s.App.Controls().Dialog() != nil { // every vote is accounted for
			return
		}
		s.press("right")
	}
}
