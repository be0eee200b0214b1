package console_test

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
)

func TestHelp_AnswersQuestionInFirstThreeRows(t *testing.T) {
	for l, headings := range map[lang.Lang]map[string]string{
		lang.English: {
			"How do I connect a projector?": "projector",
			"conflict of interest":          "interest",
			"spoiled ballot paper":          "invalid",
			"choose between":                "Choose between options",
			"choose between options":        "Choose between options",
		},
		lang.Vietnamese: {"nhập bảng chấm điểm": "điểm", "chọn phương án": "Chọn phương án"},
	} {
		s := story.OpenIn(t, l, nil)
		for question, word := range headings {
			s.Press("f1").Paste(question)
			_, rest, _ := strings.Cut(s.Screen(), "› "+question)
			rows := strings.SplitAfterN(rest, "\n", 5)
			s.Assert(len(rows) == 5 && strings.Contains(strings.Join(rows[:4], ""), word), "no heading has %q", word)
			s.Press("esc")
		}
	}
}
