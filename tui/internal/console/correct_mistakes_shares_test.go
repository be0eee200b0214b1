package console_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// A shareVote is a motion among three shareholders. The first votes in favour, and the others against.
type shareVote struct {
	shares meeting.Votes // of the first; the others have 100 each
	method meeting.Method
	entry  meeting.Body // if set, it is entered after the cards
}

func (v shareVote) open(t *testing.T) *story.Story {
	t.Helper()
	weighted := meeting.VotesWeighted{Measure: meeting.Shares}
	count := []meeting.Body{storytest.RoofMotion(v.method, true)}
	if v.method == meeting.SecretPapers {
		count = append(count, meeting.PapersIssued{Round: "r1", Issued: 3, Votes: v.shares + 200})
	}
	for i, votes := range []meeting.Votes{v.shares, 100, 100} {
		card, side := meeting.CardNumber(i+1), []tally.Mark{tally.Agree, tally.Disagree, tally.Disagree}[i]
		weighted.Stakes = append(weighted.Stakes,
			meeting.MemberStake{Unit: story.MemberID(i + 1), Stake: meeting.Stake(votes) * meeting.WholeStake})
		var cast meeting.Body = meeting.CardVoted{
			Round: "r1", Candidate: "r1", Card: card, Split: meeting.Split{}.WithVotesAdded(side, votes),
		}
		if v.method == meeting.SecretPapers {
			cast = meeting.PaperSealed{
				Round: "r1", Marks: tally.Marks{side}, Card: card, Votes: votes,
			}
		}
		count = append(count, cast)
	}
	if v.entry != nil {
		count = append(count, v.entry)
	}
	absent := meeting.MemberStake{Unit: story.MemberID(5), Stake: 5 * meeting.WholeStake}
	weighted.Stakes = append(weighted.Stakes, absent)
	return openDeclared(t, append(slices.Insert(story.Committee(4), 1, meeting.Body(weighted)), count...))
}

// openDeclared starts the program after the events in bodies and the declaration of the vote r1.
func openDeclared(t *testing.T, bodies []meeting.Body) *story.Story {
	t.Helper()
	m := storytest.BuildMeeting(t, bodies)
	declared, err := m.Declare(m.Round("r1"), "")
	if err != nil {
		t.Fatal(err)
	}
	return story.OpenIn(t, lang.English, append(bodies, declared))
}

// correctShares previews the correction of the first member's shares.
func correctShares(s *story.Story, shares meeting.Votes) *story.Story {
	return s.Show(ui.AttendanceScreen).Press("home").Choose(text.CorrectThis).
		Press("shares", "enter", fmt.Sprint(shares), "enter")
}

func TestMistakes_WholeCardFollowsCorrectedShares(t *testing.T) {
	t.Parallel()
	for seed := range story.Repeats(8, 40) {
		random := rand.New(rand.NewPCG(seed, 0))
		amounts := []meeting.Votes{meeting.Votes(10 + random.IntN(150)), meeting.Votes(300 + random.IntN(600))}
		for i := range 4 {
			method := []meeting.Method{meeting.ShowOfHands, meeting.SecretPapers}[i/2]
			right, wrong := shareVote{amounts[i%2], method, nil}, shareVote{amounts[1-i%2], method, nil}
			s := correctShares(wrong.open(t), right.shares)
			s.Want("Was:", "Now:")
			s.WantNot("Check:")
			s.Press("enter", reasonGiven, "enter")
			wantSameDocuments(t, s.M(), right.open(t).M())
		}
	}
}

func TestMistakes_PreviewNamesVotesThatCannotFollowShares(t *testing.T) {
	t.Parallel()
	split := meeting.Split{For: 30, Against: 20}
	for warning, entry := range map[string]meeting.Body{
		"Card 1 (Ruth Pemberton) now has 500": meeting.CardVoted{Round: "r1", Candidate: "r1", Card: 1, Split: split},
		"The totals that you typed":           meeting.PollTotalled{Round: "r1", Candidate: "r1", Split: split},
	} {
		correctShares(shareVote{50, meeting.ShowOfHands, entry}.open(t), 500).Want(warning)
	}
}

func TestMistakes_WholeCardFollowsAddedOrStruckProxy(t *testing.T) {
	t.Parallel()
	cast := meeting.CardVoted{Round: "r1", Candidate: "r1", Card: 1, For: 2}
	bodies := append(story.Committee(4), storytest.Proxy(5, meeting.Party{Unit: story.MemberID(1)}))
	s := openDeclared(t, append(bodies, storytest.RoofMotion(meeting.ShowOfHands, true), cast))
	s.Show(ui.AttendanceScreen).Press("end").Choose(text.CorrectThis)
	s.Press("proxy", "enter", "strike", "enter", "enter", reasonGiven, "enter")
	s.Assert(s.M().Round("r1").Verdict.Names[0].Agree == 1, "the card still casts the proxy")

	s = shareVote{50, meeting.ShowOfHands, nil}.open(t).Show(ui.VoteScreen).Press("end").Choose(text.CorrectThis)
	s.Press("proxies", "enter", "joan", "tab", "ruth", "ctrl+s", "f4", "enter", reasonGiven, "enter")
	s.Assert(s.M().Round("r1").Verdict.Names[0].Agree == 55, "the card does not cast the proxy")
}
