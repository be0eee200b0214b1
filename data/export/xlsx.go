package export

import (
	"archive/zip"
	"bufio"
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

	"thuky/meeting/paper"
)

// XLSX writes the tables of d to w as a workbook, a sheet for each: the titles of the columns in the first row, which
// stays in sight and stands on every page that is printed, and every column as wide as its text asks for. A column of numbers ("1.234,5", "92,31%") holds
// numbers; every other cell is text whatever it begins with, also after it was edited. Tables without rows
// are left out, and of the papers of a secret ballot, which are alike, all but one.
//
// A Document without a table is refused with [ErrNoTable], a broken one with [ErrBlock], [ErrColumns] or [ErrCells],
// before anything is written; any other error is w's, or the file system's, where large tables wait.
func XLSX(w io.Writer, d paper.Document) (err error) {
	defer in("xlsx", &err)
	if err := check(d); err != nil {
		return err
	}
	tables := dataTables(d)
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
	// The library writes the properties without their usual prefix, which some readers refuse.
	var core bytes.Buffer
	x := docx{markup{bufio.NewWriter(&core)}, d, pageOf(d)}
	x.put(xmlHead)
	x.coreProperties()
	if err := x.Flush(); err != nil {
		return err
	}
	f.Pkg.Store("docProps/core.xml", core.Bytes())
	book := workbook{File: f, look: typographyOf(d), styles: map[string]int{}, names: map[string]bool{}}
	for i, t := range tables {
		if err := book.sheet(i, t, sheetTitle(d, t, len(tables))); err != nil {
			return fmt.Errorf("table %q: %w", t.name, err)
		}
	}
	file, err := f.WriteToBuffer()
	if err != nil {
		return err
	}
	return sorted(w, file.Bytes())
}

// sorted writes an archive with its parts in the order of their names: the library has them in no order, and the same Document
// is to give the same bytes.
func sorted(w io.Writer, archive []byte) error {
	in, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		return err
	}
	slices.SortFunc(in.File, func(a, b *zip.File) int { return cmp.Compare(a.Name, b.Name) })
	out := zip.NewWriter(w)
	for _, part := range in.File {
		part.Flags, part.CreatorVersion, part.ReaderVersion = 0, 0, 0 // its size stands before it, not behind
		if err := out.Copy(part); err != nil {
			return err
		}
	}
	return out.Close()
}

// xlsxFiles is the workbook of a Document, if it has tables.
func xlsxFiles(d paper.Document, o Office) []output {
	if len(dataTables(d)) == 0 {
		return nil
	}
	return whole("xlsx", XLSX)(d, o)
}

// workbook is a file under way, with the styles and the names of sheets that it has.
type workbook struct {
	*excelize.File

	look   *typography
	styles map[string]int
	names  map[string]bool // in lower case: Excel takes no two that differ in case
}

// sheet writes a table as the sheet after those there are.
func (b workbook) sheet(n int, t dataTable, title string) error {
	name := b.sheetName(title)
	if n == 0 { // a new file has a sheet
		if err := b.SetSheetName(b.GetSheetName(0), name); err != nil {
			return err
		}
	} else if _, err := b.NewSheet(name); err != nil {
		return err
	}
	columns := b.measure(t.Table)
	if err := b.printed(name, columns); err != nil {
		return err
	}
	s, err := b.NewStreamWriter(name) // which writes the page's setup as it finds it
	if err != nil {
		return err
	}
	if err := b.frame(s, t.Table, columns); err != nil {
		return err
	}
	if err := b.rows(s, t.Table, columns); err != nil {
		return err
	}
	return s.Flush()
}

// printed sets how a sheet is printed: all columns on one page's width, the first row on every page, and lying
// down where the columns ask for it.
func (b workbook) printed(name string, columns []column) error {
	const upright = 85 // characters that an upright page takes side by side
	width := 0.0
	for _, c := range columns {
		width += c.across()
	}
	size, orientation, pages, anyNumber, fit := b.look.size.number, "portrait", 1, 0, true
	if width > upright {
		orientation = "landscape"
	}
	return errors.Join(
		b.SetSheetProps(name, &excelize.SheetPropsOptions{FitToPage: &fit}),
		b.SetPageLayout(name, &excelize.PageLayoutOptions{
			Size: &size, Orientation: &orientation, FitToWidth: &pages, FitToHeight: &anyNumber,
		}),
		b.SetHeaderFooter(name, &excelize.HeaderFooterOptions{OddFooter: "&C&P/&N"}),
		b.SetDefinedName(&excelize.DefinedName{
			Name: "_xlnm.Print_Titles", RefersTo: "'" + strings.ReplaceAll(name, "'", "''") + "'!$1:$1", Scope: name,
		}),
	)
}

// across is the width of a column in characters.
func (c column) across() float64 {
	const narrow, wide, margin = 5, 60, 2
	return float64(min(max(c.width, narrow), wide) + margin)
}

// frame sets what stands before the rows: widths, styles, and the first row that stays.
func (b workbook) frame(s *excelize.StreamWriter, t paper.Table, columns []column) error {
	for i, c := range columns {
		if err := s.SetColWidth(i+1, i+1, c.across()); err != nil {
			return err
		}
		style, err := b.style(c, t.Columns[i].Align)
		if err != nil {
			return err
		}
		if err := s.SetColStyle(i+1, i+1, style); err != nil {
			return err
		}
	}
	return s.SetPanes(&excelize.Panes{Freeze: true, YSplit: 1, TopLeftCell: "A2", ActivePane: "bottomLeft"})
}

// rows writes the titles and every row.
func (b workbook) rows(s *excelize.StreamWriter, t paper.Table, columns []column) error {
	head, err := b.headStyle()
	if err != nil {
		return err
	}
	cells := make([]any, len(columns))
	for i, title := range titles(t) {
		cells[i] = excelize.Cell{StyleID: head, Value: fit(clean(title))}
	}
	if err := s.SetRow("A1", cells); err != nil {
		return err
	}
	for n, row := range t.Rows {
		for i, text := range row {
			cells[i] = b.cellOf(columns[i], clean(text))
		}
		if err := s.SetRow(fmt.Sprintf("A%d", n+2), cells); err != nil {
			return err
		}
	}
	return nil
}

// cellOf is the value of a cell: nil where nothing stands, a number in a column of numbers, else text.
func (b workbook) cellOf(c column, s string) any {
	if s == "" {
		return nil
	}
	if f, ok := b.look.figure(strings.TrimSpace(s)); ok && c.numeric {
		return f.value()
	}
	if c.numeric { // spaces
		return nil
	}
	return fit(s)
}

// fit cuts a text to the characters that a cell can hold, the cut marked. No name or remark comes near it.
func fit(s string) string {
	if utf8.RuneCountInString(s) <= excelize.TotalCellChars {
		return s
	}
	return string([]rune(s)[:excelize.TotalCellChars-1]) + "…"
}

// style is that of the cells of a column. Text has the format of text: it stays so when it is edited.
func (b workbook) style(c column, align paper.Align) (int, error) {
	format := "@"
	if c.numeric {
		format = "0"
		if c.grouped {
			format = "#,##0"
		}
		if c.decimals > 0 {
			format += "." + strings.Repeat("0", c.decimals)
		}
		if c.percent {
			format += "%"
		}
	}
	side := map[paper.Align]string{paper.Center: "center", paper.Right: "right"}[align]
	key := format + side
	if id, made := b.styles[key]; made {
		return id, nil
	}
	id, err := b.NewStyle(&excelize.Style{
		CustomNumFmt: &format, Alignment: &excelize.Alignment{Horizontal: side, Vertical: "top", WrapText: !c.numeric},
	})
	b.styles[key] = id
	return id, err
}

// headStyle is that of the titles. A font has a name and a size, or every program takes its own.
func (b workbook) headStyle() (int, error) {
	family, err := b.GetDefaultFont()
	if err != nil {
		return 0, err
	}
	const size = 11 // of a new workbook
	return b.NewStyle(&excelize.Style{
		Font:      &excelize.Font{Bold: true, Family: family, Size: size},
		Alignment: &excelize.Alignment{Horizontal: "center", Vertical: "center", WrapText: true},
	})
}
