// Package table reads the tables that people keep in files: CSV in whatever encoding and with whatever separator, and
// XLSX. It gives the values of the cells and says what is hidden; what a column or a row means is for others to say.
package table

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"iter"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"thuky/data/regular"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// maxBytes is how large a file may be that is read as a whole. A thousand units with everything about them take some 200 kB.
const maxBytes = 16 << 20

// sampled is how much of a file tells what it is, its encoding and its separator. No row is longer.
const sampled = 1 << 20

// Read gives the tables of the file at path: the one of a CSV, or every sheet of an XLSX, the hidden ones last. What
// the file is, is told by what it holds, not by its name. The encoding is Auto where it is known to nobody. Every error
// says so in a sentence (see Unread), and is of the kind that the file is instead of a table.
func Read(path string, encoding Encoding) (sheets []roster.Sheet, err error) {
	f, err := regular.Open(path)
	if err == nil {
		sheets, err = read(f, encoding)
		err = errors.Join(err, f.Close())
	}
	if err != nil {
		return nil, Unread(path, err)
	}
	file := filepath.Base(path)
	for i := range sheets {
		sheets[i].File = name.Normalize(strings.TrimSuffix(file, filepath.Ext(file)))
	}
	return sheets, nil
}

func read(in io.Reader, encoding Encoding) ([]roster.Sheet, error) {
	whole := &io.LimitedReader{R: in, N: maxBytes + 1}
	sheets, rows, err := start(whole, encoding)
	if rows != nil && err == nil {
		sheets = []roster.Sheet{{Encoding: string(rows.encoding())}}
		sheets[0].Lines, err = lines(rows)
	}
	if whole.N == 0 {
		return nil, ErrLarge
	}
	return sheets, err
}

// start begins to read a file: it gives the sheets of a workbook, or the rows of a CSV.
func start(in io.Reader, encoding Encoding) ([]roster.Sheet, *rows, error) {
	file := bufio.NewReaderSize(in, sampled)
	head, err := file.Peek(sampled)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, nil, err
	}
	switch kind := foreign(head); {
	case bytes.HasPrefix(head, []byte(markZip)), bytes.HasPrefix(head, []byte(markContainer)):
		raw, err := io.ReadAll(io.LimitReader(file, maxBytes+1))
		switch {
		case err != nil:
			return nil, nil, err
		case len(raw) > maxBytes:
			return nil, nil, ErrLarge
		case kind != nil:
			return nil, nil, inContainer(raw)
		}
		sheets, err := workbook(raw, encoding)
		return sheets, nil, err
	case kind != nil:
		return nil, nil, kind
	}
	rows, err := newRows(file, encoding)
	return nil, rows, err
}

// lines gathers the rows of a CSV that hold anything, within the bounds of a roster.
func lines(in *rows) (lines []roster.Line, err error) {
	for {
		line, err := in.next()
		if errors.Is(err, io.EOF) {
			return lines, nil
		}
		if err != nil {
			return nil, err
		}
		line.Width = len(line.Cells)
		if line.Cells = used(line.Cells); len(line.Cells) == 0 {
			continue
		}
		if err := bounded("", len(lines), line); err != nil {
			return nil, err
		}
		line.Cells = slices.Clone(line.Cells)
		lines = append(lines, line)
	}
}

// used gives the cells as far as something stands in them.
func used(cells []string) []string {
	n := len(cells)
	for n > 0 && cells[n-1] == "" {
		n--
	}
	return cells[:n]
}

// bounded says what is too much of a line that comes after so many others.
func bounded(sheet string, before int, line roster.Line) error {
	switch {
	case before == roster.MaxLines:
		return inCell(ErrManyLines, sheet, line.Number, 0, lang.Text{
			"từ đây trở đi quá 20.000 dòng có nội dung: chia danh sách ra nhiều tệp",
			"from here on there are more than 20,000 rows that hold something: split the list into several files",
		})
	case len(line.Cells) > roster.MaxColumns:
		return inCell(ErrManyColumns, sheet, line.Number, roster.MaxColumns+1, lang.Text{
			"nhiều cột hơn một danh sách (200): chép riêng danh sách ra tệp mới",
			"more columns than a list has (200): copy the list alone to a new file",
		})
	}
	for i, cell := range line.Cells {
		if len(cell) > roster.MaxCell && utf8.RuneCountInString(cell) > roster.MaxCell {
			return inCell(ErrInput, sheet, line.Number, i+1, lang.Text{
				"ô này dài hơn 32.767 chữ: kiểm tra dấu ngoặc kép trước đó, hoặc rút ngắn",
				"this cell has more than 32,767 characters: look for a stray quote before it, or shorten it",
			})
		}
	}
	return nil
}

// Rows gives one by one the rows of a table that may be larger than any roster: those of a CSV, blank lines left out, or
// those of the sheet that was in front when a workbook was saved (see front). An error ends them, and says in a sentence
// what is wrong with the file at path. The slice of a row's cells is used again for the next row.
func Rows(path string, in io.Reader) iter.Seq2[roster.Line, error] {
	return func(yield func(roster.Line, error) bool) {
		sheets, rows, err := start(in, Auto)
		for err == nil && rows != nil {
			var line roster.Line
			if line, err = rows.next(); errors.Is(err, io.EOF) || err == nil && !yield(line, nil) {
				return
			}
		}
		var lines []roster.Line
		if err == nil {
			lines, err = front(sheets)
		}
		for _, line := range lines {
			if !yield(line, nil) {
				return
			}
		}
		switch {
		case err == nil, errors.Is(err, ErrEmpty):
			return
		case errors.Is(err, ErrUndetected), errors.Is(err, ErrBytes):
			err = errNotUnicode
		}
		yield(roster.Line{}, Unread(path, err))
	}
}

// front gives the lines of the sheet that was in front, each as wide as the widest. What nobody could see there is an error,
// and so is a formula without a value.
func front(sheets []roster.Sheet) ([]roster.Line, error) {
	s, wide := sheets[slices.IndexFunc(sheets, func(s roster.Sheet) bool { return s.Open })], 0
	for _, line := range s.Lines {
		if err := unseen(s, line); err != nil {
			return nil, err
		}
		wide = max(wide, len(line.Cells))
	}
	for i, line := range s.Lines {
		s.Lines[i].Cells = append(line.Cells, make([]string, wide-len(line.Cells))...)
	}
	return s.Lines, nil
}

// unseen says what cannot be seen of a line of a sheet, if anything.
func unseen(s roster.Sheet, line roster.Line) error {
	if line.Hidden {
		return inCell(ErrInput, s.Name, line.Number, 0, lang.Text{
			"dòng này bị ẩn: cho hiện mọi dòng, hoặc xóa dòng này, rồi lưu lại",
			"this row is hidden: show all rows, or delete it, and save the file",
		})
	}
	for _, column := range s.HiddenColumns {
		if column < len(line.Cells) && line.Cells[column] != "" {
			return inCell(ErrInput, s.Name, line.Number, column+1, lang.Text{
				"cột này bị ẩn: cho hiện mọi cột, hoặc xóa cột này, rồi lưu lại",
				"this column is hidden: show all columns, or delete it, and save the file",
			})
		}
	}
	if len(line.Uncomputed) > 0 {
		return inCell(ErrInput, s.Name, line.Number, line.Uncomputed[0]+1, lang.Text{
			"công thức chưa có kết quả: mở bằng Excel, lưu lại, hoặc thay bằng giá trị",
			"the formula has no value yet: open the file in Excel and save it, or put the value in its place",
		})
	}
	return nil
}
