package voting_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/exp/golden"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// atFirstPaper opens the count in bodies at its first ballot paper. If that is weighted, it gives the card.
func atFirstPaper(t *testing.T, bodies []meeting.Body) *story.Story {
	t.Helper()
	s := story.Open(t, bodies).Show(ui.VoteScreen).Press("enter")
	if s.M().IsWeighted() {
		s.Press("2", "enter")
	}
	return s
}

// firstPaper returns the marks of the first ballot paper in every vote, or nil if none is recorded.
func firstPaper(s *story.Story) (marks tally.Marks) {
	for _, r := range s.M().Rounds {
		if len(r.Papers) > 0 {
			marks = append(marks, r.Papers[0].Marks...)
		}
	}
	return marks
}

// A paperOfThree is a type of ballot paper with three names.
type paperOfThree struct {
	l      lang.Lang
	change func(*meeting.Rule)
}

// slatesOfThree returns the types of ballot paper with boxes on which a voter may support every name.
func slatesOfThree() map[string]paperOfThree {
	return map[string]paperOfThree{
		"two boxes": {lang.Vietnamese, func(r *meeting.Rule) { r.Quota, r.Marks = 3, 0 }},
		"ticks":     {lang.English, func(r *meeting.Rule) { r.Quota, r.Marks, r.Base = 3, 3, tally.Valid }},
		"for or against": {lang.English, func(r *meeting.Rule) {
			r.Quota, r.Marks, r.Threshold, r.Strict, r.Source = 3, 3, tally.Fraction{Den: 1}, true, ""
		}},
	}
}

// count returns the events of an open count of such ballot papers.
func (p paperOfThree) count(t *testing.T, isWeighted bool) []meeting.Body {
	bodies := append(story.WithRule(p.change), issued(5)...)
	if isWeighted {
		bodies = weightedElection(p.change)
	}
	bodies = story.WithSetup(bodies, func(s *meeting.Setup) { s.Elections[1].From = "" })
	if p.l == lang.English {
		bodies = story.InEnglish(t, bodies)
	}

	at := len(bodies) - 2 // the vote opens, and then its papers are issued
	bodies[at] = bodies[at].(meeting.RoundOpened).By(storytest.BuildMeeting(t, bodies[:at]), meeting.SecretPapers)
	return bodies
}

func TestAllForKey_RecordsSamePaperAsEveryNumber(t *testing.T) {
	t.Parallel()
	check := func(name string, bodies []meeting.Body, everyNumber string) {
		for seed := range story.Repeats(8, 40) {
			random, exceptions := rand.New(rand.NewPCG(seed, 0)), ""
			for range random.IntN(3) {
				exceptions += fmt.Sprintf(" %d%c", 1+random.IntN(3), "-.*"[random.IntN(3)])
			}

			s := typeLines(atFirstPaper(t, bodies), "="+exceptions)
			want := firstPaper(typeLines(atFirstPaper(t, bodies), everyNumber+exceptions))
			s.Assert(want != nil || exceptions != "", "%s: the numbers record nothing", name)
			got := firstPaper(s)
			s.Assert(slices.Equal(got, want), "%s: =%s gives %v, want %v", name, exceptions, got, want)
		}
	}

	for name, slate := range slatesOfThree() {
		check(name, slate.count(t, false), "1 2 3")
	}
	check("combined", shared(func(int, *meeting.Rule) {}), "1 2 3 4")
}

// TestPaperSigns_Golden guards the meaning of each sign on every type of ballot paper. A change to a
// recorded paper in its golden file breaks the promise that documented keys keep working.
func TestPaperSigns_Golden(t *testing.T) {
	t.Parallel()
	papers := slatesOfThree()
	papers["one tick"] = paperOfThree{lang.English, func(r *meeting.Rule) { r.Marks, r.Base = 1, tally.Valid }}
	papers["strike"] = paperOfThree{change: func(r *meeting.Rule) { r.Strike, r.Quota = true, 3 }}
	papers["cumulative"] = paperOfThree{change: useCumulative}
	counts := map[string][]meeting.Body{
		"ranked":   paperOfThree{change: useRanks}.count(t, false),
		"graded":   paperOfThree{change: useLevels}.count(t, false),
		"combined": shared(func(int, *meeting.Rule) {}),
	}
	for name, p := range papers {
		counts[name], counts["weighted "+name] = p.count(t, false), p.count(t, true)
	}

	for _, name := range seeded.Sample(slices.Sorted(maps.Keys(counts))) {
		t.Run(name, func(t *testing.T) {
			var table strings.Builder
			for _, keys := range []string{
				"1", "11", "123", "1-3", "2-", "1--", "+", "++", "+3", "+ ctrl+a", "ctrl+a", "space", "-", "--", "down -",
				"-3", "*", "**", "1.", "12/", "=", "==", "1=", "= 2-", "= 3 enter 1", "space 1 f4",
			} {
				s := atFirstPaper(t, counts[name]).Press(strings.Fields(keys)...).Press("enter")
				fmt.Fprintf(&table, "%-9s %v\n", keys, firstPaper(s))
			}
			golden.RequireEqual(t, table.String())
		})
	}
}

func TestAllForKey_DoubledEnterRecordsOnePaper(t *testing.T) {
	s := atFirstPaper(t, slatesOfThree()["two boxes"].count(t, false)).Press("=", "enter", "enter")
	wantPapers(s, s.M().Round("r1").Papers, "aaa")
}

func TestAllForKey_CouncilDecides57Awards(t *testing.T) {
	t.Parallel()
	h := newSitting(t, lang.Vietnamese, "Bình xét Lao động tiên tiến (57 người)")
	h.Record(meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(1), story.MemberID(2)}, Status: meeting.Left})
	setRule(h, meeting.SecretPapers, 57)
	var names []string
	for n := 1; n <= 57; n++ {
		names = append(names, fmt.Sprintf("Tổ số %02d", n))
	}

	s := openSitting(t, h).Press("f4")
	s.Paste(strings.Join(names, "\n"))
	for presses := 0; !strings.Contains(s.Screen(), "hiếu số 1"); presses++ {
		s.Assert(presses < 12, "F4 does not reach the count")
		s.Press("f4")
	}
	typeLines(s, "=", "=", "=", "= 12- 57-", "=", "=", "=", "=", "=", "=").Press("f4")
	s.Want("55 tên đạt", "57 tên đạt", "Tùy theo tỷ lệ: Tổ số 12")
	s.Press("ctrl+t").Declare()

	against := map[string]int{}
	for _, n := range lastRound(s).Verdict.Names {
		if n.Agree != 10 {
			against[n.Name] = 10 - n.Agree
		}
	}
	s.Assert(reflect.DeepEqual(against, map[string]int{"Tổ số 12": 1, "Tổ số 57": 1}), "against: %v", against)
	storytest.WantText(t, documentText(s.M(), "minutes"), names...)
}
