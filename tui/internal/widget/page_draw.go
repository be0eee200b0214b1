package widget

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/lazy"
	"thuky/tui/internal/text"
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

// Draw lays out p in panes, on f.H lines. The outer borders take the window's margins,
// so each line is two cells wider than f. It also returns the number of pages that its
// text is split into; see Page.TextPage.
func (p Page) Draw(f Frame) (lines []string, pageCount int) {
	if p.Panes != nil {
		return p.Panes.Draw(f), 1
	}
	if f.W < twoColumnWidth {
		p.Overviews = nil
	}
	body := f.WithSize(p.BodyWidth(f.W), f.H-borderSize)
	if !p.HasSidePanel(f.W) {
		main := p.drawSingleColumn(body)
		lines, _ = main.drawAbove(f.WithSize(f.W+borderSize, f.H), p.Overviews)
		return lines, main.pageCount
	}
	main := p.drawMainColumn(body, nil, 0)
	lines, p.Overviews = main.drawAbove(f.WithSize(body.W+borderSize, f.H), p.Overviews)
	p.Detail = p.detailNotShownBy(main.list)
	panel, pageCount := p.drawSidePanel(f.WithSize(f.W-body.W, f.H), main.list.cutsName(p.List.Cursor))
	return joinColumns(lines, panel), max(main.pageCount, pageCount)
}

// A mainPane is the pane of a page that has its list.
type mainPane struct {
	pane
	list      tableLayout
	pageCount int // of its text
}

// HasSidePanel reports whether the page p is drawn in two columns at the given
// width.
func (p Page) HasSidePanel(width int) bool {
	return width >= twoColumnWidth && (p.RowName != "" || p.Detail != nil || p.RoomPreview.Draw != nil)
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
func (p Page) drawSingleColumn(f Frame) (main mainPane) {
	p.Detail = slices.DeleteFunc(slices.Clone(p.Detail), func(x Passage) bool { return x.WideOnly })
	repeats := func(x Passage) bool { return x.Repeats != NoRowPart }
	detail, reserved := slices.DeleteFunc(slices.Clone(p.Detail), repeats), p.DetailHeight
	draw := func() { main = p.drawMainColumn(f, p.drawDetailBelow(f, detail), reserved) }
	draw()
	if len(detail) < len(p.Detail) && len(main.list.rows) == p.List.Len {
		reserved = 0 // a list that does not scroll can use the lines to show its rows in full
		draw()
	}
	// A passage takes lines from the list, which may then cut another part of the row.
	for len(p.detailNotShownBy(main.list)) > len(detail) {
		detail = p.detailNotShownBy(main.list)
		draw()
	}
	if main.list.cutsName(p.List.Cursor) && p.RowName != "" {
		detail = append([]Passage{NewPassage(Plain.Span(p.RowName))}, detail...)
		draw()
	}
	return main
}

// drawDetailBelow draws the passages that follow the list. Blank lines separate
// them if the whole page then fits.
func (p Page) drawDetailBelow(f Frame, detail []Passage) []string {
	const headerHeight = 4 // lines of the summary, including spacing
	spaced := drawPassages(f, detail, true)
	if headerHeight+len(drawPassages(f, p.Intro, false))+max(p.List.Len, p.BodyHeight)+len(spaced) <= f.H {
		return spaced
	}
	return drawPassages(f, detail, false)
}

// drawMainColumn draws the page's tabs, summary, introduction and list,
// followed by the given lines of detail about the selected row. It reserves at
// least detailHeight lines for that detail. Blank lines separate the parts only
// if the list leaves space for them.
func (p Page) drawMainColumn(f Frame, detail []string, detailHeight int) (main mainPane) {
	main.Title, main.pageCount = p.drawTitle(f), 1
	main.Focused = !slices.ContainsFunc(p.Detail, func(x Passage) bool { return x.Focused })
	summary, intro := p.Summary.draw(f), drawPassages(f, p.Intro, false)
	remarks := drawPassages(f, []Passage{NewPassage(p.Remarks...)}, false)
	if len(remarks) > f.H/2 {
		remarks = append(remarks[:f.H/2-1], indent+"…")
	}
	rows, footerHeight := p.List.Len+p.List.extraLines(), len(remarks)
	if p.DrawBody != nil {
		rows = max(p.BodyHeight, minListRows)
	}
	detailHeight = max(detailHeight, len(detail))
	if len(summary) == 1 && 1+len(intro)+rows+footerHeight+detailHeight > f.H {
		main.Note = p.Summary.noteBeside(f, main.Title)
	}
	if main.Note != "" {
		summary = nil
	}
	free := f.H - len(summary) - footerHeight - min(rows, minListRows+p.List.extraLines())
	if len(intro)+len(detail) > free {
		if 2*len(intro) > free {
			intro, detail, detailHeight = append(intro, detail...), nil, 0
			intro, main.pageCount = Paginate(f, intro, free, p.TextPage)
		} else {
			detail, main.pageCount = Paginate(f, detail, free-len(intro), p.TextPage)
		}
	}
	detailHeight = min(detailHeight, max(0, free-len(intro)))
	// The list and the blank lines share this space. A list that fits
	// completely gives up no row for a blank line.
	space := f.H - len(summary) - len(intro) - footerHeight - detailHeight
	listHeight := rows
	if rows > space && p.DrawBody == nil {
		listHeight = max(minListRows+p.List.extraLines(), space-1)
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
	overList := blankLine(rows+footerHeight > 0 && len(summary)+len(intro) > 0)
	overFooter := blankLine(footerHeight > 0 && rows > 0)
	overIntro := blankLine(len(intro) > 0 && len(summary) > 0)
	underTabs := blankLine(len(p.Tabs) > 0)
	main.list = p.List.layOut(f.WithSize(f.W, space))
	main.Foot = hiddenLabel(main.list.from, p.List.Len-main.list.from-len(main.list.rows))
	list := p.List.draw(f, main.list)
	if p.DrawBody != nil {
		list = p.DrawBody(f.WithSize(f.W, space))
	}
	if p.BodyPosition != nil {
		main.Foot = p.BodyPosition()
	}
	main.lines = slices.Concat(
		underTabs, summary, overIntro, intro, overList, list, overFooter, remarks, overDetail, detail,
	)
	return main
}

// noteBeside returns a short form of the summary for a border that has the given title.
// It returns "" if both do not fit.
func (s Summary) noteBeside(f Frame, title string) string {
	const rules = 7 // cells of the border around and between them
	for _, s.Extra = range []string{s.Extra, ""} {
		if line := s.line(f); Width(title+line)+rules <= f.W {
			return line
		}
	}
	return ""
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

// drawTitle returns the tab bar, or the title if there are no tabs. If the tabs do not
// all fit, it scrolls so that the selected tab is visible.
func (p Page) drawTitle(f Frame) string {
	const reserved = 7 // cells for the arrows and the border
	if len(p.Tabs) == 0 {
		return p.Title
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
	for from < p.Tab && Width(strings.Join(parts[from:p.Tab+1], ""))+reserved > f.W {
		from++
	}
	if len(p.Tabs) == 1 {
		arrows = ""
	}
	return ansi.ResetStyle + Truncate(strings.Join(parts[from:], ""), f.W-reserved) + arrows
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
		lines = append([]string{bar + f.Theme.Title.Render(text.Capitalise(p.Title))}, lines...)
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
