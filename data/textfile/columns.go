package textfile

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting/lazy"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/meeting/slice"
)

// This file turns lines whose columns are set with tabs or spaces into tables.

// A sourceLine is a line of a file that may be a row of such a table.
type sourceLine struct {
	text string // with its tabs and spaces
	add  func() // appends the line if it is not a row

	isProportional bool // its characters differ in width, so text does not show where its cells are
}

// addLinesOrTables appends lines, with a table in place of those that are set in columns.
func (b *builder) addLinesOrTables(lines []sourceLine) {
	texts := slice.Map(lines, func(line sourceLine) string { return line.text })
	for i := 0; i < len(lines); {
		c := markup.ColumnsAt(texts[i:])
		block := lines[i : i+max(1, c.Lines)]
		i += len(block)
		if c.Lines == 0 || (b.notes != nil && !c.JoinsFigures) { // the tabs in notes may follow labels
			for _, line := range block {
				line.add()
			}
			continue
		}
		isProportional := func(l sourceLine) bool { return l.isProportional }
		if c.Fit == markup.FitByPosition && slices.ContainsFunc(block, isProportional) {
			c.Fit = markup.NoFit
		}
		b.addColumns(c)
	}
}

// addColumns appends c as a table, or as paragraphs if its columns are not known.
func (b *builder) addColumns(c markup.Columns) {
	if c.Fit == markup.NoFit {
		b.noteUnclearRows(c)
		for _, text := range c.Texts() {
			b.addBlock(markup.Block{Spans: unstyledSpans(text)})
		}
		return
	}
	for _, row := range c.Rows {
		for column, cell := range row {
			row[column] = name.Normalize(cell)
		}
	}
	b.addTable(c.Rows, c.HasHeader)
}

// noteUnclearRows remembers the rows that keep c from being a table, for the notice.
func (b *builder) noteUnclearRows(c markup.Columns) {
	for _, at := range c.Doubtful {
		b.unclear = append(b.unclear, name.Normalize(cmp.Or(c.Rows[at]...)))
	}
}

// hasFiguresInColumns reports whether a line has two figures with only a gap between them.
func hasFiguresInColumns(line string) bool { return markup.ColumnsAt([]string{line}).JoinsFigures }

// formatColumns returns text with the markup of a table in place of lines that are set in
// columns. It leaves the quoted cells of a spreadsheet to [markup.ConvertPastedText].
func (b *builder) formatColumns(text string) string {
	if strings.Contains(text, "\t\"") || (strings.Contains(text, "\"\t") && strings.Contains("\n"+text, "\n\"")) {
		return text
	}
	var formatted []string
	for lines := strings.Split(text, "\n"); len(lines) > 0; {
		if c := markup.ColumnsAt(lines); c.Lines > 0 {
			if c.Fit == markup.NoFit {
				b.noteUnclearRows(c)
			}
			formatted, lines = append(formatted, c.Format()...), lines[c.Lines:]
		} else {
			formatted, lines = append(formatted, lines[0]), lines[1:]
		}
	}
	return strings.Join(formatted, "\n")
}

var (
	fencePattern  = lazy.Regexp("```+|~~~+")
	markupPattern = lazy.Regexp("[*`[<>|\\\\#~]|_\\pL|&\\w+;")
)

// fenceColumns returns markdown with a code fence around plain lines that have figures in
// columns. Markdown would otherwise split them at an indented line or a rule.
func fenceColumns(markdown string) string {
	if strings.Contains(markdown, "</") { // a fence inside HTML would be printed
		return markdown
	}
	var fenced []string
	openFence := ""
	for lines := strings.Split(markdown, "\n"); len(lines) > 0; {
		c := markup.ColumnsAt(lines)
		taken := max(1, c.Lines)
		block := strings.Join(lines[:taken], "\n")
		for _, fence := range fencePattern().FindAllString(block, -1) {
			if openFence == "" {
				openFence = fence
			} else if strings.HasPrefix(fence, openFence) {
				openFence = ""
			}
		}
		if openFence == "" && c.JoinsFigures && !markupPattern().MatchString(block) {
			block = "```\n" + block + "\n```"
		}
		fenced, lines = append(fenced, block), lines[taken:]
	}
	return strings.Join(fenced, "\n")
}
