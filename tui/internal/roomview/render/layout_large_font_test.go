package render

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/lang"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
)

// namesOf45Letters returns n different names of that length.
func namesOf45Letters(n int) (names []string) {
	for i := range n {
		names = append(names, fmt.Sprintf("Vụ Nghiên cứu và phát triển đường thủy khu %02d", i+1))
	}
	return names
}

func plainLines(h int, p roomview.Picture) []string {
	return strings.Split(ansi.Strip(strings.Join(Draw(slideFrame(68, h), p, 0), "\n")), "\n")
}

func lineWith(lines []string, s string) int {
	return slices.IndexFunc(lines, func(line string) bool { return strings.Contains(line, s) })
}

func TestLargeFont_NamesFitOneSlideWithoutWrapping(t *testing.T) {
	for _, height := range []int{18, 25} {
		for count := 1; count <= 13; count++ {
			names := namesOf45Letters(count)
			ballot := numberedList("ballot", names)
			ballot.Details = []string{
				"Chọn tối đa 04 trong 13 đề cử", "Mời các đơn vị bỏ phiếu", "Điều kiện: đạt trên 1/2 tổng số đơn vị",
			}

			for _, p := range []roomview.Picture{countAfter(names, 12, 12), ballot} {
				p.Footer = roomview.Footer{Meeting: longName, ShortNotice: "SAMPLE DATA", Time: "15:10"}
				lines := plainLines(height, p)
				isMissing := func(s string) bool { return lineWith(lines, s) < 0 }
				if slices.ContainsFunc(names, isMissing) || isMissing(p.Heading) || isMissing(p.Details[0]) {
					t.Errorf("at 68×%d, the slide is\n%s", height, strings.Join(lines, "\n"))
				}
			}
		}
	}
}

func TestLargeFont_SixBarsAreBeneathTheirNames(t *testing.T) {
	names := namesOf45Letters(6)
	for _, heading := range []string{"Directors", longName[:70]} {
		p := countAfter(names, 12, 12)
		p.Heading = strings.ToValidUTF8(heading, "")

		lines := plainLines(18, p)
		for i, name := range names {
			at := lineWith(lines, name)
			hasTotal := strings.HasSuffix(strings.TrimSpace(lines[at]), " "+p.Rows[i].Value)
			if !hasTotal || strings.Count(lines[at+1], "▀") < 45 {
				t.Fatalf("row %d lacks its total or a wide bar:\n%s", i+1, strings.Join(lines, "\n"))
			}
		}
	}
}

func TestLargeFont_LongTotalsWrapNoName(t *testing.T) {
	names := namesOf45Letters(6)
	for _, total := range []string{"10 for, 2 against", "10 đồng ý, 2 không đồng ý"} {
		p := countAfter(names, 12, 12)
		for i := range p.Rows {
			p.Rows[i].Value = total
		}

		for _, height := range []int{18, 25} {
			slide := strings.Join(plainLines(height, p), "\n")
			isMissing := func(name string) bool { return !strings.Contains(slide, name) }
			if slices.ContainsFunc(names, isMissing) || strings.Count(slide, total) != len(names) {
				t.Errorf("at 68×%d, the slide is\n%s", height, slide)
			}
		}
	}
}

func TestLargeFont_TwoColumnsBreakNoWord(t *testing.T) {
	names := append([]string{"Telecommunications Office"}, slices.Repeat([]string{"Ann Lee"}, 15)...)
	if lines := plainLines(18, countAfter(names, 5, 5)); lineWith(lines, "Telecommunications") < 0 {
		t.Errorf("the slide is\n%s", strings.Join(lines, "\n"))
	}
}

func TestLargeFont_CountMovesNothing(t *testing.T) {
	for count := 1; count <= 13; count++ {
		names := namesOf45Letters(count)
		first, last := plainLines(18, countAfter(names, 1, 120)), plainLines(18, countAfter(names, 120, 120))
		if slices.ContainsFunc(names, func(name string) bool { return lineWith(first, name) != lineWith(last, name) }) {
			t.Errorf("the names move:\n%s\n%s", strings.Join(first, "\n"), strings.Join(last, "\n"))
		}
	}
}

func TestLargeFont_HeadingIsNoLargerThanBody(t *testing.T) {
	for _, p := range []roomview.Picture{
		{Heading: "Motion", Sentence: longName},
		{Heading: "Pledge", Points: []roomview.Point{{Text: longName}}},
		numberedList("agenda", namesOf45Letters(3)),
		{IsBackdrop: true, Lead: strings.Repeat("EXTRAORDINARY GENERAL MEETING ", 6), Sentence: "2026"},
	} {
		if large, _ := typesetText(slideFrame(68, 18), p); large != "" {
			t.Errorf("%q is in block letters", large)
		}
	}
}

func TestLayout_ListOpensAtPageOfFirstRow(t *testing.T) {
	p := numberedList("agenda", namesOf45Letters(30))
	p.Rows[1].Name = strings.Repeat(longName, 4)
	for p.FirstRow = 2; p.FirstRow < len(p.Rows); p.FirstRow++ {
		if lineWith(plainLines(18, p), p.Rows[p.FirstRow].Name) < 0 {
			t.Errorf("the first page lacks row %d", p.FirstRow+1)
		}
	}
}

func TestBreakAtClause_PrefersBalancedLines(t *testing.T) {
	for s, want := range map[string][]string{
		"To mend the roof of the shed; to paint its door": {"To mend the roof of the shed;", "to paint its door"},
		"First, to mend the roof of the old garden shed":  nil,
		"To spend no more than £1,500 on the shed's roof": nil,
	} {
		if got := breakAtClause(s, 40); !slices.Equal(got, want) {
			t.Errorf("%q breaks into %q", s, got)
		}
	}
}

func TestFontAdvice_ReducesFontOnlyBelowMinimum(t *testing.T) {
	for size, want := range map[[2]int]string{
		{120, 30}: "enlarge", {80, 24}: "enlarge", {68, 18}: "✓", {68, 25}: "✓", {60, 18}: "✓", {78, 18}: "✓",
		{59, 18}: "reduce", {68, 17}: "reduce",
	} {
		f := testFrame(size[0], size[1], false)
		f.Lang = lang.English
		if advice := new(Renderer).fontAdvice(f); !strings.Contains(advice, want) {
			t.Errorf("at %v, the advice is %q", size, advice)
		}
	}

	if advice := new(Renderer).fontAdvice(testFrame(120, 30, true)); !strings.Contains(advice, "Properties") {
		t.Errorf("the Windows 10 console gets the advice %q", advice)
	}
}

func TestWindow_ShowsTestSlideUntilNextKey(t *testing.T) {
	w := NewWindow(nil, WindowOptions{Lang: lang.English, Now: func() time.Time { return time.Time{} }})
	w.Update(tea.WindowSizeMsg{Width: 68, Height: 18})
	w.Update(tea.ImageSupportMsg{Protocol: tea.ImageProtocolHalfBlocks})

	w.Update(tea.KeyPressMsg{Code: 't', Mod: tea.ModCtrl})
	w.hintTicks = 0
	if shown := ansi.Strip(w.View().Content); w.Picture().State != "test" || !strings.Contains(shown, "Ctrl+T") {
		t.Errorf("the window shows\n%s", shown)
	}

	w.Update(tea.KeyPressMsg{Code: tea.KeyEscape})
	if w.Picture().State == "test" {
		t.Error("the test slide stays")
	}
}

func TestWindow_AdvisesOnFontAfterResize(t *testing.T) {
	w := NewWindow(nil, WindowOptions{Lang: lang.English, Now: func() time.Time { return time.Time{} }})
	shows := func(s string) bool { return strings.Contains(ansi.Strip(w.View().Content), s) }
	w.Update(tea.WindowSizeMsg{Width: 120, Height: 30})
	w.Update(tea.ImageSupportMsg{Protocol: tea.ImageProtocolHalfBlocks})
	if !shows("enlarge the letters") || !shows(text.RoomDisconnected[lang.English]) {
		t.Error("the window opens without its advice or its status")
	}

	w.hintTicks = 0
	if shows("enlarge the letters") {
		t.Error("the advice stays on the slide")
	}

	w.Update(tea.WindowSizeMsg{Width: 68, Height: 18})
	if !shows(text.FontIsRight[lang.English]) {
		t.Error("the window does not confirm its size")
	}
}

func TestFontAdvice_NamesKeysOfKnownTerminalOnly(t *testing.T) {
	for _, c := range []struct{ terminal, goos, want string }{
		{"XTerm(379)", "linux", "Shift and the keypad’s +"},
		{"Apple_Terminal", "darwin", "Cmd and +"},
		{"iTerm2 3.5", "linux", "Cmd and +"},
		{"kitty(0.30.1)", "linux", "Ctrl, Shift and +"},
		{"kitty(0.30.1)", "darwin", "Cmd and +"},
		{"WindowsTerminal", "windows", "Ctrl and +"},
		{"tmux 3.3a", "linux", "try Ctrl and +, or the window’s menu"},
		{"", "darwin", "try Cmd and +, or the window’s menu"},
	} {
		if got := roomview.WithPlainSpaces(fontKeys(c.terminal, c.goos).In(lang.English, "+")); got != c.want {
			t.Errorf("%q on %s gets %q, want %q", c.terminal, c.goos, got, c.want)
		}
	}

	r, f := NewRenderer(RendererOptions{}), testFrame(120, 30, false)
	r.Update(tea.TerminalVersionMsg{Name: "XTerm(379)"})
	if advice := r.Advice(f); !strings.Contains(advice, "Shift") {
		t.Errorf("xterm gets the advice %q", advice)
	}
}
