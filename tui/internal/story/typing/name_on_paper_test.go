package typing_test

import (
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// atPaperWithNames opens a count of three candidates at its first ballot paper.
func atPaperWithNames(t *testing.T) *story.Story {
	t.Helper()
	bodies := story.WithSetup(story.Counting(5, 5, 3), func(s *meeting.Setup) {
		s.Units[0].Name, s.Units[1].Name, s.Units[2].Name = "Carla Quill", "Department of Planning", "Lê Thị Trang"
	})
	return story.OpenIn(t, lang.English, bodies).Show(ui.VoteScreen).Press("enter")
}

var namesTypedOnPaper = []string{"planning", "Department of Planning", "carla", "Ms Quill", "carla, planning", "trang"}

// randomMarks returns the numbers of one to three candidates in any order, with or without spaces.
func randomMarks(random *rand.Rand) string {
	numbers := slice.Map(random.Perm(3)[random.IntN(3):], func(i int) string { return strconv.Itoa(i + 1) })
	return strings.Join(numbers, strings.Repeat(" ", random.IntN(2)))
}

// randomRemark returns a few words without a full stop. They may start with a figure.
func randomRemark(random *rand.Rand) string {
	openings := []string{"Sal asked", "2 papers", "13 spoke", "That was", "Ý kiến"}
	remark := openings[random.IntN(len(openings))]
	for range random.IntN(5) {
		remark += " " + lineWords[random.IntN(len(lineWords))]
	}
	return remark + " again"
}

func TestNameOnPaper_ThenMarksRecordsOnlyMarks(t *testing.T) {
	t.Parallel()
	for seed := range story.Repeats(18, 200) {
		random := rand.New(rand.NewPCG(seed, 0))
		name, marks := namesTypedOnPaper[random.IntN(len(namesTypedOnPaper))], randomMarks(random)
		s := atPaperWithNames(t).Press(name, "enter")
		refusal := s.App.Controls().Refusal()
		s.Assert(refusal == text.Explain(lang.English, text.ErrNameOnPaper), "%q gives %q", name, refusal)
		if random.IntN(3) == 0 {
			s.Restart()
		}

		got := storytest.RecordText(s.Press(marks, "enter"))
		want := storytest.RecordText(atPaperWithNames(t).Press(marks, "enter"))
		s.Assert(got == want && len(s.M().Round("r1").Papers) == 1, "%q and %q record\n%s", name, marks, got)
	}
}

func TestNameOnPaper_ThenSentenceLosesNeither(t *testing.T) {
	t.Parallel()
	for seed := range story.Repeats(12, 200) {
		random := rand.New(rand.NewPCG(seed, 0))
		name, sentence := namesTypedOnPaper[random.IntN(len(namesTypedOnPaper))], randomRemark(random)+"."
		s := atPaperWithNames(t).Press(name, "enter")
		if random.IntN(3) == 0 {
			s.Restart()
		}

		s.Press(sentence, "enter")
		want := name + "\n" + sentence
		if strings.Contains(name, ",") { // several names are a secret vote, and no speaker
			want = sentence
			s.Want(name)
		}
		s.Assert(strings.EqualFold(s.ItemText(3), want), "the minutes have %q", s.ItemText(3))
		s.Assert(len(s.M().Round("r1").Papers) == 0, "%q is counted", sentence)
	}
}

func TestNameOnPaper_IsWrittenOnRequest(t *testing.T) {
	t.Parallel()
	for _, keys := range [][]string{{".", "enter"}, {"ctrl+n", "esc"}} {
		s := atPaperWithNames(t).Press("Carla Quill", "enter").Press(keys...)
		storytest.WantText(t, s.ItemText(3), "Carla Quill")
	}
}

func TestNameOnPaper_RespectsTypedTones(t *testing.T) {
	t.Parallel()
	s := atPaperWithNames(t).Press("trắng", "enter")
	s.Want("A key does not fit this ballot paper")
	s.WantNot("instead of the name")
}
