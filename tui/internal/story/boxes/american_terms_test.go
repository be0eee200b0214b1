package boxes_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestResult_UsesAmericanTerms(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{"unanimous": "Adopted", "agreed unanimously": "Agreed"} {
		s := edition{meeting.America, "club", meeting.ConciseMinutes}.sitting(t).Open().Press("f5", "Xyz")
		s.Want("Moved by")
		s.Answer(text.StatedWord, typed).Press("f4", "enter")
		storytest.WantText(t, storytest.PlainText(paper.Minutes(s.M())), want+" unanimously")
	}
}

func TestResult_SaysWhatPercentageIsOf(t *testing.T) {
	t.Parallel()
	s := edition{meeting.Britain, "club", meeting.ConciseMinutes}.sitting(t).Open().Press("f5", "Xyz")
	s.Answer(text.StatedWord, "11 0 1").Press("f4").Want("100% of the votes cast")
}
