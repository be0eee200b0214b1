package minutes

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/markup"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// fillPrintedTextOfSection works out the final text of each passage in the
// section s, and stores it in the passage's Printed field. It removes passages
// that have neither generated nor typed text. If the secretary typed several
// passages in a row, one list or table can span them.
func (w *writer) fillPrintedTextOfSection(s *Section) {
	s.Entries = slices.DeleteFunc(s.Entries, func(e Entry) bool { return e.Generated == nil && len(e.Lines) == 0 })
	w.setPrintedTextOfActions(s.Entries)
	level := w.headingLevel(*s)
	restoreNumbers := renumberReports(s.Entries)

	var typed []*Entry
	for i := range s.Entries {
		e := &s.Entries[i]
		switch {
		case !e.isPrinted():
			e.Printed = nil
		case e.Kind == HeadingEntry && e.isReworded():
			e.Printed = blocksWithFirstLineAsHeading(e.Lines, max(level, 1))
		case e.Kind == HeadingEntry:
			e.Printed = e.Generated
		case e.Key.ReportOfAnnex() != "":
			e.Printed = e.Generated
		case e.Key.IsAnnexedReport() && s.ID != meeting.AnnexSection:
			e.Printed = w.referenceToReport(s.ID, e.Key)
		case e.Kind == TextEntry && s.ID == meeting.AnnexSection:
			e.Printed = blocksWithFirstLineAsHeading(e.Lines, level)
		case w.forDisputes && e.isReworded() && e.Generated != nil && e.Fact == meeting.Fact{}:
			e.Printed = withHeadingLevel(w.generatedAndRewordedBlocks(e), level+1)
		case len(e.Lines) > 0 && !e.isUneditedNote():
			e.Printed = withHeadingLevel(w.rewordingInGeneratedLayout(e), level+1)
			if e.Printed == nil {
				typed = append(typed, e)
				continue
			}
		case e.action == nil:
			e.Printed = withHeadingLevel(e.Generated, level+1)
		}

		if len(e.Printed) > 0 {
			w.setPrintedTextOfTypedEntries(typed, level+1)
			typed = nil
		}
	}
	w.setPrintedTextOfTypedEntries(typed, level+1)

	nestSubheadings(s.ID, s.Entries)
	restoreNumbers()
	w.printRowsAsTablesOfActions(s.Entries)
	w.printTasksOfTypedDecisions(s.Entries)
	w.printOwnersOfTypedActions(s.Entries)
	w.styleEntries(s)
}

// rewordingInGeneratedLayout returns the secretary's wording of a speech, an action or a passage
// with a table, in the layout that was generated for it. Markup cannot express that, so changing
// one letter would otherwise move the passage or its neighbours. The result is nil for any other
// entry, and if she changed the structure of a speech or action as well as its words.
func (w *writer) rewordingInGeneratedLayout(e *Entry) []document.Block {
	switch {
	case e.Kind == TextEntry:
		return nil
	case e.speech == nil && e.action == nil:
		return withGeneratedColumns(e.Lines, e.Generated)
	}
	reworded := markup.Parse(e.Lines)
	hasSameShape := func(typed markup.Block, generated document.Block) bool {
		original, _ := toMarkupBlock(generated)
		return typed.Kind == original.Kind && typed.Marker == original.Marker
	}
	if !slices.EqualFunc(reworded, e.Generated, hasSameShape) {
		return nil
	}
	blocks := prose.BlocksFromParsedMarkup(reworded)
	for i, b := range e.Generated {
		if item, ok := b.(document.Item); ok {
			item.Runs = document.RunsOf(blocks[i])
			blocks[i] = item
		}
	}
	return blocks
}

// withGeneratedColumns returns lines as blocks. Each table has the alignment and widths of its
// counterpart in generated, if it has as many columns. The result is nil if generated has no table.
func withGeneratedColumns(lines []string, generated []document.Block) []document.Block {
	var tables []document.Table
	for _, b := range generated {
		if t, ok := b.(document.Table); ok {
			tables = append(tables, t)
		}
	}
	if tables == nil {
		return nil
	}
	return prose.EditBlocks(prose.BlocksFromMarkup(lines), func(t *document.Table) {
		if len(tables) == 0 || len(tables[0].Columns) != len(t.Columns) {
			return
		}
		for i, column := range tables[0].Columns {
			column.Title = t.Columns[i].Title
			t.Columns[i] = column
		}
		tables = tables[1:]
	})
}

// setPrintedTextOfTypedEntries fills in the Printed field of consecutive
// passages that the secretary typed. Headings in them get headingLevel. If a
// table spans several passages, the first passage prints the whole table.
func (w *writer) setPrintedTextOfTypedEntries(entries []*Entry, headingLevel int) {
	lines, tableStart := make([][]string, len(entries)), 0
	for i, e := range entries {
		rows := markup.ContinuedTableRows(lines[tableStart], e.Lines)
		if rows > 0 && !w.areEquallyConfidential(entries[tableStart], e) {
			rows = 0
		}
		lines[tableStart] = append(slices.Clip(lines[tableStart]), e.Lines[:rows]...)
		lines[i] = e.Lines[rows:]
		if len(lines[i]) > 0 {
			tableStart = i
		}
	}
	var parser markup.Parser
	for i, e := range entries {
		e.Printed = withHeadingLevel(prose.BlocksFromParsedMarkup(parser.Parse(lines[i])), headingLevel)
		if len(lines[i]) == 0 {
			e.Printed = []document.Block{}
		}
	}
}

// areEquallyConfidential reports whether the passages a and b of the minutes are
// both public or both confidential.
func (w *writer) areEquallyConfidential(a, b *Entry) bool {
	secrets := w.Secrets()
	return secrets.IsEntryConfidential(a.Key) == secrets.IsEntryConfidential(b.Key)
}

// headingLevel returns the heading level for the section s of the minutes. A
// top-level agenda item has level 2 in every language, even though only
// Vietnamese minutes put level 1 headings above the items. Headings inside the
// section's text are one level deeper than the section.
func (w *writer) headingLevel(s Section) int {
	switch {
	case s.Item != nil:
		return s.Item.Level + 1
	case s.ID == meeting.OtherSection:
		return 2
	case w.IsVietnamese() && (s.ID == meeting.HeadSection || s.ID == meeting.EndSection):
		return 0
	}
	return 1
}

// withHeadingLevel returns a copy of blocks whose headings have the given level.
func withHeadingLevel(blocks []document.Block, level int) []document.Block {
	return prose.EditBlocks(slices.Clone(blocks), func(h *document.Heading) { h.Level = level })
}

// blocksWithFirstLineAsHeading converts lines to blocks, and makes the first
// line a heading. A label such as "1." stays part of the heading.
func blocksWithFirstLineAsHeading(lines []string, level int) []document.Block {
	title := markup.Text(markup.ParseInline(markup.WithoutMergeMarks(lines[0])))
	if first := markup.Parse(lines[:1]); len(first) == 1 && first[0].Marker == "" && first[0].Table == nil {
		title = markup.Text(first[0].Spans)
	}
	body := withHeadingLevel(prose.BlocksFromMarkup(lines[1:]), level+1)
	return append([]document.Block{document.Heading{Level: level, Text: title}}, body...)
}

// needsHeading reports whether the section s of the minutes has printed content
// that needs the section's heading above it.
func (s Section) needsHeading() bool {
	return slices.ContainsFunc(s.EntriesAfterHeading(), func(e Entry) bool {
		return e.isPrinted() && e.placement != placeAsPostscript && (e.placement != placeWithHeading || e.isReworded())
	})
}

// hideEmptyHeadings hides each generated heading of the minutes that has
// nothing below it. The headings of agenda items stay.
func (w *writer) hideEmptyHeadings(sections []Section) {
	index := func(id meeting.SectionID) int {
		return slices.IndexFunc(sections, func(s Section) bool { return s.ID == id })
	}
	hideUnless := func(needed bool, key meeting.EntryKey) {
		if _, e := FindEntry(sections, key); e != nil && !needed {
			e.Printed = nil
		}
	}
	other, conclusions := index(meeting.OtherSection), index(meeting.ConclusionsSection)
	decisions := index(meeting.DecisionsSection)
	gathered := w.listsDecisionsAtEnd() // the conclusions then include the decisions

	hideUnless(sections[other].needsHeading(), meeting.HeadingKey(meeting.OtherSection))
	hideUnless(sections[decisions].needsHeading() && !gathered, meeting.HeadingKey(meeting.DecisionsSection))
	concludes := (gathered && sections[decisions].needsHeading()) || sections[conclusions].needsHeading()
	hasItemHeading := endsWithConcludingRemarks(sections[:conclusions]) &&
		!sections[conclusions].Entries[0].isReworded()
	hideUnless(concludes && !hasItemHeading, meeting.HeadingKey(meeting.ConclusionsSection))
	hideUnless(!w.usesShortMinutes() || slices.ContainsFunc(sections, func(s Section) bool {
		return (s.Item != nil || s.ID == meeting.OtherSection) && len(PrintedBlocks(s)) > 0
	}), entrykey.Proceedings)
}

// raiseItemHeadingsWithoutParent moves the agenda items' headings up one level
// if their parent heading is missing. Otherwise they would seem to belong to
// the previous part of the minutes, such as the attendance.
//
// The parent heading is missing if the secretary left it out and typed no
// replacement.
func raiseItemHeadingsWithoutParent(sections []Section) {
	head := sections[0].Entries
	at := slices.IndexFunc(head, func(e Entry) bool { return e.Key == entrykey.Proceedings })
	if at < 0 || !head[at].Omit {
		return
	}
	replaced := slices.ContainsFunc(head[max(0, at-1):], func(e Entry) bool {
		return e.Kind == TextEntry && slices.ContainsFunc(e.Printed, isHeadingBlock)
	})
	if replaced {
		return
	}
	raise := func(h *document.Heading) { h.Level = max(1, h.Level-1) }
	for _, s := range sections {
		if s.Item == nil && s.ID != meeting.OtherSection {
			continue
		}
		for i, e := range s.Entries {
			s.Entries[i].Printed = prose.EditBlocks(slices.Clone(e.Printed), raise)
		}
	}
}

// endsWithConcludingRemarks reports whether the last printed section is the agenda
// item for the chair's concluding remarks. The list of conclusions then shares
// that item's heading.
func endsWithConcludingRemarks(sections []Section) bool {
	for _, s := range slices.Backward(sections) {
		if len(PrintedBlocks(s)) > 0 {
			return s.Item != nil && s.Item.Type == meeting.Directing && len(s.Item.Spans) > 0
		}
	}
	return false
}

// PrintedBlocks returns everything that the given sections of the minutes
// print, in order.
func PrintedBlocks(sections ...Section) (blocks []document.Block) {
	for _, s := range sections {
		for _, e := range s.Entries {
			blocks = append(blocks, e.Printed...)
		}
	}
	return blocks
}

// groupEntriesIntoAnnexes divides the passages of the section s into the
// annexes of the minutes. Each passage that the secretary typed starts a new
// annex. So does the heading of an annex that the program generated. Any other
// passage continues the previous annex.
func groupEntriesIntoAnnexes(s Section) (annexes []document.Annex) {
	for _, e := range s.Entries {
		switch {
		case len(e.Printed) == 0:
		case startsAnnex(e):
			title, _ := e.Printed[0].(document.Heading)
			annexes = append(annexes, document.Annex{Title: title.Text, Body: slices.Clip(e.Printed[1:])})
		case len(annexes) == 0:
			annexes = append(annexes, document.Annex{Body: slices.Clip(e.Printed)})
		default:
			last := &annexes[len(annexes)-1]
			last.Body = append(last.Body, e.Printed...)
		}
	}
	return annexes
}

func isHeadingBlock(b document.Block) bool {
	_, ok := b.(document.Heading)
	return ok
}

// setTitleFromBlocks replaces the document's title with the text in blocks. The
// first line becomes d.Heading, and the other lines become d.Subject.
//
// If blocks is empty, both fields are cleared. The old heading is then kept in
// d.Name, which describes a document that has no heading.
func setTitleFromBlocks(d *document.Document, blocks []document.Block) {
	if len(blocks) == 0 {
		d.Name, d.Heading, d.Subject = d.Heading, "", nil
		return
	}
	var lines []string
	for _, b := range blocks {
		switch b := b.(type) {
		case document.Heading:
			lines = append(lines, b.Text)
		case document.Paragraph:
			lines = append(lines, document.RunsText(b.Runs))
		case document.Item:
			lines = append(lines, b.Marker+" "+document.RunsText(b.Runs))
		case document.Table:
			lines = append(lines, markup.PlainLines(BlocksToMarkup([]document.Block{b}))...)
		}
	}
	d.Heading, d.Subject = lines[0], lines[1:]
}

// startsAnnex reports whether e, a passage among the annexes, prints the title of one.
func startsAnnex(e Entry) bool {
	return len(e.Printed) > 0 && (e.Kind == TextEntry || (e.annexOf != "" && isHeadingBlock(e.Printed[0])))
}
