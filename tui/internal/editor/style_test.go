package editor

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/tui/internal/widget"
)

// newPage returns a session without a meeting that has the given lines, with the cursor
// on a blank line below them.
func newPage(t *testing.T, lines ...string) *session {
	s := &session{Buffer: New("b"), t: t, f: testFrame(34, 20)}
	s.InsertPastedText(strings.Join(lines, "\n") + "\n")
	s.ScrollToCursor(s.f)
	return s
}

// shown returns the visible lines without styles, margin or trailing spaces.
func (s *session) shown() []string {
	lines := s.Draw(s.f, false)
	for i, line := range lines {
		lines[i] = strings.TrimRight(ansi.Cut(ansi.Strip(line), gutterWidth, s.f.W), " ")
	}
	return lines
}

func (s *session) wantShown(want ...string) {
	s.t.Helper()
	if got := s.shown(); len(got) < len(want) || !slices.Equal(got[:len(want)], want) {
		s.t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

// point performs a gesture in column x of line y.
func (s *session) point(gesture Gesture, x, y int) {
	f := s.f
	f.MarkClicks = true
	p, _ := PointerAt(s.Draw(f, true), x, y)
	p.Gesture = gesture
	s.Update(s.f, p)
	s.ScrollToCursor(s.f)
}

// randomGesture uses the mouse in or near the text, and checks that this edits nothing.
func (s *session) randomGesture(random *rand.Rand) {
	s.t.Helper()
	gestures, before := []Gesture{Click, Click, Drag, Drag, DoubleClick, WheelUp, WheelDown}, rowTexts(s.rows)
	s.point(gestures[random.IntN(len(gestures))], random.IntN(s.f.W), random.IntN(s.f.H+2)-1)
	if !slices.Equal(before, rowTexts(s.rows)) {
		s.t.Fatalf("the mouse changed %q to %q", before, rowTexts(s.rows))
	}
}

// checkOnlyCursorRowRewraps fails the test if the place of the cursor changes how any
// other row is laid out.
func (s *session) checkOnlyCursorRowRewraps() {
	s.t.Helper()
	moved := *s.Buffer
	moved.cursor = position{}
	here, there := s.newLayout(s.f.W), moved.newLayout(s.f.W)
	for i := max(1, s.cursor.row-3); i < min(len(s.rows), s.cursor.row+4); i++ {
		if i != s.cursor.row && !reflect.DeepEqual(here.wrappedLinesOfRow(i), there.wrappedLinesOfRow(i)) {
			s.t.Fatalf("the cursor in %q rewraps %q", s.cursorRow().text, s.rows[i].text)
		}
	}
}

func TestDraw_ShowsMarkupOnlyInCursorRow(t *testing.T) {
	t.Parallel()
	s := newPage(t, "## Rent", "A **big** *rise*, 2*3", "> Quoted", `\*as* typed`,
		"1. First point, which is too long for one line", "a) Second", "1.5 million litres were lost in the leak")
	rest := []string{
		"  │ Quoted", "*as* typed", "1. First point, which is too", "   long for one line", "  a) Second",
		"1.5 million litres were lost", "in the leak",
	}
	s.wantShown(append([]string{"Rent", "A big rise, 2*3"}, rest...)...)
	drawn, styles := s.Draw(s.f, false), s.f.Theme
	for _, want := range []string{styles.Strong.Render("Rent "), styles.Text.Bold(true).Render("big"), "\x1b[3m"} {
		if !strings.Contains(drawn[0]+drawn[1], want) {
			t.Errorf("%q lacks %q", drawn[:2], want)
		}
	}
	s.press("ctrl+home", "down")
	s.wantShown(append([]string{"Rent", "A **big** *rise*, 2*3"}, rest...)...)
}

func TestDraw_RulesTablesAndWrapsTheirCells(t *testing.T) {
	t.Parallel()
	s := newPage(t, "| Item | Cost |", "|---|---|", "| **Lamp** | 31.20 |",
		`| A kettle \| jug for the village hall | 9 |`)
	want := []string{
		"┌────────────────────┬───────┐",
		"│ Item               │  Cost │",
		"├────────────────────┼───────┤",
		"│ Lamp               │ 31.20 │",
		"│ A kettle | jug for │     9 │",
		"│ the village hall   │       │",
		"└────────────────────┴───────┘",
	}
	s.wantShown(want...)
	s.point(Click, gutterWidth+3, 3)
	want[3] = "| **Lamp**           | 31.20 |"
	s.wantShown(want...)
	s.point(Click, gutterWidth+6, 5)
	s.press("old ")
	if got := s.cursorRow().text; !strings.Contains(got, "the old village") {
		t.Errorf("a click in a wrapped cell gave %q", got)
	}
}

func TestDraw_StylesGeneratedText(t *testing.T) {
	t.Parallel()
	s := newSession(t)
	s.GoToEntry(meeting.DecisionKey("d1"))
	r := &s.rows[s.cursor.row]
	r.read.GeneratedLines, r.text = []string{"Đã **mua** đèn"}, "Đã mua đèn"
	s.placeCursor(position{row: s.cursor.row + 1})
	if drawn := s.Draw(s.f, false)[0]; !strings.Contains(drawn, s.f.Theme.Text.Bold(true).Render("mua")) {
		t.Errorf("nothing is bold in %q", drawn)
	}
}

func TestPointer_SelectsWhatIsShown(t *testing.T) {
	t.Parallel()
	s := newPage(t, "A **big** rise in rent", "## Next")
	s.point(Click, gutterWidth+len("A big ri"), 0)
	if cursor := widget.ExtractCursorMark(s.Draw(s.f, true)); cursor.X != gutterWidth+len("A **big** ri") {
		t.Errorf("the cursor is at %v", cursor)
	}
	s.point(DoubleClick, gutterWidth+len("A big ri"), 0)
	if got := s.SelectedText(); got != "rise" {
		t.Errorf("a double click selects %q", got)
	}
	s.point(Drag, gutterWidth+2, 1)
	if got := s.SelectedText(); got != "rise in rent\n## Ne" {
		t.Errorf("a drag selects %q", got)
	}
}

func TestPointer_WheelLeavesCursorUntilNextKey(t *testing.T) {
	t.Parallel()
	s := newPage(t, strings.Split("abcdefghijklmnopqrstuvwxyz", "")...)
	s.press("ctrl+home")
	s.point(WheelDown, 5, 5)
	s.wantShown("d", "e")
	for range 9 {
		s.point(WheelDown, 5, 5)
	}
	s.wantShown("i", "j") // the end is visible
	s.press("!")
	s.wantShown("!a", "b")
}

func TestTab_KeepsQuantityThatStartsLine(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct{ above, key, want string }{
		{"Water", "shift+tab", "1.5 million litres"},
		{"Water", "tab", "- 1.5 million litres"},
		{"8.1 Water", "tab", "8.2 1.5 million litres"},
		{"1.4 Water", "shift+tab", "million litres"}, // here it is the number of a point
	} {
		s := newPage(t, tt.above, "1.5 million litres")
		s.press("up", tt.key)
		if got := s.cursorRow().text; got != tt.want {
			t.Errorf("below %q, %s gives %q, want %q", tt.above, tt.key, got, tt.want)
		}
	}
}

func TestInsertReport_KeepsTablesApart(t *testing.T) {
	t.Parallel()
	s := newPage(t, "One.", "| a | b |")
	s.placeCursor(position{row: 0})
	s.InsertAnnexedReport([]string{"Title", "| c | d | e |"}, meeting.AnnexedReportKey)
	got := rowTexts(s.rows)
	if want := []string{"One.", "Title", "| c | d | e |", "", "| a | b |", ""}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
