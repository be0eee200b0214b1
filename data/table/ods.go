package table

import (
	"bytes"
	"cmp"
	"encoding/xml"
	"math"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// An odsReader collects the worksheets of an OpenDocument spreadsheet while its
// XML is parsed.
type odsReader struct {
	*book
	sheets       []roster.Sheet
	merged       [][]cellRange   // for each of sheets
	style        string          // the name of the style that is being defined
	hiddenStyles map[string]bool // the styles of hidden worksheets
	skipDepth    int             // depth within a comment or drawing; 0 outside

	columns    int         // the columns that the current worksheet has declared
	line       roster.Line // the current row
	rowRepeats int
	column     int // zero-based position of the current cell

	cell        xml.StartElement
	text        []byte // the contents of cell, as displayed
	inParagraph bool
}

// readODSWorksheets returns the worksheets of an ODS file, and the merged cells
// of each.
func (b *book) readODSWorksheets() ([]roster.Sheet, [][]cellRange, error) {
	if err := b.checkIsUnencryptedODS(); err != nil {
		return nil, nil, err
	}
	r := &odsReader{book: b, hiddenStyles: map[string]bool{}}
	if err := b.walkTokens("content.xml", r.visit); err != nil {
		return nil, nil, err
	}
	if len(r.sheets) == 0 {
		return nil, nil, ErrDamaged
	}
	active, err := b.activeWorksheetName()
	at := slices.IndexFunc(r.sheets, func(s roster.Sheet) bool { return s.Name == active && !s.Hidden })
	if at < 0 {
		at = max(0, slices.IndexFunc(r.sheets, func(s roster.Sheet) bool { return !s.Hidden }))
	}
	r.sheets[at].Open = true
	return r.sheets, r.merged, err
}

// checkIsUnencryptedODS returns an error if the file is not a spreadsheet, or
// has a password.
func (b *book) checkIsUnencryptedODS() error {
	mediaType, err := b.unpack(b.files["mimetype"])
	if err != nil {
		return err
	}
	switch {
	case b.files["encrypted-package"] != nil:
		return ErrLocked
	case b.files["content.xml"] == nil:
		return ErrArchive
	case !bytes.Contains(mediaType, []byte("opendocument.spreadsheet")):
		return ErrOpenDocument
	}
	return b.walkXML("meta-inf/manifest.xml", func(xml.StartElement) {}, func(element, _ string) error {
		if element == "encryption-data" {
			return ErrLocked
		}
		return nil
	})
}

// activeWorksheetName returns the name of the worksheet that was active when the
// file was saved, or "" if the file does not say.
func (b *book) activeWorksheetName() (active string, err error) {
	setting := ""
	begin := func(e xml.StartElement) { setting = attribute(e, "name") }
	err = b.walkXML("settings.xml", begin, func(_, text string) error {
		if setting == "ActiveTable" && active == "" {
			active = name.Normalize(text)
		}
		return nil
	})
	return active, err
}

// odsSkipped lists the elements whose text belongs to no cell: comments,
// drawings, and the former contents of changed cells.
var odsSkipped = map[string]bool{
	"annotation": true, "frame": true, "custom-shape": true, "shapes": true, "tracked-changes": true, "dde-links": true,
}

func (r *odsReader) visit(token xml.Token) error {
	switch t := token.(type) {
	case xml.StartElement:
		if r.skipDepth == 0 && !odsSkipped[t.Name.Local] {
			return r.startElement(t)
		}
		r.skipDepth++
	case xml.CharData:
		if r.skipDepth == 0 && r.inParagraph {
			r.text = append(r.text, t...)
		}
	case xml.EndElement:
		if r.skipDepth == 0 {
			return r.endElement(t.Name.Local)
		}
		r.skipDepth--
	}
	return nil
}

func (r *odsReader) startElement(e xml.StartElement) error {
	switch e.Name.Local {
	case "style":
		r.style = attribute(e, "name")
	case "table-properties":
		r.hiddenStyles[r.style] = attribute(e, "display") == "false"
	case "table":
		if len(r.sheets) == maxSheets {
			return ErrManySheets
		}
		sheet := roster.Sheet{Name: name.Normalize(attribute(e, "name"))}
		sheet.Hidden = r.hiddenStyles[attribute(e, "style-name")]
		r.sheets, r.merged = append(r.sheets, sheet), append(r.merged, nil)
		r.columns, r.line, r.rowRepeats = 0, roster.Line{}, 1
	case "table-column":
		first := r.columns
		r.columns = min(first+odsRepeatOrSpanCount(e, "number-columns-repeated"), roster.MaxColumns)
		for c := first; c < r.columns && isODSHidden(e) && len(r.sheets) > 0; c++ {
			r.currentSheet().HiddenColumns = append(r.currentSheet().HiddenColumns, c)
		}
	case "table-row":
		r.line = roster.Line{Number: r.line.Number + r.rowRepeats, Hidden: isODSHidden(e)}
		r.column, r.rowRepeats = 0, odsRepeatOrSpanCount(e, "number-rows-repeated")
	case "table-cell", "covered-table-cell":
		r.cell, r.text = e, r.text[:0]
	case "p", "h":
		r.inParagraph, r.text = true, append(r.text, '\n')
	case "line-break":
		r.text = append(r.text, '\n')
	case "s", "tab":
		r.text = append(r.text, ' ')
	}
	return nil
}

func (r *odsReader) endElement(element string) error {
	if len(r.sheets) == 0 {
		return nil
	}
	switch element {
	case "p", "h":
		r.inParagraph = false
	case "table-cell":
		return r.appendCurrentCell()
	case "covered-table-cell": // fillMergedCells supplies its value
		r.column += odsRepeatOrSpanCount(r.cell, "number-columns-repeated")
	case "table-row":
		return r.appendCurrentRow()
	}
	return nil
}

// currentSheet returns the current worksheet.
func (r *odsReader) currentSheet() *roster.Sheet { return &r.sheets[len(r.sheets)-1] }

// appendCurrentCell adds the cell just read to the current row. An ODS file
// stores identical adjacent cells once, with a count, so it may add several
// copies.
func (r *odsReader) appendCurrentCell() error {
	first, repeats := r.column, odsRepeatOrSpanCount(r.cell, "number-columns-repeated")
	r.column += repeats
	text, isNumber := r.cellValue()
	hasFormula := attribute(r.cell, "formula") != ""
	uncomputed := hasFormula && len(r.text) == 0 && attribute(r.cell, "value-type") == ""
	if text == "" && !uncomputed {
		return nil
	}
	if r.column > roster.MaxColumns {
		return tooWideError(r.currentSheet().Name, r.line.Number)
	}

	r.line.Cells = append(r.line.Cells, make([]string, r.column-len(r.line.Cells))...)
	for c := first; c < r.column; c++ {
		r.line.Cells[c] = text
		switch {
		case uncomputed:
			r.line.Uncomputed = append(r.line.Uncomputed, c)
		case hasFormula:
			r.line.Computed = append(r.line.Computed, c)
		}
		if isNumber {
			r.line.Numbers = append(r.line.Numbers, c)
		}
	}

	columns := odsRepeatOrSpanCount(r.cell, "number-columns-spanned")
	rows := odsRepeatOrSpanCount(r.cell, "number-rows-spanned")
	if areas := &r.merged[len(r.merged)-1]; max(columns, rows) > 1 && len(*areas) < maxMerged {
		*areas = append(*areas, cellRange{first + 1, r.line.Number, first + columns, r.line.Number + rows - 1})
	}
	return nil
}

// cellValue returns the text of the current spreadsheet cell, and reports
// whether the cell is a number. A number or percentage is returned at full
// precision. Anything else, such as a date or the code 007, is returned as
// displayed. XLSX files are read in the same way.
func (r *odsReader) cellValue() (text string, isNumber bool) {
	shown, stored := string(bytes.TrimSpace(r.text)), attribute(r.cell, "value")
	switch attribute(r.cell, "value-type") {
	case "float", "currency":
	case "percentage":
		if n, err := strconv.ParseFloat(stored, 64); err == nil && !math.IsInf(100*n, 0) && !math.IsNaN(n) {
			return formatDecimal(100*n) + "%", false
		}
		return shown, false
	default: // the paragraphs are optional, and a format may hide them
		return cmp.Or(attribute(r.cell, "string-value"), shown, attribute(r.cell, "date-value"),
			attribute(r.cell, "time-value"), attribute(r.cell, "boolean-value")), false
	}
	value, isNumber := r.formats.cellText(stored, 0)
	zeroPadded := !strings.Contains(value, ".") && value != "0" && leadingZeroPattern().MatchString(shown)
	isError := strings.HasPrefix(shown, "#") && strings.Trim(shown, "#") != "" // "###" is a narrow column
	if !isNumber || zeroPadded || isError {
		return shown, false
	}
	return value, true
}

// appendCurrentRow adds the row just read to the current worksheet. An ODS file
// stores identical adjacent rows once, with a count, so it may add several
// copies. Empty rows are not stored, so a million of them cost nothing.
func (r *odsReader) appendCurrentRow() error {
	line, sheet := r.line, r.currentSheet()
	r.line.Cells, r.line.Numbers, r.line.Computed, r.line.Uncomputed, r.column = nil, nil, nil, nil, 0
	if len(line.Cells) == 0 {
		return nil
	}

	last := 0
	if n := len(sheet.Lines); n > 0 {
		last = sheet.Lines[n-1].Number
	}
	if line.Number <= last {
		return ErrDamaged // cells outside a row
	}

	textBytes := 0
	for _, cell := range line.Cells {
		textBytes += len(cell)
	}
	for range r.rowRepeats {
		if err := checkLineLimits(sheet.Name, len(sheet.Lines), line); err != nil {
			return err
		}
		// A line takes as much memory as this many cells, and repeats cost no XML.
		const lineOverhead = 8
		if err := r.countTowardsLimits(len(line.Cells)+lineOverhead, textBytes); err != nil {
			return err
		}

		sheet.Lines = append(sheet.Lines, line)
		line.Number++
		line.Cells, line.Numbers = slices.Clone(line.Cells), slices.Clone(line.Numbers)
		line.Uncomputed = slices.Clone(line.Uncomputed)
	}
	return nil
}

// odsRepeatOrSpanCount returns the number of repeats or spanned cells in the
// named attribute of e. It is at least 1, and at most the size of the largest
// worksheet.
func odsRepeatOrSpanCount(e xml.StartElement, attributeName string) int {
	const maxCount = 1 << 24
	value := attribute(e, attributeName)
	if value == "" {
		return 1
	}
	n, _ := strconv.Atoi(value) // 0 if it is not a number
	return min(max(1, n), maxCount)
}

// isODSHidden reports whether a row or column is hidden or filtered out.
func isODSHidden(e xml.StartElement) bool {
	visibility := attribute(e, "visibility")
	return visibility == "collapse" || visibility == "filter"
}
