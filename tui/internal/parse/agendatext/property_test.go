package agendatext_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting"
	_ "thuky/meeting/seeded"
	"thuky/tui/internal/parse/agendatext"
)

// lineShapes are the ways in which a line can be written. Each W stands for a
// word, and each N for a number.
var lineShapes = []string{
	"", "---", "W", "W W W W W.", "W: W", "W:", "**W**", "# W", "## W", "### N. W", "N. W", "N.W", "N W", "  N.N W",
	"24/10N W", "Item N: W", "   a) W", "(iv) W", "      i. W", "- W", "● W", "\t+ W", "N.",
	"N:15", "N:30 W", "W (N min)",
	"N\tW\tW", "W | W | W", "| Time | Item | Lead |", "| no. | Topic | W | notes |", "| N:00 | W | W |", "| | | W |",
	"| N | W<br>W<br>b) W | W<br>W | W |", "| 7:00<br>7:30 | W<br>W<br>W |", "| W | | |", "Agenda", "Agenda W",
}

// drawText returns random lines, and the number of the line that holds each word.
func drawText(t *rapid.T) (text string, places map[string]int) {
	places = map[string]int{}
	lines := rapid.SliceOfN(rapid.SampledFrom(lineShapes), 1, 25).Draw(t, "shapes")
	for i, shape := range lines {
		for strings.Contains(shape, "N") {
			shape = strings.Replace(shape, "N", fmt.Sprint(rapid.IntRange(1, 4).Draw(t, "number")), 1)
		}
		for strings.Contains(shape, "W") {
			word := fmt.Sprintf("Z%c%cz", 'a'+len(places)/26, 'a'+len(places)%26)
			shape, places[word] = strings.Replace(shape, "W", word, 1), i+1
		}
		lines[i] = shape
	}
	return strings.Join(lines, "\n") + "\nClose", places
}

// correctAtRandom changes the roles of some lines, as the secretary might.
func correctAtRandom(t *rapid.T, d *agendatext.Draft) {
	first := rapid.IntRange(0, len(d.Lines())-1).Draw(t, "first")
	last := rapid.IntRange(first, min(first+3, len(d.Lines())-1)).Draw(t, "last")
	rapid.SampledFrom([]func(){
		func() { d.SetRole(first, last, agendatext.LeftOut) },
		func() { d.SwitchText(first, last) },
		func() { d.SwitchPresenters(first, last) },
		func() { d.SwitchDay(first) },
		func() { d.Shift(first, first, -1) },
		func() { d.Include(first, last) },
		func() { d.SetLevel(first, last, 3) },
		func() { d.Shift(first, last, 1) },
		func() { d.LeadsAreText = true },
	}).Draw(t, "correction")()
}

func TestDraft_EveryWordIsImportedOrLeftOutWithItsPlace(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		for range 10 {
			text, places := drawText(t)
			var d agendatext.Draft
			if err := d.Append(text); err != nil {
				t.Fatal(err)
			}
			for range 3 {
				checkWordsAreKept(t, &d, text, places)
				correctAtRandom(t, &d)
			}
		}
	})
}

// checkWordsAreKept checks that each word is on its own line of d, and appears
// exactly once among the items and the lines that are left out.
func checkWordsAreKept(t *rapid.T, d *agendatext.Draft, text string, places map[string]int) {
	agenda, _ := d.Agenda() // an agenda without items has an error
	var kept []string
	level := 0
	for _, it := range agenda.Items {
		if it.Name == "" || it.Level < 1 || it.Level > min(level+1, meeting.MaxItemLevel) {
			t.Fatalf("%q: %+v after level %d", text, it, level)
		}
		kept, level = slices.Concat(kept, []string{it.Label, it.Name, it.Lead}, it.Text, it.Slot.Lines), it.Level
	}
	lines := d.Lines()
	for _, line := range lines {
		switch line.Role {
		case agendatext.LeftOut, agendatext.AsColumns, agendatext.AsDay:
			kept = append(kept, line.Source)
		case agendatext.AsPresenter: // the item has all but its caption
			kept = append(kept, strings.Replace(line.Source, agendatext.Value(line.Source), "", 1))
		}
	}
	all := strings.Join(kept, "\n")
	for word, number := range places {
		isPlaced := slices.ContainsFunc(lines, func(l agendatext.Line) bool {
			return l.Number <= number && strings.Contains(l.Source, word) &&
				(l.Number == number || strings.Contains(l.Source, ". ")) // a number alone is joined to the next line
		})
		if n := strings.Count(all, word); n != 1 || !isPlaced {
			t.Fatalf("%q: %s of line %d appears %d times; placed: %v\n%s", text, word, number, n, isPlaced, all)
		}
	}
}

func TestDraft_FindsNumberedItemsInAnyLetter(t *testing.T) {
	above := []string{
		"# Oak Council", "**OAK COUNCIL**", "4 March 2027", "1 High Street", "To: All members", "J. Smith", "",
		"7.30 pm in the library", "You are summoned to the next meeting.", "Venue:\tLibrary", "Agenda",
	}
	below := []string{"Boris Quill", "A. Reed, Clerk", "**Clerk**", "", "4 March 2027", "# Access", "Signed:\tB. Quill"}
	labels := []string{"%d. ", "%d.", "%d)\t", "(%d) ", "24/%d ", "%d/24\t", "Item %d: ", "## %d. ", "FC%d – "}
	rapid.Check(t, func(t *rapid.T) {
		lines := rapid.SliceOfNDistinct(rapid.SampledFrom(above), 0, 6, rapid.ID).Draw(t, "above")
		label, start := rapid.SampledFrom(labels).Draw(t, "label"), rapid.SampledFrom([]int{1, 98}).Draw(t, "start")
		var want []string
		for i := range rapid.IntRange(2, 12).Draw(t, "items") {
			want = append(want, "Topic "+string(rune('a'+i)))
			lines = append(lines, fmt.Sprintf(label, start+i)+want[i])
			if rapid.Bool().Draw(t, "explained") {
				lines = append(lines, "To hear what the surveyor has found.")
			}
		}
		lines = append(lines, rapid.SliceOfNDistinct(rapid.SampledFrom(below), 0, 4, rapid.ID).Draw(t, "below")...)
		agenda, err := parse(strings.Join(lines, "\n"))
		var got []string
		for _, it := range agenda.Items {
			got = append(got, strings.Repeat(">", it.Level-1)+it.Name)
		}
		if err != nil || !slices.Equal(got, want) {
			t.Fatalf("%q: %v\n got %q\nwant %q", lines, err, got, want)
		}
	})
}
