package export

import (
	"fmt"
	"strconv"

	"thuky/meeting/paper"
)

// table writes a table with its head, which printers repeat.
func (h hypertext) table(t paper.Table) {
	class := ""
	if len(t.Columns) >= wideTable {
		class = "wide"
	}
	h.open("table", class)
	h.put("\n")
	h.element("caption", "", t.Caption)
	h.put("<colgroup>")
	for _, w := range columnWidths(t.Columns, 1000) {
		h.put(`<col style="width:`, strconv.FormatFloat(float64(w)/10, 'f', 1, 64), `%">`)
	}
	h.put("</colgroup>\n<thead><tr>")
	for i, s := range titles(t) {
		h.put(`<th scope="col"`)
		if class := alignClasses[t.Columns[i].Align]; class != "" && h.look.style(styleTableHead).align == "" {
			h.put(` class="`, class, `"`)
		}
		h.put(">")
		h.text(s)
		h.put("</th>")
	}
	h.put("</tr></thead>\n<tbody>\n")
	for _, row := range t.Rows {
		h.row(t, row)
	}
	h.put("</tbody>\n</table>\n")
}

// alignClasses are the classes of cells that do not stand on the left.
var alignClasses = map[paper.Align]string{paper.Center: "centre", paper.Right: "right"}

func (h hypertext) row(t paper.Table, row []string) {
	h.put("<tr")
	if t.Tall > 0 {
		h.put(fmt.Sprintf(` style="height:%.1fem"`, t.Tall*pdfLineHeight))
	}
	h.put(">")
	for i, s := range row {
		h.open("td", alignClasses[t.Columns[i].Align])
		h.text(s)
		h.put("</td>")
	}
	h.put("</tr>\n")
}

// closing writes the signatures and the receivers, in the order of the other renderings.
func (h hypertext) closing(d paper.Document) {
	signatory := func(s paper.Signature) func() { return func() { h.division("signature", signatureLines(s)) } }
	receivers := func() { h.division("receivers", sentToLines(d)) }
	for _, places := range closingRows(d, signatory, receivers, func() { h.put("<div></div>\n") }) {
		h.put("<footer class=\"signatures\">\n")
		for _, write := range places {
			write()
		}
		h.put("</footer>\n")
	}
	if receiversBelow(d) {
		receivers()
	}
}
