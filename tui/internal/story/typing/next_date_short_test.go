package typing_test

import (
	"testing"

	"thuky/tui/internal/parse/label"
)

func TestMayGiveNextDate_IgnoresPastDate(t *testing.T) {
	t.Parallel()
	for _, line := range []string{"The meeting was held on 3 December.", "As of 31 December, we had £500."} {
		if label.MayGiveNextDate(line) {
			t.Errorf("%q may give the next date", line)
		}
	}
}

func TestNextDate_InShorthandIsNotAskedAgain(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		heading, line string
		isGiven       bool
	}{
		{"Date of next meeting", "Next mtg 3 Feb", true},
		{"Date of next meeting", "The next one is on 3 Feb", true},
		{"Date of next meeting", "Provisionally 3 Feb at 7pm", true},
		{"Other business", "Next mtg: 3 Feb", true},
		{"Other business", "Bring the quotes of 3 Feb to next mtg", false},
		{"Date of next meeting", "Alma is away until 3 Feb", false},
		{"Date of next meeting", "Next mtg 3 Feb or 10 Feb", false},
		{"Date of next meeting", "Next newsletter 3 Feb", false},
	} {
		s := pastePage(t, "# "+c.heading, c.line)
		s.Assert(label.HasTypedNextDate(savedPage(s)) == c.isGiven, "%q is misread", c.line)
	}
}
