package dialog

import (
	"strings"
	"testing"

	"thuky/tui/internal/widget/request"
)

func TestFigures_TabMovesBetweenThem(t *testing.T) {
	for _, c := range []struct {
		before, after string // the text on each side of the cursor
		by            int
		want          string // with | at the cursor
	}{
		{"", "", 1, "* |"},
		{"12", "", 1, "12 |"},
		{"12", " 3", 1, "12 3|"},
		{"12 3 1", "", 1, "12 3 1|"},
		{"12 3", "", -1, "12| 3"},
		{"", "", -1, "|"},
	} {
		fields := []Field{{Figures: Figures{Count: 3, Split: strings.Fields}}}
		fm := NewForm("", fields, error.Error, func([]string) (request.Request, error) { return request.Batch{}, nil })
		fm.inputs[0].restore(inputState{value: c.before + c.after, col: len(c.before)})
		fm.advance(c.by)
		state := fm.inputs[0].state()
		if got := state.value[:state.col] + "|" + state.value[state.col:]; got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
