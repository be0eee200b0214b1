package typing_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

const lostAnswerWarning = "Check who voted how"

// stopAnswers types a sentence and a blank line, which stop a roll call or a poll.
func stopAnswers(s *story.Story) *story.Story {
	s.T.Helper()
	s.Press("Peter gave his reasons.", "enter", "enter")
	s.Assert(isStopped(s), "the answers go on")
	return s
}

// wantGuardedDeclaration fails the test unless the open question warns, and declares by Ctrl+Y alone.
func wantGuardedDeclaration(s *story.Story) {
	s.T.Helper()
	s.Want(lostAnswerWarning)
	s.WantNoEvents(func() { s.Press("enter", "f4") })
	s.Press("ctrl+y")
	s.Assert(s.M().Round("r1").State == meeting.Declared, "Ctrl+Y has not declared the result")
}

func TestLostAnswer_StopNamesLastVoterAndGuardsDeclaration(t *testing.T) {
	t.Parallel()
	for _, isWeighted := range []bool{false, true} {
		s := atVote(t, motionOfFive(meeting.RollCallVote, isWeighted)).Press("2 ", "enter", "3-", "enter")
		stopAnswers(s).Want("Answers are stopped after number 3, Peter Ashdown")

		s.Press("4-", "enter", "esc", "5-", "enter", "*", "enter")
		s.Want("Against: Peter Ashdown, Joan Whitby.", ": Priya Nair.")
		wantGuardedDeclaration(s)
	}
}

func TestLostAnswer_GuardsDeclarationFromAnotherScreen(t *testing.T) {
	t.Parallel()
	s := stopAnswers(atVote(t, electionOfFive(meeting.RollCallVote, false, 1, "")).Press("1", "enter")).Press("esc")
	s.EnterPapers("2", "1", "1", "2")

	closeAnyDialog(s).Press("tab").Show(ui.AgendaScreen).Press("f4")
	s.Want("Ruth Pemberton: 3 · Priya Nair: 2", "Priya Nair, Joan Whitby.")
	wantGuardedDeclaration(s)
}

func TestLostAnswer_RestartGuardsOnlyVoteWithAnswers(t *testing.T) {
	t.Parallel()
	inEnglish := func(o *tui.Options) { o.Lang = lang.English }
	poll := motionOfFive(meeting.ShowOfHands, false, meeting.PollDemanded{Round: "r1"})
	for _, events := range [][]meeting.Body{motionOfFive(meeting.RollCallVote, false), poll} {
		s := atVote(t, events).Press("2-", "enter")
		s.WantNoEvents(func() { s.Restart(inEnglish) })
		openDeclaration(s.Press("*", "enter")).Want("Against: Priya Nair.")
		wantGuardedDeclaration(s)

		s = atVote(t, events)
		s.Restart(inEnglish)
		openDeclaration(s.Press("2-", "enter", "*", "enter")).Press("enter")
		s.Assert(s.M().Round("r1").State == meeting.Declared, "Enter has not declared an undisturbed vote")
	}
}

func TestLostAnswer_FailedSaveGuardsDeclaration(t *testing.T) {
	t.Parallel()
	s := atVote(t, motionOfFive(meeting.RollCallVote, false))
	s.Backend.Fail(story.Failure{Err: story.ErrDisk})
	s.Press("2-", "enter")
	s.Backend.Fail()
	wantGuardedDeclaration(s.Press("esc", "*", "enter"))
}

// largeRollCall returns a roll call of n members on a long motion. The last member has yet to answer, and
// the others are in turn in favour, against and abstaining.
func largeRollCall(t *testing.T, n int) []meeting.Body {
	t.Helper()
	rule := meeting.MotionRule()
	rule.Method = meeting.RollCallVote
	events := []meeting.Body{
		storytest.NumberedPeople(n, "Wilhelmina Quillfeather %d", meeting.Britain, tally.Fraction{Num: 1, Den: 2}),
		meeting.ItemBegun{Item: story.ItemID(4)},
		storytest.MarkPresent(n),
		meeting.RoundOpened{ID: "r1", Question: "That we paint" + strings.Repeat(" the shed", 40), Rule: &rule},
	}

	sides := []tally.Mark{tally.Agree, tally.Disagree, tally.None}
	for i := range n - 1 {
		events = append(events, meeting.VoteCast{Round: "r1", Unit: story.MemberID(i + 1), Marks: sides[i%3:][:1]})
	}
	return events
}

func TestLostAnswer_TotalsStayInSmallWindow(t *testing.T) {
	t.Parallel()
	for _, n := range []int{13, 301} {
		s := atVote(t, largeRollCall(t, n)).Press("*", "enter")
		s.Want(lostAnswerWarning, "Against: Wilhelmina Quillfeather 2,")
		s.Want(fmt.Sprint(n/3, " against"))
	}
}

func TestLostAnswer_MirroredDeclarationNamesNoVoter(t *testing.T) {
	t.Parallel()
	inEnglish := func(o *tui.Options) { o.Lang = lang.English }
	s := story.OpenMirrored(t, electionOfFive(meeting.RollCallVote, false, 1, ""), inEnglish).Press("f4", "1", "enter")
	stopAnswers(s).Press("esc").EnterPapers("2", "1", "1", "2")

	openDeclaration(s)
	for range 2 { // the slide, and then the console
		s.Want(lostAnswerWarning)
		s.WantNot("Priya Nair, Joan Whitby", "lected")
		s.Press("f9")
	}
}

func TestLostAnswer_MirroredDeclarationHidesConfidentialVote(t *testing.T) {
	t.Parallel()
	hidden := meeting.ConfidentialitySet{Item: story.ItemID(4), Confidential: true}
	var screens []string
	for _, dissent := range [][]string{{"2-", "enter"}, {"3-", "enter", "4-", "enter", "5-", "enter"}} {
		s := story.OpenMirrored(t, motionOfFive(meeting.RollCallVote, false, hidden)).Press("f4").Press(dissent...)
		stopAnswers(s).WantNot("Priya", "Joan")
		screens = append(screens, s.Press("esc", "*", "enter").Screen())

		s.Press("ctrl+y")
		s.Assert(s.M().Round("r1").State == meeting.Declared, "the question was not open")
	}
	if screens[0] != screens[1] {
		t.Errorf("the screen depends on the votes:\n%s\n%s", screens[0], screens[1])
	}
}

func TestSentence_EndingInNoteLeavesNextAnswerAlone(t *testing.T) {
	t.Parallel()
	s := atVote(t, electionOfFive(meeting.RollCallVote, false, 1, ""))
	s.Press("1", "enter", "The chair read the rule. // check its number", "enter", "2", "enter")

	s.WantRow("Priya Nair  ", "✓ 2.")
	storytest.WantPassagesInOrder(s, "The chair read the rule.")
}

func TestSentence_StopsAnswersIfItEndsLikeOne(t *testing.T) {
	t.Parallel()
	for typed, stops := range map[string]bool{
		"Peter spoke.5-":                   true,
		"Peter spoke // again\n5-":         true,
		"Peter spoke. // again\n":          true,
		"Peter spoke. // again\nSo did I.": false,
		"Peter cited rule no. 2":           false,
		"Peter asked about para.4":         false,
		"Peter cited rule no.12":           false,
		"Mr Holt against":                  false,
		"question from Ben":                false,
	} {
		s := atVote(t, motionOfFive(meeting.RollCallVote, false)).Press("+", "enter")
		for line := range strings.SplitSeq(typed, "\n") {
			s.Type(line)
			s.Press("enter")
		}

		s.Assert(isStopped(s) == stops, "after %q, the stop is %t", typed, !stops)
		s.Assert(len(s.M().Round("r1").Votes) == 1 && s.ItemText(3) != "", "%q is not text", typed)
	}
}

func TestRivals_NameWithHonorificAnswersOrIsRefused(t *testing.T) {
	t.Parallel()
	const refused = -1
	events := story.WithSetup(electionOfFive(meeting.RollCallVote, false, 1, ""), func(s *meeting.Setup) {
		s.Units[0].Name, s.Units[1].Name, s.Units[2].Name = "Đỗ Anh Dũng", "Mai Văn Dũng", "Hà Thị Cúc"
	})
	for typed, want := range map[string]int{
		"đồng chí Cúc": 2, "Mrs Cúc": 2, "Anh Dũng": 0,
		"ông Dũng": refused, "đồng chí Mít": refused, "for Cúc": refused,
	} {
		s := atVote(t, events).Press(typed, "enter")
		got, r := refused, s.M().Round("r1")
		if r.Counted() {
			chosen := r.Candidates[slices.Index(r.Vote(story.MemberID(1)).Marks, tally.Agree)]
			got = slices.IndexFunc(s.M().Units, func(u *meeting.Unit) bool { return u.Name == chosen.Name })
		}
		s.Assert(got == want && s.ItemText(3) == "", "%q chose %d, and wrote %q", typed, got, s.ItemText(3))
	}
}

func TestEnter_AfterCommandRecordsOnlyFullBallotPaper(t *testing.T) {
	t.Parallel()
	twoSeats := electionOfFive(meeting.SecretPapers, false, 2, "")
	strikeOut := postFor("t", meeting.SecretPapers, false, 1, "")
	strikeOut.Rule.Strike = true
	struck := append(storytest.WithCandidates(fiveVoters(false), []meeting.NewElection{strikeOut}, 2),
		meeting.RoundOpened{ID: "r1", Election: "t"}, fivePapers(false))

	for _, c := range []struct {
		events []meeting.Body
		marks  string
		papers int
	}{
		{twoSeats, "12", 1},
		{twoSeats, "1", 0},
		{motionOfFive(meeting.SecretPapers, false, fivePapers(false)), "-", 1},
		{story.Counting(5, 5, 4), "1", 0}, // the first key puts the other names against
		{combinedPaper(), "13", 0},
		{struck, "1", 0},
	} {
		s := atVote(t, c.events).Press(c.marks).Choose(text.GuestAdd).Press("Kim Ash", "f4", "enter")
		wantPapers(s, c.papers)
		s.Assert(isStopped(s) == (c.papers == 0), "after the marks %s, the stop is %t", c.marks, isStopped(s))
	}
}
