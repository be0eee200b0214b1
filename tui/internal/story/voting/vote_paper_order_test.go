package voting_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// published returns everything that the JSON export and the documents say about the single
// ballot papers of a meeting's only vote. It omits the fingerprint of the record.
func published(s *story.Story) string {
	s.T.Helper()
	m := s.M()
	count := export.DataOf(m).Rounds[0].Count
	s.Assert(count != nil && count.Verdict.Returned > 0, "no ballot papers have been declared")
	all := fmt.Sprint(count.Papers, count.Recount) + export.Text(paper.KindNamed("log").Build(m)[0]) +
		export.Text(paper.Counts(m)[0])
	return strings.ReplaceAll(strings.Join(strings.Fields(all), " "), m.Head().Hash.Fingerprint(), "")
}

// wantSamePublished fails the test unless the exports of the stories cannot be told apart.
func wantSamePublished(t *testing.T, stories ...*story.Story) {
	t.Helper()
	for _, s := range stories[1:] {
		if got, want := published(s), published(stories[0]); got != want {
			t.Errorf("the ballot papers are published as\n%s\nand as\n%s", got, want)
		}
	}
}

// electionWithShares is like [weightedElection], but the five cards have the given shares.
func electionWithShares(change func(*meeting.Rule), shares ...meeting.Stake) []meeting.Body {
	issued := meeting.PapersIssued{Round: "r1", Issued: 5}
	for _, n := range shares {
		issued.Votes += meeting.Votes(n)
	}

	bodies := weightedElection(change)
	bodies[1], bodies[len(bodies)-1] = holdings(shares...), issued
	return bodies
}

// All cards have the same votes, so the papers are listed, and nothing may show which of them differs.
func TestPublishedPapers_HideWhichCardDiffers(t *testing.T) {
	t.Parallel()
	ways := map[string]func(s *story.Story, odd string){
		"pile": func(s *story.Story, odd string) {
			s.Press(odd, "enter", "2", "enter", "ctrl+a").Fill("", "1")
			s.Press("enter")
		},
		"card order": func(s *story.Story, odd string) {
			for card := 1; card <= 5; card++ {
				mark := "1"
				if strconv.Itoa(card) == odd {
					mark = "2"
				}
				s.Press(strconv.Itoa(card), "enter", mark, "enter")
			}
		},
		"correction and second count": func(s *story.Story, odd string) {
			s.Press("ctrl+a").Fill("", "1")
			s.Press("enter", odd, "enter", "enter", "12", "enter")
			s.Press("ctrl+k", "Tess", "ctrl+s", "ctrl+a").Fill("", "1")
			s.Press("enter", "enter", "enter", "down", "enter", "xem lại", "enter")
		},
	}
	for name, enter := range ways {
		t.Run(name, func(t *testing.T) {
			var stories []*story.Story
			for _, odd := range []string{"1", "3", "5"} {
				s := story.Open(t, electionWithShares(useBoxes, 50, 50, 50, 50, 50)).Show(ui.VoteScreen).Press("enter")
				enter(s, odd)
				s.Declare()
				s.Assert(len(export.DataOf(s.M()).Rounds[0].Count.Papers) == 5, "equal papers are not listed")
				stories = append(stories, s)
			}
			wantSamePublished(t, stories...)
		})
	}
}

// countUnequalPapers returns a story with a declared count in which card n has 10n votes. The given cards
// support the second candidate, and the others the first. The first given card was misread in both counts.
func countUnequalPapers(t *testing.T, change func(*meeting.Rule), dissenters ...int) *story.Story {
	t.Helper()
	bodies := electionWithShares(change, 10, 20, 30, 40, 50)
	isCumulative := story.Open(t, bodies).M().Round("r1").Rule.Paper == tally.Cumulative
	read := func(card, candidate int) (tally.Marks, meeting.PaperVotes) {
		votes := meeting.PaperVotes{Card: meeting.CardNumber(card), Votes: meeting.Votes(10 * card)}
		if !isCumulative {
			return story.Marks([]string{"add", "dad", "dda"}[candidate]), votes
		}
		votes.Amounts = make([]meeting.Votes, 3)
		votes.Amounts[candidate] = votes.Votes
		return story.Marks("---"), votes
	}

	var second []meeting.Body
	misread := dissenters[0]
	for card := 1; card <= 5; card++ {
		marks, votes := read(card, 0)
		switch {
		case card == misread:
			marks, votes = read(card, 2)
		case slices.Contains(dissenters, card):
			marks, votes = read(card, 1)
		}
		bodies = append(bodies, meeting.PaperSealed{Round: "r1", Marks: marks, PaperVotes: votes})
		second = append(second, meeting.PaperRecounted{Round: "r1", Marks: marks, PaperVotes: votes})
	}

	marks, votes := read(misread, 1)
	bodies = append(bodies,
		meeting.PaperCorrected{Round: "r1", Paper: misread, Marks: marks, PaperVotes: votes, Reason: "đọc nhầm"},
		meeting.RecountBegun{Round: "r1", Teller: "Tess"})
	bodies = append(append(bodies, second...), meeting.RecountEnded{Round: "r1"},
		meeting.DifferenceSettled{Round: "r1", Paper: misread, Marks: marks, PaperVotes: votes, Reason: "xem lại"})
	return story.Open(t, bodies).Show(ui.VoteScreen).Press("enter").Declare()
}

// Cards 1 and 2 together have the votes of card 3, so the totals do not show which of them dissented.
func TestPublishedPapers_WithholdUnequalPapers(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*meeting.Rule){"boxes": useBoxes, "cumulative": useCumulative} {
		t.Run(name, func(t *testing.T) {
			two, one := countUnequalPapers(t, change, 1, 2), countUnequalPapers(t, change, 3)
			wantSamePublished(t, two, one)

			m := one.M()
			fullRecord := export.Text(paper.KindNamed("full-record").Build(m)[0])
			one.Assert(fullRecord == export.Text(paper.KindNamed("full-record").Build(two.M())[0]),
				"the full records differ")
			corrected, recounted := "đã sửa 01 phiếu nhập sai.", "khác nhau ở 01 phiếu"
			storytest.WantDocument(t, paper.KindNamed("log").Build(m), "Không liệt kê từng phiếu", corrected, recounted)
			storytest.WantDocument(t, paper.Counts(m), corrected, recounted)

			count := export.DataOf(m).Rounds[0].Count
			one.Assert(count.Papers != nil && count.Recount != nil, "the JSON has null in place of a list")
			one.Assert(len(count.Papers)+len(count.Recount) == 0, "the JSON lists papers: %+v", count)
		})
	}
}

func TestPublishedPapers_HideLatePaper(t *testing.T) {
	t.Parallel()
	var stories []*story.Story
	for _, papers := range [][]string{{"1", "1", "1", "1", "2"}, {"1", "2", "1", "1", "1"}} {
		late := []meeting.ID{story.MemberID(5)}
		s := story.Open(t, append(story.Counting(5, 4, 3), meeting.UnitsMarked{Units: late, Status: meeting.Present},
			meeting.PaperHanded{Round: "r1", Unit: late[0]}))
		s.Show(ui.VoteScreen).Press("enter").EnterPapers(papers...)
		s.Declare()
		stories = append(stories, s)
	}
	wantSamePublished(t, stories...)
}

// Nothing shows that the pile was shuffled, so its order may be that of the seats.
func TestPublishedPapers_HideOrderOfPile(t *testing.T) {
	t.Parallel()
	var stories []*story.Story
	for _, pile := range [][]string{{"da", "ad", "da", "ad", "ad"}, {"ad", "ad", "ad", "da", "da"}} {
		s := story.Open(t, story.Counting(5, 5, 2, pile...)).Show(ui.VoteScreen).Press("enter").Declare()
		wantPapers(s, s.M().Round("r1").Papers, pile...) // the screens that correct a paper use these
		stories = append(stories, s)
	}
	wantSamePublished(t, stories...)
}

// countWithLateCorrection returns a story with a declared count in which the one paper that differs
// is at the given place in the pile, and was corrected after the declaration.
func countWithLateCorrection(t *testing.T, place int) *story.Story {
	t.Helper()
	pile := []string{"ad", "ad", "ad", "ad", "ad"}
	pile[place-1] = "dd"
	s := story.Open(t, story.Counting(5, 5, 2, pile...)).Show(ui.VoteScreen).Press("enter").Declare()

	var bodies []meeting.Body
	for _, step := range s.M().Trail() {
		bodies = append(bodies, step.Body)
	}
	bodies = append(bodies, meeting.CountReopened{Round: "r1", Reason: "đọc nhầm"},
		meeting.PaperCorrected{Round: "r1", Paper: place, Marks: story.Marks("da"), Reason: "đọc nhầm"})
	return story.Open(t, bodies).Show(ui.VoteScreen).Press("enter").Declare()
}

func TestPublishedPapers_HidePlaceOfCorrectedPaper(t *testing.T) {
	t.Parallel()
	first, last := countWithLateCorrection(t, 1), countWithLateCorrection(t, 5)
	wantSamePublished(t, first, last)

	first.WantMinutes("đã được sửa")
	storytest.WantNotInMinutes(first, "phiếu số")
}

func TestPublishedPapers_NumberCombinedPaperAlike(t *testing.T) {
	bodies := slices.Insert(shared(func(_ int, r *meeting.Rule) { r.Weighted = true }), 1, holdings(50, 50, 50, 50, 50))
	bodies[len(bodies)-1] = meeting.PapersIssued{Round: "r1", Issued: 5, Votes: 250}
	s := story.Open(t, bodies).Show(ui.VoteScreen).
		Press("enter", "1", "enter", "23", "enter", "3", "enter", "14", "enter")
	m := s.M()
	wantPapers(s, m.PapersToPublish(m.Round("r1")).Papers, "ad", "da")
	wantPapers(s, m.PapersToPublish(m.Round("r2")).Papers, "da", "ad")
}

// The room may know that the pile is in favour, and so must not learn which cards are apart.
func TestStrip_HidesCardOfBallotPaper(t *testing.T) {
	s := story.OpenMirrored(t, flatsBallot(meeting.SecretPapers, meeting.RoundDown))
	s.Show(ui.VoteScreen).Press("enter", "enter", "ctrl+s")
	for _, key := range []string{"19", "enter", "-", "enter", "19", "enter", "enter", "="} {
		s.Press(key).WantNot("19", "264")
	}
	s.Press("esc").WantStrip("Xem lại phiếu số 1")
}
