package screen_test

import (
	"slices"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
)

func TestChoiceQuestion_TellsEqualLabelsApart(t *testing.T) {
	labels := []string{"Reports", "Reports", "Reports (2)", "Reports"}
	q := ui.ChoiceQuestion(lang.Same("Item"), "", []int{0, 1, 2, 3}, 1,
		func(i int) string { return labels[i] }, func(into *int, i int) { *into = i })
	want := []string{"Reports", "Reports (3)", "Reports (2)", "Reports (4)"}
	if !slices.Equal(q.Choice.Options, want) || q.Value != want[1] {
		t.Errorf("got %q among %q, want %q among %q", q.Value, q.Choice.Options, want[1], want)
	}
	for i, choice := range q.Choice.Options {
		var got int
		if err := q.Parse(choice, &got); err != nil || got != i {
			t.Errorf("choice %d is stored as %d, %v", i, got, err)
		}
	}
}
