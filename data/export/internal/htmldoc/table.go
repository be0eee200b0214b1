package htmldoc

import (
	"fmt"
	"strconv"

	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper"
)

// writeTable writes t. Its header row repeats on each printed page.
func (h writer) writeTable(t paper.Table) {
	class := ""
	if len(t.Columns) >= layout.WideTableColumns {
		class = "wide"
	}
	if _, cell := h.page.TableStyles(t); cell.ID == layout.StyleDenseTableText {
		class = "dense"
	}
	h.openTag("table", class)
	h.writeRaw("\n")
	h.writeElement("caption", "", t.Caption)
	h.writeRaw("<colgroup>")
	for _, w := range layout.ColumnWidths(t.Columns, 1000) {
		h.writeRaw(`<col style="width:`, strconv.FormatFloat(float64(w)/10, 'f', 1, 64), `%">`)
	}
	h.writeRaw("</colgroup>\n")
	if !t.NoHeader {
		h.writeTableHeader(t)
	}
	h.writeRaw("<tbody>\n")
	for i, row := range t.Rows {
		if t.IsHeading(i) {
			h.writeHeadingRow(t, row)
		} else {
			h.writeTableRow(t, row)
		}
	}
	h.writeRaw("</tbody>\n</table>\n")
}

func (h writer) writeTableHeader(t paper.Table) {
	h.writeRaw("<thead><tr>")
	for i, s := range layout.ColumnTitles(t) {
		h.writeRaw(`<th scope="col"`)
		class := alignClasses[t.Columns[i].Align]
		if class != "" && h.typography.Style(layout.StyleTableHead).Align == "" {
			h.writeRaw(` class="`, class, `"`)
		}
		h.writeRaw(">")
		h.writeEscaped(s)
		h.writeRaw("</th>")
	}
	h.writeRaw("</tr></thead>\n")
}

// alignClasses maps centre and right alignment to the CSS classes for table
// cells.
var alignClasses = map[paper.Align]string{paper.Center: "centre", paper.Right: "right"}

func (h writer) writeTableRow(t paper.Table, row []string) {
	h.writeRaw("<tr")
	if t.Tall > 0 {
		h.writeRaw(fmt.Sprintf(` style="height:%.1fem"`, t.Tall*typeface.LineHeight))
	}
	h.writeRaw(">")
	for i, s := range row {
		h.openTag("td", alignClasses[t.Columns[i].Align])
		h.writeEscaped(s)
		h.writeRaw("</td>")
	}
	h.writeRaw("</tr>\n")
}

// writeHeadingRow writes a row that introduces a group of rows.
func (h writer) writeHeadingRow(t paper.Table, row []string) {
	h.writeRaw("<tr>")
	h.openTag("td", alignClasses[t.Columns[0].Align])
	h.writeRaw("<strong>")
	h.writeEscaped(row[0])
	h.writeRaw(`</strong></td><td colspan="`, strconv.Itoa(len(row)-1), `"><strong>`)
	h.writeEscaped(row[1])
	h.writeRaw("</strong></td></tr>\n")
}
