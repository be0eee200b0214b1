package minutes

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/meeting/paper/document"
)

// topSubheadingDepth is the depth of the highest heading that can be typed within an item.
// An included report writes the same rank with a single number sign.
const topSubheadingDepth = len("##")

// nestSubheadings prints each typed heading of a section one level below the nearest
// earlier heading that has fewer number signs.
func nestSubheadings(section meeting.SectionID, entries []Entry) {
	var open openHeadings
	for _, e := range entries {
		switch {
		case e.Kind != TextEntry || len(e.Lines) == 0 || len(e.Printed) == 0 || e.Key.IsAnnexedReport():
		case section == meeting.AnnexSection: // each annex stands alone, below its title
			new(openHeadings).nest(e.Lines[1:], e.Printed[1:], 1)
		default:
			open.nest(e.Lines, e.Printed, topSubheadingDepth)
		}
	}
}

// openHeadings holds the depths of the headings above a line, outermost first.
type openHeadings []int

// nest lowers the headings among blocks, which were parsed from lines. A depth of less than
// top counts as top.
func (open *openHeadings) nest(lines []string, blocks []document.Block, top int) {
	for i, b := range blocks {
		heading, isHeading := b.(document.Heading)
		if !isHeading {
			continue
		}
		at := slices.IndexFunc(lines, markup.IsHeading)
		if at < 0 {
			return
		}
		depth := max(len(markup.Scan(lines[at]).Mark), top)
		parents := slices.DeleteFunc(*open, func(above int) bool { return above >= depth })
		heading.Level = min(heading.Level+len(parents), document.MaxHeadingLevel)
		blocks[i], lines, *open = heading, lines[at+1:], append(parents, depth)
	}
}

// renumberReports gives the lines of each report that asks for it the numbers with which they
// print. A report may be in several parts. restore puts the stored lines back, for the editor.
func renumberReports(entries []Entry) (restore func()) {
	stored, reports := map[int][]string{}, map[meeting.EntryKey][]string{}
	for i, e := range entries {
		if e.Key.IsRenumberedReport() {
			stored[i], reports[e.Key.Whole()] = e.Lines, append(reports[e.Key.Whole()], e.Lines...)
		}
	}
	for key, lines := range reports {
		lines = markup.RankBelowItem(lines)
		for i, e := range entries {
			if e.Key.Whole() == key {
				entries[i].Lines, lines = lines[:len(e.Lines)], lines[len(e.Lines):]
			}
		}
	}
	return func() {
		for i, lines := range stored {
			entries[i].Lines = lines
		}
	}
}
