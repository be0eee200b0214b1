package widget

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/lazy"
)

// Page dimensions, in cells and lines.
const (
	// twoColumnWidth is the width from which the detail appears beside the
	// list. It corresponds to a window of 110 cells.
	twoColumnWidth = 108
	// MaxTextWidth is the maximum width of wrapped text.
	MaxTextWidth = 76

	minPreviewWidth, minPreviewHeight = 36, 8 // minimum size of the room preview

	minListRows = 3 // list rows that stay visible beside a long text
	indent      = "  "
)

// Draw lays out p in at most f.H lines. It also returns the number of pages
// that its text is split into; see Page.TextPage.
func (p Page) Draw(f Frame) (lines []string, pageCount int) {
	if p.Panes != nil {
		return p.Panes.Draw(f), 1
	}
	if !p.HasSidePanel(f.W) {
		return p.drawSingleColumn(f.WithSize(p.BodyWidth(f.W), f.H))
	}
	left := f.WithSize(p.BodyWidth(f.W), f.H)
	right := f.WithSize(f.W-left.W-2, f.H)
	lines, pageCount, layout := p.drawMainColumn(left, nil, 0)
	p.Detail = p.detailNotShownBy(layout)
	panel, panelPageCount := p.drawSidePanel(right)
	lines, panel = append(lines, make([]string, f.H)...), append(panel, make([]string, f.H)...)
	separator := " " + f.Theme.Rule.Render("│")
	for y := 1; y < f.H; y++ {
		lines[y] = Fit(lines[y], left.W) + separator + panel[y]
	}
	return lines[:f.H], max(pageCount, panelPageCount)
}

// HasSidePanel reports whether the page p is drawn in two columns at the given
// width.
func (p Page) HasSidePanel(width int) bool {
	hasDetail := !p.DetailBelow && (p.RowName != "" || p.Detail != nil)
	return width >= twoColumnWidth && (hasDetail || p.RoomPreview.Draw != nil)
}

// detailNotShownBy returns the detail without the passages that repeat a part of the
// cursor row that the list, in the layout l, shows in full.
func (p Page) detailNotShownBy(l tableLayout) []Passage {
	isShown := func(x Passage) bool { return l.showsInFull(p.List.Cursor, x.Repeats) }
	return slices.DeleteFunc(slices.Clone(p.Detail), isShown)
}

// BodyWidth returns the width of the page's main content, given the width of
// the whole page. The main content is its list, or whatever DrawBody draws.
// A list grows beyond its usual share if its rows need the space.
func (p Page) BodyWidth(width int) int {
	if !p.HasSidePanel(width) {
		return p.List.preferredWidth(min(width, twoColumnWidth), width)
	}
	most := min(width*2/3, width-minPreviewWidth-11)
	return p.List.preferredWidth(max(p.MinListWidth, min(width*55/100, most)), most)
}

// drawSingleColumn draws the layout in which the detail follows the list. The
// detail starts with the name of the cursor row if the list truncates that name.
func (p Page) drawSingleColumn(f Frame) (lines []string, pageCount int) {
	p.Detail = slices.DeleteFunc(slices.Clone(p.Detail), func(x Passage) bool { return x.WideOnly })
	repeats := func(x Passage) bool { return x.Repeats != NoRowPart }
	detail, reserved := slices.DeleteFunc(slices.Clone(p.Detail), repeats), p.DetailHeight
	var layout tableLayout
	draw := func() { lines, pageCount, layout = p.drawMainColumn(f, p.drawDetailBelow(f, detail), reserved) }
	draw()
	if len(detail) < len(p.Detail) && len(layout.rows) == p.List.Len {
		reserved = 0 // a list that does not scroll can use the lines to show its rows in full
		draw()
	}
	// A passage takes lines from the list, which may then cut another part of the row.
	for len(p.detailNotShownBy(layout)) > len(detail) {
		detail = p.detailNotShownBy(layout)
		draw()
	}
	if layout.cutsName(p.List.Cursor) && p.RowName != "" {
		detail = append([]Passage{NewPassage(Plain.Span(p.RowName))}, detail...)
		draw()
	}
	return lines, pageCount
}

// drawDetailBelow draws the passages that follow the list. Blank lines separate
// them if the whole page then fits.
func (p Page) drawDetailBelow(f Frame, detail []Passage) []string {
	const headerHeight = 6 // lines of the tabs and the summary, including spacing
	spaced := drawPassages(f, detail, true)
	if headerHeight+len(drawPassages(f, p.Intro, false))+max(p.List.Len, p.BodyHeight)+len(spaced) <= f.H {
		return spaced
	}
	return drawPassages(f, detail, false)
}

// drawSidePanel draws the right column of the two-column layout: the detail,
// and below it the room preview if the detail leaves enough space.
func (p Page) drawSidePanel(f Frame) (lines []string, pageCount int) {
	const minHeight = 23 // for the preview: the page height in a 27-line window
	detail := drawPassages(f, append([]Passage{NewPassage(Strong.Span(p.RowName))}, p.Detail...), true)
	lines, pageCount = Paginate(f, detail, f.H-1, p.TextPage)
	lines = append([]string{""}, lines...)
	box := f.WithSize(f.W-1, min(f.H-len(lines)-1, max(minPreviewHeight+4, f.H*2/5)))
	if p.RoomPreview.Draw == nil || f.H < minHeight || box.H < minPreviewHeight || box.W < minPreviewWidth {
		return lines, pageCount
	}
	lines = append(lines, make([]string, f.H-len(lines)-box.H)...)
	preview := Box(box, p.RoomPreview.Title, p.RoomPreview.Draw(box.WithSize(box.W-4, box.H-2)))
	for l := range strings.SplitSeq(preview, "\n") {
		lines = append(lines, " "+l)
	}
	return lines, pageCount
}

// drawMainColumn draws the page's tabs, summary, introduction and list,
// followed by the given lines of detail about the selected row. It reserves at
// least detailHeight lines for that detail. Blank lines separate the parts only
// if the list leaves space for them. It also returns the layout of the list.
func (p Page) drawMainColumn(f Frame, detail []string, detailHeight int) (_ []string, pageCount int, _ tableLayout) {
	tabs, summary, intro := p.drawTabs(f), p.Summary.draw(f), drawPassages(f, p.Intro, false)
	remarks := drawPassages(f, []Passage{NewPassage(p.Remarks...)}, false)
	if len(remarks) > f.H/2 {
		remarks = append(remarks[:f.H/2-1], indent+"…")
	}
	rows, footerHeight := p.List.Len+p.List.extraLines(), len(remarks)
	if p.DrawBody != nil {
		rows = max(p.BodyHeight, minListRows)
	}
	detailHeight = max(detailHeight, len(detail))
	if len(tabs) > 0 && len(summary) == 1 && len(tabs)+1+len(intro)+rows+footerHeight+detailHeight+2 > f.H {
		tabs, summary = p.mergeTabsAndSummary(f, tabs, summary)
	}
	free := f.H - len(tabs) - len(summary) - footerHeight - min(rows, minListRows+p.List.extraLines())
	pageCount = 1
	if len(intro)+len(detail) > free {
		if 2*len(intro) > free {
			intro, detail, detailHeight = append(intro, detail...), nil, 0
			intro, pageCount = Paginate(f, intro, free, p.TextPage)
		} else {
			detail, pageCount = Paginate(f, detail, free-len(intro), p.TextPage)
		}
	}
	detailHeight = min(detailHeight, max(0, free-len(intro)))
	// The list and the blank lines share this space. A list that fits
	// completely gives up no row for a blank line.
	space := f.H - len(tabs) - len(summary) - len(intro) - footerHeight - detailHeight
	listHeight := rows
	if rows > space {
		listHeight = max(minListRows+p.List.extraLines(), space-2)
	}
	blankLine := func(wanted bool) []string {
		if !wanted || space <= listHeight {
			return nil
		}
		space--
		return []string{""}
	}
	// The blank lines are allocated in order of importance.
	overDetail := blankLine(detailHeight > 0 && rows > 0)
	overList := blankLine(rows+footerHeight > 0 && len(tabs)+len(summary)+len(intro) > 0)
	overFooter := blankLine(footerHeight > 0 && rows > 0)
	overIntro := blankLine(len(intro) > 0 && len(tabs)+len(summary) > 0)
	top := blankLine(true)
	overSummary := blankLine(len(tabs) > 0 && len(summary) > 0)
	layout := p.List.layOut(f.WithSize(f.W, space))
	list := p.List.draw(f, layout)
	if p.DrawBody != nil {
		list = p.DrawBody(f.WithSize(f.W, space))
	}
	return slices.Concat(
		top, tabs, overSummary, summary, overIntro, intro, overList, list, overFooter, remarks, overDetail, detail,
	), pageCount, layout
}

// mergeTabsAndSummary moves a short form of the summary onto the line of the
// tabs. It returns its arguments unchanged if both do not fit on one line.
func (p Page) mergeTabsAndSummary(f Frame, tabs, summary []string) (_, _ []string) {
	brief := p.Summary
	brief.Bar, brief.Extra = Bar{}, ""
	if line := brief.line(f); Width(tabs[0]+line)+2 <= f.W {
		return []string{JoinLeftRight(tabs[0], line, f.W)}, nil
	}
	return tabs, summary
}

// Paginate splits text into pages of the given height. It returns the page at
// the given index, which wraps around, and the number of pages. If there are
// several pages, the last line of each is a PgDn hint with the page number.
func Paginate(f Frame, text []string, height, index int) (shown []string, pageCount int) {
	if len(text) <= height || height < 2 {
		return text[:min(len(text), max(0, height))], 1
	}
	pages := slices.Collect(slices.Chunk(text, height-1))
	page := index % len(pages)
	hint := f.Theme.Key.Render("PgDn") + f.Theme.Text.Render(fmt.Sprintf(" %d/%d", page+1, len(pages)))
	padding := make([]string, height-1-len(pages[page]))
	return slices.Concat(pages[page], padding, []string{indent + hint}), len(pages)
}

// drawTabs draws the tab bar. If the tabs do not all fit, it scrolls so that
// the selected tab is visible.
func (p Page) drawTabs(f Frame) []string {
	if len(p.Tabs) == 0 {
		return nil
	}
	parts := make([]string, len(p.Tabs))
	for i, name := range p.Tabs {
		if i == p.Tab {
			parts[i] = f.Theme.Tab.Render(" "+name+" ") + " "
		} else if name != "" {
			parts[i] = f.Theme.Text.Render(" "+name+" ") + " "
		}
	}
	from, arrows := 0, f.Theme.Key.Render("←→")
	for from < p.Tab && Width(strings.Join(parts[from:p.Tab+1], ""))+4 > f.W {
		from++
	}
	if len(p.Tabs) == 1 {
		arrows = ""
	}
	return []string{" " + Truncate(strings.Join(parts[from:], ""), f.W-4) + arrows}
}

// line formats the summary without its bar, as a single line of any width.
func (s Summary) line(f Frame) string {
	badge := ""
	if s.Badge.Text != "" {
		badge = f.Style(s.Badge.Tone).Bold(true).Reverse(true).Render(" " + s.Badge.Text + " ")
	}
	parts := []string{
		badge,
		f.RenderTone(Strong, s.Text),
		f.RenderTone(Plain, s.Extra),
		f.RenderTone(s.Outcome.Tone, s.Outcome.Text),
	}
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), "   ")
}

// draw draws the summary, with its bar if there is space. If the line is too
// long, Extra moves to the following lines.
func (s Summary) draw(f Frame) []string {
	const minBarWidth, maxBarWidth = 10, 40 // bar width in cells
	switch free := f.W - len(indent) - 3 - Width(s.line(f)); {
	case s == Summary{}:
		return nil
	case free >= minBarWidth && s.Bar.Total > 0:
		return []string{indent + s.line(f) + "   " + s.Bar.Draw(f, min(free, maxBarWidth))}
	case free >= -3 || s.Extra == "":
		return []string{indent + s.line(f)}
	}
	extra := drawPassages(f, []Passage{NewPassage(Plain.Span(s.Extra))}, false)
	s.Extra = ""
	return append(s.draw(f), extra...)
}

// drawPassages draws passages one below another. If spaced is true, a blank
// line separates them.
func drawPassages(f Frame, passages []Passage, spaced bool) (lines []string) {
	for _, p := range passages {
		drawn := p.draw(f.WithSize(min(f.W-len(indent), MaxTextWidth), f.H))
		spaceBefore := spaced || (p.Title != "" && f.H > 20)
		if len(drawn) > 0 && len(lines) > 0 && spaceBefore {
			lines = append(lines, "")
		}
		for _, l := range drawn {
			lines = append(lines, indent+l)
		}
	}
	return lines
}

// Height returns the number of lines that p takes below another passage, at the
// width of f.
func (p Passage) Height(f Frame) int {
	if lines := p.draw(f); len(lines) > 0 {
		return 1 + len(lines)
	}
	return 0
}

func (p Passage) draw(f Frame) (lines []string) {
	bar, figureWidth := "", 0
	for _, l := range p.Figure {
		figureWidth = max(figureWidth, Width(l)+3)
	}
	f.W -= figureWidth
	if p.ReadAloud != "" {
		bar = f.Theme.Title.Render("▌") + " "
	}
	for _, sentence := range SplitSentences(p.ReadAloud) {
		for _, l := range Wrap(sentence, f.W-2) {
			lines = append(lines, bar+f.Theme.Strong.Render(l))
		}
	}
	for _, span := range p.Lines {
		if span.Text != "" {
			lines = append(lines, StyleLines(f.Style(span.Tone), Wrap(span.Text, f.W))...)
		}
	}
	if figureWidth > 0 {
		lines = append(make([]string, max(0, len(p.Figure)-len(lines))/2), lines...)
		figure := FitBlock(p.Figure, figureWidth, len(p.Figure))
		lines = strings.Split(JoinHorizontal(figure, strings.Join(lines, "\n")), "\n")
	}
	if p.Title != "" && lines != nil {
		lines = append([]string{bar + f.Theme.Title.Render(strings.ToUpper(p.Title))}, lines...)
	}
	return lines
}

// abbreviationPattern matches a word whose full stop does not end a sentence: a
// title, an initial, or a word that contains another full stop or a slash.
var abbreviationPattern = lazy.Regexp(
	`^(Mrs?|Ms|Dr|Prof|Assoc|Rev|Hon|Cllr|St|No|ThS|TP|Tp|\p{Lu}|[GPT]G?S|BS|KS|LS)\.$|[./]\pL+\.$`,
)

// SplitSentences splits text into sentences for reading aloud. It does not
// split after an abbreviation such as "Mr." or "TS.", or before a lower-case
// letter or a digit.
func SplitSentences(text string) (sentences []string) {
	for line := range strings.Lines(text) {
		words, from := strings.Fields(line), 0
		for i, word := range words {
			isClauseNumber := i == from && unicode.IsDigit(rune(word[0]))
			hasFullStop := strings.HasSuffix(word, ".") && !abbreviationPattern().MatchString(word) && !isClauseNumber
			ends := hasFullStop || strings.ContainsAny(word[len(word)-1:], "?!")
			if i+1 < len(words) {
				next, _ := utf8.DecodeRuneInString(words[i+1])
				ends = ends && unicode.IsUpper(next)
			}
			if ends || i+1 == len(words) {
				sentences, from = append(sentences, strings.Join(words[from:i+1], " ")), i+1
			}
		}
	}
	return sentences
}
