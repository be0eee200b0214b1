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
	s.Assert(count != nil && len(count.Papers) > 0, "no ballot papers have been declared")
	all := fmt.Sprint(count.Papers, count.Recount) + export.Text(paper.Logs(m)[0]) + export.Text(paper.Counts(m)[0])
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

// Cards 1, 3 and 5 have the same votes, so nothing may show which of them differs.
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
				s := story.Open(t, weightedElection(useBoxes)).Show(ui.VoteScreen).Press("enter")
				enter(s, odd)
				s.Declare()
				stories = append(stories, s)
			}
			wantSamePublished(t, stories...)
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
		meeting.PaperMended{Round: "r1", Paper: place, Marks: story.Marks("da"), Reason: "đọc nhầm"})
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
	bodies := slices.Insert(shared(func(_ int, r *meeting.Rule) { r.Weighted = true }), 1, fiveHoldings())
	bodies[len(bodies)-1] = meeting.PapersIssued{Round: "r1", Issued: 5, Votes: 270}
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
