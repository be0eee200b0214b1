package voting_test

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// plainScreen returns the screen of the named scenario without its styles.
func plainScreen(t *testing.T, all []story.Scenario, name string, lang lang.Lang, w, h int) string {
	t.Helper()
	for _, v := range all {
		if v.Name == name {
			return ansi.Strip(strings.Join(v.Open(t, lang).LinesAtSize(w, h), "\n"))
		}
	}
	t.Fatalf("there is no scenario %s", name)
	return ""
}

func TestPledge_FitsThirteenMembersAt80x24(t *testing.T) {
	got := plainScreen(t, story.Scenarios(), "pledge", lang.Vietnamese, 80, 24)
	for _, n := range story.MemberNames {
		if !strings.Contains(got, n) {
			t.Errorf("%s is not shown:\n%s", n, got)
		}
	}
}

// passMarkPattern matches the tick at the end of a successful candidate's bar.
var passMarkPattern = regexp.MustCompile(`(?m) ✓ +\d+$`)

func TestCount_TicksNoMoreCandidatesThanSeats(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	ties := 0
	for range fixture.Times(10, 60) {
		var papers []string
		for range 3 + random.IntN(10) {
			p := []byte("------")
			for _, i := range random.Perm(6)[:2] {
				p[i] = 'a'
			}
			papers = append(papers, string(p))
		}
		bodies := story.WithSetup(story.Counting(13, 13, 6, papers...), func(s *meeting.Setup) {
			s.Elections[0].Rule.Base = tally.Valid
			s.Elections[0].Rule.Threshold = tally.Fraction{Num: 1, Den: 4}
		})
		s := story.Open(t, bodies)
		v, err := s.M().Round("r1").Count()
		if err != nil {
			t.Fatal(err)
		}
		p, _ := s.App.RoomPicture()
		good := slices.DeleteFunc(p.Rows, func(r roomview.Row) bool { return r.Tone != roomview.Good })
		n := len(passMarkPattern.FindAllString(s.Show(ui.VoteScreen).Press("enter").Screen(), -1))
		s.Assert(n == len(v.Elected) && len(good) == n && n <= 2,
			"after %v %d names pass, in the room view %v; %v would be elected", papers, n, good, v.Elected)
		ties += len(v.Tied)
	}
	if ties == 0 {
		t.Error("there never was a tie")
	}
}

func TestCount_ShowsNoThresholdForPlurality(t *testing.T) {
	bodies := story.InEnglish(t, story.Counting(5, 5, 3, "aa-", "a-a", "a-a", "a--", "--a"))
	setup := bodies[0].(meeting.Created)
	setup.Elections[0].Rule.Threshold, setup.Elections[0].Rule.Strict = tally.Fraction{Num: 0, Den: 1}, false
	s := story.Open(t, bodies, func(o *tui.Options) { o.Lang = lang.English })
	s.WantRoom("counting", "5 of 5 ballot papers counted")
	s.Show(ui.VoteScreen).Press("enter")
	s.Assert(strings.Count(s.Screen(), "✓") == 1 && !strings.Contains(s.Screen(), "needed"),
		"the count shows a tick or a threshold")
	s.Press("enter")
	s.WantRow("✓ Archery Club", "4", "80%")
	s.WantNot("eeded", "enough")
	s.Press("enter", "enter", "space")
	s.WantRoom("result", "5 of 5 ballot papers valid")
}

func TestResult_IsProvisionalUntilAllPapersAreCounted(t *testing.T) {
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		got := plainScreen(t, story.Scenarios(), "result", l, 80, 24)
		if want := text.Provisional.In(l, 6, 12); !strings.Contains(got, want) {
			t.Errorf("%q is missing in\n%s", want, got)
		}
		for _, not := range []lang.Text{text.ElectedNone, {"Đạt.", "Enough."}, {"Không đạt.", "Not enough."}} {
			if strings.Contains(got, not.In(l)) {
				t.Errorf("%q appears in\n%s", not.In(l), got)
			}
		}
	}
}

func TestResult_KeepsRefusedWords(t *testing.T) {
	for _, moved := range []string{"f5", "f4 f4"} {
		s := inClub(t, "f5 {That the field be mown} "+moved+" {passed by acclamation} f4")
		s.Want("What was decided?")
		perform(s, "f6 right f4 enter")
		s.Assert(s.M().Rounds[0].Carried(), "the motion is not carried")
		wantPrinted(s, "Passed by acclamation")
	}
}

func TestResult_ListsOtherResults(t *testing.T) {
	s := inClub(t, "f5 {That the field be mown} f5 f6 esc f6")
	s.ChooseRow("Not put")
	perform(s, "f4 enter")
	s.Assert(s.M().Rounds[0].State == meeting.NotPut, "the motion is %s", s.M().Rounds[0].State)
}

func TestResult_PrintsTypedPercentage(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	perform(s, "f5 {Thông qua chương trình} f5 {100%} f4 enter")
	storytest.WantInBothMinutes(s, "nhất trí 100% thông qua chương trình")
	storytest.WantInBothMinutes(inClub(t, "f5 {That we adjourn} f5 {100%} f4 enter"), "unanimously (100%)")
}

func TestResult_PrintsPercentageTypedAfterFraction(t *testing.T) {
	for script, want := range map[string]string{
		"{5/5 (100%)}":                           "(05/05 đơn vị tán thành, tỷ lệ 100%)",
		"{4/5 = 80%}":                            "(04/05 đơn vị tán thành, tỷ lệ 80%)",
		"{5/5}":                                  "(05/05 đơn vị tán thành)",
		"{5/5 (100%)} f4 esc space":              "(05/05 đơn vị tán thành, tỷ lệ 100%)",
		"{5/5 (100%)} f4 esc space ctrl+u {4 1}": "(04/05 đơn vị tán thành, 01 không tán thành)",
	} {
		s := story.Open(t, append(story.Begun(5, 5), storytest.ConciseStyle))
		perform(s, "f5 {Thông qua chương trình} f5 "+script+" f4 enter")
		wantInMinutes(s, want)
	}
	wantInMinutes(inClub(t, "f5 {That we adjourn} f5 {18/20 (90%)} f4 enter"), "not counted; 90% voted for it.")
}

func TestResult_LeavesOutPercentageThatDiffersFromCount(t *testing.T) {
	for _, typed := range []string{"4/5 (100%)", "4/6 (66,7%)"} {
		s := story.Open(t, append(story.Begun(6, 5), storytest.ConciseStyle))
		perform(s, "f5 {Thông qua chương trình} f5 {"+typed+"}")
		s.Want("không khớp với 4/5, nên sẽ không được in.")
		perform(s, "f4 enter")
		wantInMinutes(s, "(04/05 đơn vị tán thành)")
	}
}
