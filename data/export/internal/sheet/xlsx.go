package sheet

import (
	"archive/zip"
	"bytes"
	"cmp"
	"compress/flate"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/xuri/excelize/v2"

	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/slice"
)

// WriteXLSX writes the tables of d to w as a workbook, or returns [ErrNoTable].
// It writes nothing if d is malformed.
func WriteXLSX(w io.Writer, d paper.Document) (err error) {
	if err := layout.CheckDocument(d); err != nil {
		return err
	}
	tables := Tables(d)
	if len(tables) == 0 {
		return ErrNoTable
	}

	f := excelize.NewFile().SetZipWriter(func(w io.Writer) excelize.ZipWriter {
		z := zip.NewWriter(w)
		z.RegisterCompressor(zip.Deflate, func(w io.Writer) (io.WriteCloser, error) {
			return flate.NewWriter(w, flate.BestSpeed)
		})
		return z
	})
	defer func() { err = errors.Join(err, f.Close()) }()
	// excelize writes the properties without their usual namespace prefix,
	// which some readers reject.
	f.Pkg.Store("docProps/core.xml", []byte(layout.XMLDeclaration+layout.CoreProperties(d)))

	book := workbook{File: f, typography: layout.TypographyOf(d), styles: map[string]int{}, names: map[string]bool{}}
	for i, t := range tables {
		if err := book.addWorksheet(i, t, worksheetTitle(d, t, len(tables))); err != nil {
			return fmt.Errorf("table %q: %w", t.UniqueName, err)
		}
	}

	file, err := f.WriteToBuffer()
	if err != nil {
		return err
	}
	return writeSortedZip(w, file.Bytes())
}

// writeSortedZip copies a ZIP archive to w with its files sorted by name.
// excelize writes them in random order, but the same Document must produce the
// same bytes.
func writeSortedZip(w io.Writer, archive []byte) error {
	in, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		return err
	}
	slices.SortFunc(in.File, func(a, b *zip.File) int { return cmp.Compare(a.Name, b.Name) })
	out := zip.NewWriter(w)
	for _, part := range in.File {
		part.Flags = 0 // put the size in the header, not after the data
		if err := out.Copy(part); err != nil {
			return err
		}
	}
	return out.Close()
}

// A workbook is an XLSX file under construction, with the styles and worksheet
// names that it uses so far.
type workbook struct {
	*excelize.File

	typography *layout.Typography
	styles     map[string]int
	names      map[string]bool // in lower case, because Excel compares them without case
}

// addWorksheet writes t as worksheet n, counted from 0.
func (b workbook) addWorksheet(n int, t Table, title string) error {
	name := b.uniqueWorksheetName(title)
	if n == 0 { // a new file already has one worksheet
		if err := b.SetSheetName(b.GetSheetName(0), name); err != nil {
			return err
		}
	} else if _, err := b.NewSheet(name); err != nil {
		return err
	}
	columns := b.columnFormats(t.Table)
	if err := b.setPrintLayout(name, columns); err != nil {
		return err
	}
	if !t.NoHeader {
		if err := b.repeatFirstRow(name); err != nil {
			return err
		}
	}
	s, err := b.NewStreamWriter(name) // copies the page setup, so it must come after it
	if err != nil {
		return err
	}
	if err := b.setUpColumns(s, t.Table, columns); err != nil {
		return err
	}
	if err := b.writeRows(s, t.Table, columns); err != nil {
		return err
	}
	return s.Flush()
}

// setPrintLayout makes a worksheet print one page wide. It uses landscape
// orientation if the columns are too wide for portrait.
func (b workbook) setPrintLayout(name string, columns []columnFormat) error {
	const portraitChars = 85 // characters that fit across a portrait page
	width := 0.0
	for _, c := range columns {
		width += c.displayWidth()
	}
	size, orientation, pages, anyNumber, fit := b.typography.PaperSize.ExcelCode, "portrait", 1, 0, true
	if width > portraitChars {
		orientation = "landscape"
	}
	return errors.Join(
		b.SetSheetProps(name, &excelize.SheetPropsOptions{FitToPage: &fit}),
		b.SetPageLayout(name, &excelize.PageLayoutOptions{
			Size: &size, Orientation: &orientation, FitToWidth: &pages, FitToHeight: &anyNumber,
		}),
		b.SetHeaderFooter(name, &excelize.HeaderFooterOptions{OddFooter: "&C&P/&N"}),
	)
}

// repeatFirstRow makes a worksheet print its first row on every page.
func (b workbook) repeatFirstRow(name string) error {
	return b.SetDefinedName(&excelize.DefinedName{
		Name: "_xlnm.Print_Titles", RefersTo: "'" + strings.ReplaceAll(name, "'", "''") + "'!$1:$1", Scope: name,
	})
}

// setUpColumns sets the column widths and styles, and freezes any header. It
// must be called before writeRows.
func (b workbook) setUpColumns(s *excelize.StreamWriter, t document.Table, columns []columnFormat) error {
	for i, c := range columns {
		if err := s.SetColWidth(i+1, i+1, c.displayWidth()); err != nil {
			return err
		}
		style, err := b.columnStyle(c, t.Columns[i].Align)
		if err != nil {
			return err
		}
		if err := s.SetColStyle(i+1, i+1, style); err != nil {
			return err
		}
	}
	if t.NoHeader {
		return nil
	}
	return s.SetPanes(&excelize.Panes{Freeze: true, YSplit: 1, TopLeftCell: "A2", ActivePane: "bottomLeft"})
}

// writeHeader writes the column titles of t in the first row.
func (b workbook) writeHeader(s *excelize.StreamWriter, t document.Table) error {
	head, err := b.headerStyle()
	if err != nil {
		return err
	}
	return s.SetRow("A1", slice.Map(layout.ColumnTitles(t), func(title string) any {
		return excelize.Cell{StyleID: head, Value: truncateToCellLimit(typeface.CleanText(title))}
	}))
}

// writeRows writes the header of t, if it has one, and its rows.
func (b workbook) writeRows(s *excelize.StreamWriter, t document.Table, columns []columnFormat) error {
	firstRow := 1
	if !t.NoHeader {
		if err := b.writeHeader(s, t); err != nil {
			return err
		}
		firstRow++
	}
	cells := make([]any, len(columns))
	for n, row := range t.Rows {
		for i, text := range row {
			cells[i] = b.cellValue(columns[i], typeface.CleanText(text))
		}
		if err := s.SetRow(fmt.Sprintf("A%d", firstRow+n), cells); err != nil {
			return err
		}
	}
	return nil
}

// cellValue returns the value to store for s: nil if it is empty, a number in a
// numeric column, and text otherwise.
func (b workbook) cellValue(c columnFormat, s string) any {
	if s == "" {
		return nil
	}
	if f, ok := ParseNumber(b.typography, strings.TrimSpace(s)); ok && c.numeric {
		return f.Value()
	}
	if c.numeric { // s has only spaces
		return nil
	}
	return truncateToCellLimit(s)
}

// truncateToCellLimit shortens s to the maximum length of a cell, and marks the
// cut with an ellipsis. No real name or note comes near the limit.
func truncateToCellLimit(s string) string {
	if utf8.RuneCountInString(s) <= excelize.TotalCellChars {
		return s
	}
	return string([]rune(s)[:excelize.TotalCellChars-1]) + "…"
}

// columnStyle returns the style ID for the cells of a column. Text columns get
// the Text format, so that their cells stay text when they are edited.
func (b workbook) columnStyle(c columnFormat, align document.Align) (int, error) {
	format := "@"
	if c.numeric {
		format = "0"
		if c.grouped {
			format = "#,##0"
		} else if c.padded {
			format = "00"
		}
		if c.decimals > 0 {
			format += "." + strings.Repeat("0", c.decimals)
		}
		if c.percent {
			format += "%"
		}
	}
	side := map[document.Align]string{document.Center: "center", document.Right: "right"}[align]
	key := format + side
	if id, ok := b.styles[key]; ok {
		return id, nil
	}
	id, err := b.NewStyle(&excelize.Style{
		CustomNumFmt: &format, Alignment: &excelize.Alignment{Horizontal: side, Vertical: "top", WrapText: !c.numeric},
	})
	b.styles[key] = id
	return id, err
}

// headerStyle returns the style ID for the column titles. It sets the font's
// name and size, because each program would otherwise choose its own.
func (b workbook) headerStyle() (int, error) {
	family, err := b.GetDefaultFont()
	if err != nil {
		return 0, err
	}
	const size = 11 // the default in a new workbook
	return b.NewStyle(&excelize.Style{
		Font:      &excelize.Font{Bold: true, Family: family, Size: size},
		Alignment: &excelize.Alignment{Horizontal: "center", Vertical: "center", WrapText: true},
	})
}

// A columnFormat describes the number format and width that suit all cells of a
// column.
type columnFormat struct {
	numeric  bool // has at least one number, and no other text
	decimals int
	grouped  bool
	padded   bool
	percent  bool
	width    int // longest line, in characters
}

// columnFormats returns the format of each column of t. A column that mixes
// percentages with other numbers is not numeric.
func (b workbook) columnFormats(t document.Table) []columnFormat {
	columns := make([]columnFormat, len(t.Columns))
	for i, c := range t.Columns {
		numbers, percents, allNumbers := 0, 0, true
		if !t.NoHeader {
			columns[i].widenToFit(c.Title)
		}

		for _, row := range t.Rows {
			s := typeface.CleanText(row[i])
			columns[i].widenToFit(s)
			s = strings.TrimSpace(s)
			if s == "" || !allNumbers {
				continue
			}
			f, ok := ParseNumber(b.typography, s)
			if !ok {
				allNumbers = false
				continue
			}

			numbers++
			if f.percent {
				percents++
			}
			columns[i].decimals = max(columns[i].decimals, f.decimals)
			columns[i].grouped = columns[i].grouped || f.grouped
			columns[i].padded = columns[i].padded || f.padded
		}

		columns[i].percent = percents > 0
		columns[i].numeric = allNumbers && numbers > 0 && (percents == 0 || percents == numbers)
	}
	return columns
}

func (c *columnFormat) widenToFit(s string) {
	for line := range strings.SplitSeq(s, "\n") {
		c.width = max(c.width, utf8.RuneCountInString(line))
	}
}

// displayWidth returns the width to give the column in a worksheet, in
// characters.
func (c columnFormat) displayWidth() float64 {
	const narrow, wide, margin = 5, 60, 2
	return float64(min(max(c.width, narrow), wide) + margin)
}
