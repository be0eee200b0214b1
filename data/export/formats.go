package export

import (
	"cmp"
	"fmt"
	"io"
	"strconv"

	"thuky/data/export/internal/htmldoc"
	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/markdown"
	"thuky/data/export/internal/pdf"
	"thuky/data/export/internal/sheet"
	"thuky/data/export/internal/typeface"
	"thuky/data/export/internal/word"
	"thuky/data/internal/origin"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// formats lists the export formats. Each has a file extension, and a function
// that returns the files to write for a Document.
var formats = []struct {
	name  string
	files func(paper.Document, Office) []outputFile
}{
	{"docx", docxFiles},
	{"md", singleFileFormat("md", Markdown)},
	{"pdf", pdfFiles},
	{"html", singleFileFormat("html", HTML)},
	{"xlsx", xlsxFiles},
	{"csv", csvFiles},
	{jsonFormat, func(paper.Document, Office) []outputFile { return nil }}, // written per meeting, not per document
}

// Formats returns the names of the export formats, which are also their file
// extensions.
func Formats() []string {
	var out []string
	for _, f := range formats {
		out = append(out, f.name)
	}
	return out
}

// Errors for a malformed Document. They are returned wrapped, with the number
// of the offending block, counted from 1.
var (
	// ErrBlock means that a block is nil, is not a type from package document, or
	// is not allowed in its position. It also reports an invalid logo, and a
	// page header and footer that fill the page.
	ErrBlock = layout.ErrBlock
	// ErrColumns means that a table has no columns, or more than the 63 that
	// DOCX allows.
	ErrColumns = layout.ErrColumns
	// ErrCells means that a row does not have exactly one cell per column.
	ErrCells = layout.ErrCells
)

// ErrNoTable means that a Document cannot be exported as a spreadsheet, because
// it has no table with content.
var ErrNoTable = sheet.ErrNoTable

// Text returns the text of d in reading order, with one line per paragraph or
// table row, and tabs between cells. Every rendering of d has this text, apart
// from page headers, footers and repeated table headers.
func Text(d paper.Document) string { return layout.Text(d) }

// DOCX writes d to w as an Office Open XML document (ECMA-376, transitional).
// It formats with named styles, so that users can restyle the file. The file
// has no timestamp, so the same Document always produces the same bytes.
//
// If d is malformed, DOCX returns [ErrBlock], [ErrColumns] or [ErrCells] and
// writes nothing. Any other error comes from w.
func DOCX(w io.Writer, d paper.Document) error { return writeDOCX(w, d, origin.Origin{}) }

// writeDOCX is like DOCX, but also stores the origin of d, unless that is zero.
func writeDOCX(w io.Writer, d paper.Document, from origin.Origin) (err error) {
	defer prefixError("docx", &err)
	return word.Write(w, d, from)
}

// MinutesDOCX writes the minutes of m to w as [Office.Meeting] exports them,
// without a logo. If draft is true and m has draft minutes, it writes those.
func MinutesDOCX(w io.Writer, m *meeting.Meeting, draft bool) error {
	kind, d := origin.Minutes, []paper.Document(nil)
	if draft {
		d = documentsOfKind(m, origin.Draft)
	}
	if len(d) > 0 {
		kind = origin.Draft
	} else {
		d = documentsOfKind(m, origin.Minutes)
	}
	return writeDOCX(w, layout.FitTablesToPage(d[0]), origin.Of(m, kind, d[0]))
}

// documentsOfKind returns the documents of m that have the named type.
func documentsOfKind(m *meeting.Meeting, name string) []paper.Document {
	for _, k := range documentKinds {
		if k.Name == name {
			return k.Build(m)
		}
	}
	return nil
}

// PDF writes d to w as a PDF that looks like the printed DOCX. It embeds
// subsets of Liberation Serif, and its text can be searched and copied. A long
// document has bookmarks for its headings. The file conforms to PDF/A-2u. Its
// date is d.Recorded, so the same Document always produces the same bytes.
//
// A character that Liberation Serif lacks is printed as an equivalent, in the
// built-in fallback font, or as a [Placeholder]. Placeholders are not an error:
// [CheckGlyphs] lists them. [Office.Meeting] can also use installed fonts.
//
// If d is malformed, PDF returns [ErrBlock], [ErrColumns] or [ErrCells] and
// writes nothing. Any other error comes from w.
func PDF(w io.Writer, d paper.Document) error { return writePDF(w, d, typeface.NewFontSet()) }

// writePDF writes d to w as [PDF] does. It uses the given fallback fonts for
// characters that the main font lacks.
func writePDF(w io.Writer, d paper.Document, fonts *typeface.FontSet) (err error) {
	defer prefixError("pdf", &err)
	return pdf.Write(w, d, fonts)
}

// Pages returns the text of each printed page of d, without headers and
// footers. It is much faster than [PDF] for a short document, because it builds
// no file and embeds no fonts.
func Pages(d paper.Document) []string { return pdf.PageTexts(pdf.FitToPages(d)) }

// SystemFontDirs returns the folders that hold this computer's installed
// fonts, for [Office.FontDirs]. Some of them may not exist.
func SystemFontDirs() []string { return typeface.SystemDirs() }

// HTML writes d to w as a self-contained page, with inline styles and no
// scripts or external resources. On screen it looks like a sheet of paper. When
// printed, it has the margins and font sizes of the DOCX (for Vietnamese, those
// of NĐ 30/2020/NĐ-CP, Phụ lục I), repeated table headers, and page numbers if
// the browser supports them.
//
// The same Document always produces the same bytes. HTML returns the same
// errors as [DOCX].
func HTML(w io.Writer, d paper.Document) (err error) {
	defer prefixError("html", &err)
	return htmldoc.Write(w, d)
}

// Markdown writes d to w as GitHub Flavored Markdown, in UTF-8 with '\n' line
// endings. It has the same text as the DOCX, and uses tables for side-by-side
// blocks. The same Document always produces the same bytes. Markdown returns
// the same errors as [DOCX].
func Markdown(w io.Writer, d paper.Document) (err error) {
	defer prefixError("markdown", &err)
	return markdown.Write(w, d)
}

// XLSX writes the tables of d to w as a workbook with one worksheet per table.
// The first row has the column titles, if the table has a header. It is frozen
// on screen and repeated on every printed page. Each column is sized to its
// text.
//
// A column of numbers, such as "1.234,5" or "92,31%", is stored as numbers.
// Every other cell is text, whatever it starts with, and stays text when it is
// edited. Tables without content are omitted, and identical secret ballot
// papers are written once.
//
// XLSX writes nothing and returns [ErrNoTable] if d has no table with content,
// or [ErrBlock], [ErrColumns] or [ErrCells] if d is malformed. Any other error
// comes from w, or from the temporary files that buffer large tables.
func XLSX(w io.Writer, d paper.Document) (err error) {
	defer prefixError("xlsx", &err)
	return sheet.WriteXLSX(w, d)
}

// CSV writes t to w as comma-separated UTF-8 with a byte order mark and CRLF
// line endings (RFC 4180). The first line has the column titles, unless t has
// no header. Numbers keep their printed form, such as "1.234,5". A cell that a
// spreadsheet would treat as a formula is prefixed with an apostrophe, which
// makes it text.
//
// If t is malformed, CSV returns [ErrColumns] or [ErrCells] and writes nothing.
// Any other error comes from w.
func CSV(w io.Writer, t document.Table) error { return writeCSV(w, t, ',') }

// writeCSV is like CSV, but it uses the given field separator.
func writeCSV(w io.Writer, t document.Table, separator rune) (err error) {
	defer prefixError("csv", &err)
	return sheet.WriteCSV(w, t, separator)
}

// An outputFile is the name of a file to export, and the function that writes
// its content.
type outputFile struct {
	name   string
	render func(io.Writer) error
}

// prefixError prefixes *err with the name of a file format, if *err is not nil.
// It is meant to be deferred.
func prefixError(format string, err *error) {
	if *err != nil {
		*err = fmt.Errorf("%s: %w", format, *err)
	}
}

// singleFileFormat adapts a function that renders a Document, such as [HTML],
// for use in the table of export formats. The format produces one file with the
// given extension.
func singleFileFormat(
	extension string, render func(io.Writer, paper.Document) error,
) func(paper.Document, Office) []outputFile {
	return func(d paper.Document, _ Office) []outputFile {
		return []outputFile{{d.File + "." + extension, func(w io.Writer) error { return render(w, d) }}}
	}
}

// docxFiles returns a slice with the DOCX file to export for d.
func docxFiles(d paper.Document, o Office) []outputFile {
	write := func(w io.Writer, d paper.Document) error { return writeDOCX(w, d, o.origin) }
	return singleFileFormat("docx", write)(d, o)
}

// pdfFiles returns a slice with the PDF file to export for d. The PDF can use
// the fonts in the folders that o lists.
func pdfFiles(d paper.Document, o Office) []outputFile {
	if o.fonts == nil {
		o.fonts = typeface.NewFontSet(o.FontDirs...)
	}
	write := func(w io.Writer, d paper.Document) error { return writePDF(w, d, o.fonts) }
	return singleFileFormat("pdf", write)(d, o)
}

// xlsxFiles returns the workbook for d, or nil if d has no table with content.
func xlsxFiles(d paper.Document, o Office) []outputFile {
	if len(sheet.Tables(d)) == 0 {
		return nil
	}
	return singleFileFormat("xlsx", XLSX)(d, o)
}

// csvFiles returns one CSV file for each table of d that has content. The files
// are named after d, and also after their tables if there are several.
func csvFiles(d paper.Document, o Office) []outputFile {
	d = *cmp.Or(o.withoutTerms, &d)
	separator := ','
	if o.Spreadsheet {
		separator = rune(layout.TypographyOf(d).ListSeparator[0])
	}
	tables := sheet.Tables(d)
	files := make([]outputFile, len(tables))
	taken := map[string]bool{}
	for i, t := range tables {
		name := d.File
		if len(tables) > 1 {
			name += "-" + cmp.Or(Slug(t.UniqueName), strconv.Itoa(i+1))
		}
		if taken[name] { // captions that differ only in punctuation or diacritics
			name += fmt.Sprintf("-%d", i+1)
		}
		taken[name] = true
		files[i] = outputFile{name + ".csv", func(w io.Writer) error { return writeCSV(w, t.Table, separator) }}
	}
	return files
}
