package table

import (
	"archive/zip"
	"bytes"
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// maxUnpacked is how many bytes the parts of a workbook have that are read, and the texts of its cells.
const maxUnpacked = 32 << 20

// Limits of a whole workbook. A few bytes of XML can describe a worksheet or a
// row of empty cells, so maxUnpacked alone does not bound the memory they take.
const (
	maxSheets = 2_000
	maxCells  = 8_000_000 // in all worksheets, up to the last filled cell of each row
)

// maxTagBytes bounds one XML tag with the text after it. No spreadsheet writes
// a longer one, and the decoder needs thirty times its size for the attributes.
const maxTagBytes = 4 << 20

// book is a workbook.
type book struct {
	files   map[string]*zip.File // by their paths in small letters
	links   map[string]string    // the path of a part by its id, and by its kind of which there is one
	strings []string             // that cells share
	formats *formats
	left    int // bytes that may still be unpacked
	text    int // and those of texts
	cells   int // the number of cells so far
}

// reserve counts more cells and more bytes of text towards the limits of the
// workbook. It returns an error if either limit is exceeded.
func (b *book) reserve(cells, textBytes int) error {
	b.cells += cells
	b.text -= textBytes
	switch {
	case b.text < 0:
		return ErrBomb
	case b.cells > maxCells:
		return ErrManyCells
	}
	return nil
}

// workbook reads every sheet of an XLSX, the hidden ones last.
func workbook(raw []byte, encoding Encoding) (sheets []roster.Sheet, err error) {
	z, err := zip.NewReader(bytes.NewReader(raw), int64(len(raw)))
	if err != nil {
		return nil, errors.Join(ErrDamaged, err)
	}
	b := &book{
		files:   map[string]*zip.File{},
		links:   map[string]string{},
		formats: &formats{},
		left:    maxUnpacked,
		text:    maxUnpacked,
	}
	for _, f := range z.File {
		b.files[partName(f.Name)] = f
	}
	defer func() { err = errors.Join(err, b.formats.close()) }()
	if err = b.relations(""); err != nil {
		return nil, err
	}
	main := cmp.Or(b.links["officeDocument"], "xl/workbook.xml")
	if b.files[main] == nil || !strings.HasPrefix(main, "xl/") || path.Ext(main) != ".xml" {
		return nil, notBook(b.files)
	}
	parts, err := b.contents(main)
	if err != nil {
		return nil, err
	}
	var merged [][]area
	for _, s := range parts {
		areas, err := b.sheet(&s.Sheet, s.path)
		if err != nil {
			return nil, err
		}
		sheets, merged = append(sheets, s.Sheet), append(merged, areas)
	}
	font, err := fontOf(cells(sheets), encoding)
	if err != nil {
		return nil, err
	}
	for i := range sheets {
		sheets[i].Encoding = string(font)
		finish(&sheets[i], font)
		if err := b.fill(sheets[i].Lines, merged[i]); err != nil {
			return nil, err
		}
	}
	slices.SortStableFunc(sheets, func(a, b roster.Sheet) int {
		switch {
		case a.Hidden == b.Hidden:
			return 0
		case b.Hidden:
			return -1
		}
		return 1
	})
	return sheets, nil
}

// cells goes through the cells of all sheets.
func cells(sheets []roster.Sheet) func(yield func(string) bool) {
	return func(yield func(string) bool) {
		for _, s := range sheets {
			for _, line := range s.Lines {
				for _, cell := range line.Cells {
					if !yield(cell) {
						return
					}
				}
			}
		}
	}
}

// finish gives the cells of a sheet as its font draws them, clean, and drops the lines of which nothing is left.
func finish(s *roster.Sheet, font Encoding) {
	for i := range s.Lines {
		line := &s.Lines[i]
		for c, cell := range line.Cells {
			line.Cells[c] = name.Normalize(redrawn(cell, font, true))
		}
		line.Cells = used(line.Cells)
	}
	s.Lines = slices.DeleteFunc(s.Lines, func(l roster.Line) bool {
		return len(l.Cells) == 0 && len(l.Uncomputed) == 0
	})
}

// partName is the path of a part, which programs write in small and in large letters, and with either slash.
func partName(path string) string { return strings.ToLower(strings.ReplaceAll(path, `\`, "/")) }

// walk goes through the elements of a part: begin is told each as it begins, end as it ends, with the text since.
func (b *book) walk(part string, begin func(xml.StartElement), end func(element, text string) error) error {
	f := b.files[part]
	if f == nil {
		return nil
	}
	raw, err := b.unpack(f)
	if err != nil {
		return err
	}
	for tag := range bytes.SplitSeq(raw, []byte("<")) {
		if len(tag) > maxTagBytes {
			return errors.Join(ErrDamaged, fmt.Errorf("%s: an element has %d bytes", part, len(tag)))
		}
	}
	in := xml.NewDecoder(bytes.NewReader(raw))
	var text []byte
	for within := 0; ; {
		token, err := in.RawToken()
		if errors.Is(err, io.EOF) && within == 0 {
			return nil
		}
		if err != nil { // also where the XML breaks off
			return errors.Join(ErrDamaged, fmt.Errorf("%s: %w", part, err))
		}
		switch t := token.(type) {
		case xml.StartElement:
			within++
			text = text[:0]
			begin(t)
		case xml.CharData:
			text = append(text, t...)
		case xml.EndElement:
			within--
			if err := end(t.Name.Local, string(text)); err != nil {
				return err
			}
			text = text[:0]
		}
	}
}

// unpack reads a file to its end, so that its checksum is checked.
func (b *book) unpack(f *zip.File) ([]byte, error) {
	in, err := f.Open()
	if err != nil {
		return nil, errors.Join(ErrDamaged, err)
	}
	raw, err := io.ReadAll(io.LimitReader(in, int64(b.left)+1))
	switch b.left -= len(raw); {
	case b.left < 0:
		return nil, errors.Join(ErrBomb, in.Close())
	case err != nil:
		return nil, errors.Join(ErrDamaged, err, in.Close())
	}
	return raw, in.Close()
}

// sheetPart is a sheet and where it stands in the file.
type sheetPart struct {
	roster.Sheet
	path string
}

func ignore(string, string) error { return nil }

// relations reads what belongs to a part; to the file itself, which has no name, belongs the workbook.
func (b *book) relations(part string) error {
	folder, file := path.Split(part)
	return b.walk(folder+"_rels/"+file+".rels", func(e xml.StartElement) {
		target := strings.ReplaceAll(attribute(e, "Target"), `\`, "/")
		if !strings.HasPrefix(target, "/") {
			target = folder + target
		}
		target = partName(strings.TrimPrefix(path.Clean(target), "/"))
		b.links[attribute(e, "Id")], b.links[path.Base(attribute(e, "Type"))] = target, target
	}, ignore)
}

// contents reads what belongs to the whole workbook: the names of its sheets, the texts that cells share, their formats.
func (b *book) contents(main string) (sheets []sheetPart, err error) {
	if err = b.relations(main); err != nil {
		return nil, err
	}
	front := -1
	err = b.walk(main, func(e xml.StartElement) {
		switch e.Name.Local {
		case "workbookPr":
			b.formats.since1904 = isTrue(attribute(e, "date1904"))
		case "workbookView":
			if front < 0 { // the first of its windows
				front = number(attribute(e, "activeTab"))
			}
		case "sheet":
			if len(sheets) > maxSheets {
				return
			}
			state := attribute(e, "state")
			sheets = append(sheets, sheetPart{roster.Sheet{Name: name.Normalize(attribute(e, "name")), Hidden: state == "hidden" || state == "veryHidden"}, b.links[attribute(e, "id")]})
		}
	}, ignore)
	if err != nil || len(sheets) == 0 {
		return nil, errors.Join(ErrDamaged, err)
	}
	if len(sheets) > maxSheets {
		return nil, ErrManySheets
	}
	visible := func(s sheetPart) bool { return !s.Hidden }
	if front = max(0, front); front >= len(sheets) || sheets[front].Hidden {
		front = max(0, slices.IndexFunc(sheets, visible))
	}
	sheets[front].Open = true
	err = errors.Join(b.walk(b.links["styles"], b.formats.begin, ignore), b.readStrings())
	return sheets, err
}

// readStrings reads the texts that cells share, each in one or several parts.
func (b *book) readStrings() error {
	spoken, text := false, []byte(nil)
	return b.walk(b.links["sharedStrings"], func(e xml.StartElement) {
		spoken = spoken || e.Name.Local == "rPh"
	}, func(element, part string) error {
		switch {
		case element == "rPh":
			spoken = false
		case element == "t" && !spoken: // how an Eastern text is spoken
			text = append(text, part...)
		case element == "si":
			b.strings, text = append(b.strings, unescaped(string(text))), text[:0]
		}
		return nil
	})
}

func attribute(e xml.StartElement, name string) string {
	for _, a := range e.Attr {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}

func isTrue(s string) bool { return s == "1" || s == "true" }
