package widget

import (
	"cmp"
	"slices"

	"thuky/tui/internal/text"
)

// minOverviewHeight is the least number of lines that is worth giving to an overview.
const minOverviewHeight = 9

// A pane is a border and the lines within it.
type pane struct {
	Border
	lines []string
}

func (p pane) height() int { return len(p.lines) + borderSize }

// A stack is a column of panes.
type stack []pane

func (s stack) height() (total int) {
	for _, p := range s {
		total += p.height()
	}
	return total
}

// draw returns the lines of the panes, which fill f. The last takes the spare lines.
func (s stack) draw(f Frame) (lines []string) {
	for i, p := range s {
		height := p.height()
		if i == len(s)-1 {
			height = f.H - len(lines)
		}
		lines = append(lines, p.Draw(f.WithSize(f.W, height), p.lines)...)
	}
	return lines
}

// paneIn returns the preview as a pane that is no larger than f.
func (describe PreviewFunc) paneIn(f Frame) (p pane) {
	preview, height := describe(Inside(f)), Inside(f).H
	p.Title, p.Note = preview.Title, preview.Note
	if len(preview.Lines) > height {
		preview.Lines, p.Foot = preview.Lines[:height], "↓"
	}
	p.lines = Indent(preview.Lines, 1)
	return p
}

// joinColumns appends each line of right to that of left, in place.
func joinColumns(left, right []string) []string {
	for y := range min(len(left), len(right)) {
		left[y] += right[y]
	}
	return left
}

// drawAbove fills f with p and, if p is short, with a row of overviews below it. That row
// has a fixed height, so that it stays still as p changes. It also returns the overviews
// that it did not draw.
func (p pane) drawAbove(f Frame, overviews []PreviewFunc) (lines []string, rest []PreviewFunc) {
	count, height := min(len(overviews), 1+f.W/twoColumnWidth), overviewHeight(f)
	if count == 0 || height < minOverviewHeight || p.height()+height > f.H {
		return p.Draw(f, p.lines), overviews
	}
	row := make([]string, height)
	for i, describe := range overviews[:count] {
		area := f.WithSize((f.W+i)/count, height)
		row = joinColumns(row, stack{describe.paneIn(area)}.draw(area))
	}
	return append(p.Draw(f.WithSize(f.W, f.H-height), p.lines), row...), overviews[count:]
}

// overviewHeight returns the height of a pane at the bottom of a column that fills f.
func overviewHeight(f Frame) int { return f.H * 45 / 100 }

// drawSidePanel fills f with the right column of a wide page: the detail and the preview,
// above the room view and any overviews for which they leave space.
func (p Page) drawSidePanel(f Frame, isNameCut bool) (lines []string, pageCount int) {
	if isNameCut {
		p.Detail, p.RowName = slices.Insert(p.Detail, 0, NewPassage(Strong.Span(p.RowName))), ""
	}
	var preview pane
	if p.Preview != nil {
		preview = p.Preview.paneIn(f)
	}
	if Width(p.RowName) > f.W-titleMargin || (len(preview.lines) > 0 && preview.Title == p.RowName) {
		p.RowName = ""
	}
	p.Detail = slices.DeleteFunc(p.Detail, func(x Passage) bool { return x.InPreview && len(preview.lines) > 0 })
	panes := p.detailPanes(f, len(preview.lines) > 0)
	if panes.height() > f.H {
		detail := drawPassages(f.WithSize(f.W-borderSize, f.H), p.Detail, true)
		lines, pageCount = Paginate(f, detail, f.H-borderSize, p.TextPage)
		return Border{Title: p.detailTitle(f)}.Draw(f, lines), pageCount
	}
	bottom := p.drawRoomPreview(f, f.H-panes.height())
	if free := f.H - panes.height() - len(bottom) - borderSize; free > 0 && len(preview.lines) > 0 {
		if len(preview.lines) > free {
			preview.lines, preview.Foot = preview.lines[:free], "↓"
		}
		panes = append(panes, preview)
	}
	if last := len(p.Overviews) - 1; last >= 0 && panes.height() == borderSize { // the only pane is empty
		panes, p.Overviews = stack{p.Overviews[last].paneIn(f.WithSize(f.W, f.H-len(bottom)))}, p.Overviews[:last]
	}
	for _, describe := range p.Overviews {
		free := f.WithSize(f.W, f.H-len(bottom))
		area := f.WithSize(f.W, overviewHeight(free))
		if area.H < minOverviewHeight || panes.height()+area.H > free.H {
			break
		}
		bottom = append(stack{describe.paneIn(area)}.draw(area), bottom...)
	}
	return append(panes.draw(f.WithSize(f.W, f.H-len(bottom))), bottom...), 1
}

func (p Page) detailTitle(f Frame) string { return cmp.Or(p.RowName, f.T(text.DetailPane)) }

// detailPanes returns a pane for the passages without a title, and one for each of the
// others. It leaves out empty panes, unless the column would then have none.
func (p Page) detailPanes(f Frame, hasPreview bool) stack {
	panes := stack{{Border: Border{Title: p.detailTitle(f)}}}
	for _, passage := range p.Detail {
		border := Border{Title: text.Capitalise(passage.Title), Focused: passage.Focused}
		passage.Title = ""
		switch lines := Indent(passage.draw(f.WithSize(min(Inside(f).W, MaxTextWidth), f.H)), 1); {
		case len(lines) == 0:
		case border.Title != "":
			panes = append(panes, pane{border, lines})
		case panes[0].lines == nil:
			panes[0].lines = lines
		default:
			panes[0].lines = slices.Concat(panes[0].lines, []string{""}, lines)
		}
	}
	if panes[0].lines == nil && (len(panes) > 1 || hasPreview) {
		return panes[1:]
	}
	return panes
}

// drawRoomPreview draws the room view on at most free lines of a column that fills f. It
// returns nil if there is no room view, or too little space.
func (p Page) drawRoomPreview(f Frame, free int) []string {
	const minHeight = 23 // the page height in a 27-line window
	area := f.WithSize(f.W, min(free, max(minPreviewHeight+4, overviewHeight(f))))
	if p.RoomPreview.Draw == nil || f.H < minHeight || area.H < minPreviewHeight || area.W < minPreviewWidth {
		return nil
	}
	return Border{Title: p.RoomPreview.Title}.Draw(area, Indent(p.RoomPreview.Draw(Inside(area)), 1))
}
