package typing_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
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

func TestNameOnPaper_ThenMarksRecordsOnlyMarks(t *testing.T) {
	t.Parallel()
	for _, name := range seeded.Sample(namesTypedOnPaper) {
		for marks, restarts := range map[string]bool{"2": false, "1 3": false, "13": true} {
			s := atPaperWithNames(t).Press(name, "enter")
			refusal := s.App.Controls().Refusal()
			s.Assert(refusal == text.Explain(lang.English, text.ErrNameOnPaper), "%q gives %q", name, refusal)
			if restarts {
				s.Restart()
			}

			got := storytest.RecordText(s.Press(marks, "enter"))
			want := storytest.RecordText(atPaperWithNames(t).Press(marks, "enter"))
			s.Assert(got == want && len(s.M().Round("r1").Papers) == 1, "%q and %q record\n%s", name, marks, got)
		}
	}
}

func TestNameOnPaper_ThenSentenceLosesNeither(t *testing.T) {
	t.Parallel()
	for _, name := range seeded.Sample(namesTypedOnPaper) {
		for _, sentence := range []string{"Asked for a recount.", "2 papers are torn."} {
			s := atPaperWithNames(t).Press(name, "enter", sentence, "enter")
			s.Assert(strings.EqualFold(s.ItemText(3), name+"\n"+sentence), "the minutes have %q", s.ItemText(3))
			s.Assert(len(s.M().Round("r1").Papers) == 0, "%q is counted", sentence)
		}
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
	atPaperWithNames(t).Press("trắng", "enter").WantNot("instead of the name")
}
