package typing_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/meeting/tally/graded"
	"thuky/meeting/tally/ranked"
	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// A votingMethod is one way of voting, with the keys of a whole vote. Keys are separated by spaces.
type votingMethod struct {
	name    string
	events  []meeting.Body
	opening string   // the keys that lead to the first answer
	answers []string // the keys of each answer, which one undo reverses
	// isCalm is true if a blank line between two answers must not stop them.
	isCalm bool
}

// fiveVoters returns an open meeting of five people. If isWeighted, they have unequal shares.
func fiveVoters(isWeighted bool) []meeting.Body {
	if !isWeighted {
		return story.Committee(5)
	}
	shares := meeting.VotesWeighted{Measure: meeting.Shares}
	for i, n := range []meeting.Stake{340, 270, 160, 130, 100} {
		stake := meeting.MemberStake{Unit: story.MemberID(i + 1), Stake: n * meeting.WholeStake}
		shares.Stakes = append(shares.Stakes, stake)
	}
	return slices.Insert(story.Committee(5), 1, meeting.Body(shares))
}

// motionOfFive returns the events of [fiveVoters] with the open vote "r1" on a motion.
func motionOfFive(method meeting.Method, isWeighted bool, more ...meeting.Body) []meeting.Body {
	rule := meeting.MotionRule()
	rule.Method, rule.Weighted = method, isWeighted
	opened := meeting.RoundOpened{ID: "r1", Question: "That we paint the shed", Rule: &rule}
	return append(append(fiveVoters(isWeighted), meeting.ItemBegun{Item: story.ItemID(4)}, opened), more...)
}

// postFor returns an election to the given number of seats. paper names its type of ballot paper, if any.
func postFor(
	id meeting.ID, method meeting.Method, isWeighted bool, seats int, paper tally.PaperType,
) meeting.NewElection {
	rule := meeting.ElectionRule(meeting.Britain).Rule
	rule.Method, rule.Weighted, rule.Quota, rule.Marks = method, isWeighted, seats, seats
	if paper != "" {
		rule.Rule = ballot.DefinitionNamed(paper).ConvertRuleToThisBallotType(lang.English, rule.Rule)
	}
	return meeting.NewElection{ID: id, Name: "Warden " + string(id), Office: meeting.DeputyOffice, Rule: rule}
}

// electionOfFive returns the events of [fiveVoters] with the open vote "r1", in which the first three stand.
func electionOfFive(method meeting.Method, isWeighted bool, seats int, paper tally.PaperType) []meeting.Body {
	post := postFor("t", method, isWeighted, seats, paper)
	if method == meeting.RollCallVote && seats > 1 {
		post.Rule.Source = "Rule 4" // so that a winner with as many votes against raises no question
	}

	events := append(storytest.WithCandidates(fiveVoters(isWeighted), []meeting.NewElection{post}, 3),
		meeting.RoundOpened{ID: "r1", Election: "t"})
	if method.Secret() {
		events = append(events, fivePapers(isWeighted))
	}
	return events
}

// fivePapers returns the event payload that gives a ballot paper to each of [fiveVoters].
func fivePapers(isWeighted bool) meeting.PapersIssued {
	issued := meeting.PapersIssued{Round: "r1", Issued: 5}
	if isWeighted {
		issued.Votes = 1000
	}
	return issued
}

// combinedPaper returns the events of a count of two elections that share a ballot paper.
func combinedPaper() []meeting.Body {
	posts := []meeting.NewElection{
		postFor("a", meeting.SecretPapers, false, 1, ""), postFor("b", meeting.SecretPapers, false, 1, ""),
	}
	posts[0].Shared, posts[1].Shared = true, true
	opened := meeting.RoundOpened{ID: "r1", Election: "a", With: []meeting.RoundOpened{{ID: "r2", Election: "b"}}}
	return append(storytest.WithCandidates(fiveVoters(false), posts, 2, 2), opened, fivePapers(false))
}

// votingMethods returns every way of entering a vote, and attendance.
func votingMethods() []votingMethod {
	const papers, hands, rollCall = meeting.SecretPapers, meeting.ShowOfHands, meeting.RollCallVote
	answers := func(keys string) []string { return strings.Split(keys, ", ") }
	count := func(name string, events []meeting.Body, keys string) votingMethod {
		return votingMethod{name: name, events: events, opening: "f4", answers: answers(keys), isCalm: true}
	}
	form := func(name string, events []meeting.Body, keys string) votingMethod {
		return votingMethod{name: name, events: events, opening: "f4 f4", answers: answers(keys), isCalm: true}
	}
	call := func(name string, events []meeting.Body, opening, keys string) votingMethod {
		return votingMethod{name: name, events: events, opening: opening, answers: answers(keys)}
	}

	const inTurn = "enter, - enter, space, + enter, enter"
	const twoNames = "enter, - enter, space, enter, - enter enter, space, enter, - enter"
	return []votingMethod{
		call("roll call", motionOfFive(rollCall, false), "f4 enter", inTurn),
		count("papers", electionOfFive(papers, false, 2, ""), "1 2 enter, 1 space 3 enter, down space enter, 2 enter"),
		count("papers on a motion", motionOfFive(papers, false, fivePapers(false)), "1 enter, - enter, + enter"),
		count("ranked papers", electionOfFive(papers, false, 1, ranked.Paper), "2 space 1 enter, 3 1 2 enter, 1 enter"),
		count("graded papers", electionOfFive(papers, false, 1, graded.Paper), "1 2 1 enter, 2 . 1 enter, 2 2 1 enter"),
		count("combined papers", combinedPaper(), "1 3 enter, 2 4 enter, 1 4 enter"),
		count("weighted papers", motionOfFive(papers, true, fivePapers(true)), "2 enter - enter, 1 enter 1 enter"),
		count("cumulative papers", electionOfFive(papers, true, 2, tally.Cumulative),
			"2 enter 5 tab 7 f4 enter, 1 enter tab 9 f4 enter"),
		form("totals", electionOfFive(meeting.SecretTotals, false, 1, ""), "3 tab 1 tab 1 f4"),
		count("hands on a motion", motionOfFive(hands, false), "3 space 1 f4"),
		form("hands on rivals", electionOfFive(hands, false, 1, ""), "3 enter 1 tab 1 f4"),
		call("consent", motionOfFive(meeting.Consensus, false), "f4 enter", "- enter, + enter"),
		call("consent by Enter", motionOfFive(meeting.Consensus, false), "f4", "enter enter"),
		call("roll call by number", motionOfFive(rollCall, false), "f4", "4 - enter, 2 space enter, * enter"),
		call("roll call on rivals", electionOfFive(rollCall, false, 1, ""), "f4", "2 enter, space, 1 enter, 3 enter"),
		call("roll call for two seats", electionOfFive(rollCall, false, 2, ""), "f4 enter", twoNames),
		call("weighted roll call", motionOfFive(rollCall, true), "f4 enter", inTurn),
		call("weighted roll call by number", motionOfFive(rollCall, true), "f4", "4 - enter, * enter"),
		call("weighted roll call on rivals", electionOfFive(rollCall, true, 1, ""), "f4 enter",
			"2 enter, 1 enter, space, 1 enter"),
		call("weighted roll call for two seats", electionOfFive(rollCall, true, 2, ""), "f4 enter", twoNames),
		call("poll", motionOfFive(hands, false, meeting.PollDemanded{Round: "r1"}), "f4 enter",
			"enter, space, 4 - enter, enter, * enter"),
		call("poll on rivals", electionOfFive(hands, true, 1, ""), "f4", "1 enter, 3 enter right, 2 enter"),
		{
			name: "attendance", events: story.Committee(1), opening: story.Show(ui.AttendanceScreen) + " home",
			answers: answers("down space, down space"), isCalm: true,
		},
	}
}

// remainingAnswers has, by the name of a method, the keys for those who have yet to vote after its answers.
var remainingAnswers = map[string]string{
	"papers":                           "1 enter",
	"papers on a motion":               "1 enter, - enter",
	"ranked papers":                    "1 enter, 1 2 enter",
	"graded papers":                    "1 2 2 enter, 1 2 2 enter",
	"combined papers":                  "1 3 enter, 2 3 enter",
	"weighted papers":                  "3 enter 1 enter, 4 enter - enter, 5 enter 1 enter",
	"cumulative papers":                "3 enter 4 f4 enter, 4 enter 3 f4 enter, 5 enter 2 f4 enter",
	"roll call on rivals":              "1 enter",
	"roll call for two seats":          "enter, enter enter, - enter, - enter, space, - enter, - enter",
	"weighted roll call on rivals":     "1 enter",
	"weighted roll call for two seats": "enter, enter enter, - enter, - enter, space, - enter, - enter",
	"poll on rivals":                   "4 enter, 5 enter",
}

// completeVotes returns the [votingMethods] other than attendance, with an answer for every voter.
func completeVotes() (methods []votingMethod) {
	for _, m := range votingMethods() {
		if rest, found := remainingAnswers[m.name]; found {
			m.answers = append(m.answers, strings.Split(rest, ", ")...)
		}
		if m.name != "attendance" {
			methods = append(methods, m)
		}
	}
	return methods
}

// open starts the program at the first answer of m.
func (m votingMethod) open(t *testing.T) *story.Story {
	t.Helper()
	return story.OpenIn(t, lang.English, m.events).Press(strings.Fields(m.opening)...)
}

// answersSince returns the payloads of the events after the first n, except the secretary's text.
func answersSince(s *story.Story, n int) (bodies []meeting.Body) {
	for _, step := range s.M().Trail()[n:] {
		if _, isText := step.Body.(meeting.MinutesEdited); !isText {
			bodies = append(bodies, step.Body)
		}
	}
	return bodies
}

// isStopped reports whether the message that stops the answers is open.
func isStopped(s *story.Story) bool { return typing.IsStop(s.App.Controls().Dialog()) }
