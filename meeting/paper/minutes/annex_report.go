package minutes

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// An annexedReport is a typed text that prints as an annex. It may be stored in several parts.
type annexedReport struct {
	key   meeting.EntryKey // of its first part
	lines []string         // the first is its title
}

// annexedReportsIn returns the annexed reports of a section, in order.
func (w *writer) annexedReportsIn(section meeting.SectionID) (reports []annexedReport) {
	for _, text := range w.M.TypedTextsInSection(section) {
		at := slices.IndexFunc(reports, func(r annexedReport) bool { return r.key.Whole() == text.Key.Whole() })
		switch {
		case !text.Key.IsAnnexedReport():
		case at < 0:
			reports = append(reports, annexedReport{text.Key, slices.Clip(text.Lines)})
		default:
			reports[at].lines = append(reports[at].lines, text.Lines...)
		}
	}
	return reports
}

// title returns the report's title as plain text.
func (r annexedReport) title() string {
	heading, _ := blocksWithFirstLineAsHeading(r.lines[:1], 1)[0].(document.Heading)
	return heading.Text
}

// body returns the report's text below its title.
func (r annexedReport) body() []document.Block {
	blocks := blocksWithFirstLineAsHeading(r.lines, 1)[1:]
	new(openHeadings).nest(r.lines[1:], blocks, 1)
	return blocks
}

// addReportAnnexes adds an annex for each annexed report in sections. Such an annex is locked,
// because the secretary edits the report under its item.
func (w *writer) addReportAnnexes(sections []Section) {
	for _, s := range sections {
		for _, r := range w.annexedReportsIn(s.ID) {
			w.AddAnnex(r.key, "report", r.title(), func() { w.WriteBlocks(r.body()...) })
			w.annexes[len(w.annexes)-1].Locked = true
		}
	}
}

// referenceToReport returns the sentence that stands in a section in place of an annexed report.
// It is empty, but not nil, for a later part of the report.
func (w *writer) referenceToReport(section meeting.SectionID, key meeting.EntryKey) []document.Block {
	for _, r := range w.annexedReportsIn(section) {
		if r.key == key {
			title := r.title()
			if _, bare := cutAnnexLabel(title); w.IsVietnamese() && bare != "" {
				title = bare
			}
			reference := w.Localise(lang.Text{"(Có phụ lục kèm theo: %s.)", "(See the annex: %s.)"},
				prose.AsClause(title))
			return w.CaptureBlocks(func() { w.WriteItalic(reference) })
		}
	}
	return []document.Block{}
}
