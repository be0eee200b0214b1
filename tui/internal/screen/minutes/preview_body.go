package minutes

import (
	"cmp"
	"strings"
	"unicode"

	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/paper/document"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

// indentStep is the width in cells of a first line's indent, and of each level of a list.
const indentStep = 4

// A typesetter sets the blocks of a document's body as the PDF does, as far as a terminal can.
// Vietnamese indents first lines. English hangs the markers of lists, and has a bar beside
// decisions and actions.
type typesetter struct {
	widget.Frame
	isVietnamese bool
	italic       theme.Style

	// The tables of a record of ballot papers have thousands of cells, most of which are alike.
	drawnCells map[tableCell][]string
}

func newTypesetter(f widget.Frame, l lang.Lang) typesetter {
	return typesetter{
		Frame: f, isVietnamese: l == lang.Vietnamese, italic: f.Theme.Text.Italic(true),
		drawnCells: map[tableCell][]string{},
	}
}

// blocks returns the lines of all the given blocks, with the space between them.
func (t typesetter) blocks(all []document.Block) (lines []string) {
	for i := range all {
		lines = append(lines, t.spacedBlock(all, i)...)
	}
	return lines
}

// spacedBlock returns the lines of all[i] after a blank line, which it omits within a list.
func (t typesetter) spacedBlock(all []document.Block, i int) []string {
	isItem := func(b document.Block) bool { _, ok := b.(document.Item); return ok }
	if i > 0 && isItem(all[i-1]) && isItem(all[i]) {
		return t.block(all[i])
	}
	return append([]string{""}, t.block(all[i])...)
}

func (t typesetter) block(b document.Block) []string {
	switch b := b.(type) {
	case document.Heading:
		return t.heading(b)
	case document.Paragraph:
		return t.withBar(b.Role, func(t typesetter) []string { return t.paragraph(b) })
	case document.Item:
		return t.withBar(b.Role, func(t typesetter) []string { return t.item(b) })
	case document.Table:
		return t.table(b)
	case document.Sheet:
		return t.printedPage(b)
	case document.Plate:
		lines := widget.StyleLines(t.Theme.Title, widget.Wrap(b.Name, t.W))
		if b.Below != "" {
			lines = append(lines, widget.StyleLines(t.Theme.Text, widget.Wrap(b.Below, t.W))...)
		}
		return widget.Center(lines, t.W)
	case document.Break:
		return []string{t.pageBreak()}
	}
	return nil
}

// heading returns the lines of h. The accent colour stands for the larger type of the top levels.
func (t typesetter) heading(h document.Heading) []string {
	style := t.Theme.Title
	if h.Level > 2 {
		style = t.italic.Bold(h.Level == 3)
	}
	return widget.StyleLines(style, widget.Wrap(t.firstLineIndent()+h.Text, t.W))
}

func (t typesetter) firstLineIndent() string {
	if t.isVietnamese {
		return strings.Repeat(" ", indentStep)
	}
	return ""
}

func (t typesetter) paragraph(p document.Paragraph) []string {
	switch {
	case p.Quote:
		const inset = indentStep * 3 / 2
		return widget.Indent(t.wrapRuns("", p.Runs, t.W-2*inset), inset)
	case p.Center:
		return widget.Center(t.wrapRuns("", p.Runs, t.W), t.W)
	}
	indent := max(0, p.Level) * indentStep
	return widget.Indent(t.wrapRuns(t.firstLineIndent(), p.Runs, t.W-indent), indent)
}

func (t typesetter) item(it document.Item) []string {
	level := max(1, it.Level)
	if t.isVietnamese {
		runs := append([]document.Run{{Text: cmp.Or(it.Marker, "-") + " "}}, it.Runs...)
		return t.wrapRuns(strings.Repeat(" ", level*indentStep), runs, t.W)
	}
	marker := it.Marker
	if marker == "" || markup.Marker(marker).IsBullet() {
		marker = [...]string{"–", "•"}[level%2]
	}
	hanging := strings.Repeat(" ", (level-1)*indentStep) + widget.Fit(marker, max(indentStep, widget.Width(marker)+1))
	lines := t.wrapRuns("", it.Runs, t.W-widget.Width(hanging))
	return append([]string{t.Theme.Text.Render(hanging) + lines[0]}, widget.Indent(lines[1:], widget.Width(hanging))...)
}

// withBar returns the lines that set produces, beside a bar if they record a decision or an action.
func (t typesetter) withBar(role document.Role, set func(typesetter) []string) []string {
	if role == document.NoRole || t.isVietnamese {
		return set(t)
	}
	bar := t.Theme.Dim.Render("│ ")
	if role == document.DecisionRole {
		bar = t.Theme.Title.Render("│ ")
	}
	t.W -= widget.Width(bar)
	lines := set(t)
	for i, line := range lines {
		lines[i] = bar + line
	}
	return lines
}

// wrapRuns wraps runs to w cells after an indent of spaces, and keeps their bold and italics.
// It returns at least one line.
func (t typesetter) wrapRuns(indent string, runs []document.Run, w int) []string {
	var words strings.Builder
	var runOf []int // the index in runs of each character but the spaces, which wrapping changes
	for i, run := range runs {
		words.WriteString(run.Text)
		for _, r := range run.Text {
			if !unicode.IsSpace(r) {
				runOf = append(runOf, i)
			}
		}
	}

	lines := widget.Wrap(indent+words.String(), max(1, w))
	for y, line := range lines {
		var styled strings.Builder
		start, current := 0, -1
		for x, r := range line {
			if unicode.IsSpace(r) || len(runOf) == 0 {
				continue
			}
			if current >= 0 && runOf[0] != current {
				styled.WriteString(t.runStyle(runs[current]).Render(line[start:x]))
				start = x
			}
			current, runOf = runOf[0], runOf[1:]
		}
		if current >= 0 {
			lines[y] = styled.String() + t.runStyle(runs[current]).Render(line[start:])
		}
	}
	return lines
}

func (t typesetter) runStyle(r document.Run) theme.Style {
	if r.Italic {
		return t.italic.Bold(r.Bold)
	}
	return t.Theme.Text.Bold(r.Bold)
}

func (t typesetter) pageBreak() string { return t.Theme.Rule.Render(strings.Repeat("═", t.W)) }

// printedPage returns the ballot papers of a printed page one below the other, separated by
// cutting lines.
func (t typesetter) printedPage(s document.Sheet) []string {
	ballot, lines := t.blocks(s.Paper), []string{t.pageBreak()}
	for n := range s.Across * s.Down {
		if n > 0 {
			lines = append(lines, "", t.Theme.Rule.Render(strings.Repeat("- ", t.W/2)))
		}
		lines = append(lines, ballot...)
	}
	return lines
}
