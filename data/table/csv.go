package table

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"

	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// rows reads a CSV row by row. A quoted cell may hold separators, line breaks and doubled quotes; a quote within a cell that
// does not begin with one is a letter like others; a first line "sep=;" names the separator, as Excel has it.
type rows struct {
	in       *bufio.Reader // UTF-8
	comma    string        // "\n", which no line has, where a row is one cell
	line     int           // read so far
	is, font Encoding      // of the file; of what its Western letters stand for, if for others
	cells    []string      // of the line that was read last
	unclean  []int         // which of them may need cleaning
}

func newRows(file *bufio.Reader, chosen Encoding) (*rows, error) {
	text, is, err := decoded(file, chosen)
	if err != nil {
		return nil, err
	}
	r := &rows{in: bufio.NewReaderSize(text, sampled), is: is, font: is}
	head, _ := r.in.Peek(sampled) // an error comes again when the text is read
	switch sample := string(head); {
	case strings.ContainsFunc(sample, isBinary), is == UTF16 && strings.Count(sample, "\ufffd")*10 > utf8.RuneCountInString(sample): // as a picture comes out
		return nil, ErrNotText
	case strings.TrimSpace(sample) == "" && len(sample) < sampled:
		return nil, ErrEmpty
	case is == UTF8, is == UTF16:
		if r.font, err = fontOf(strings.FieldsFuncSeq(sample, func(r rune) bool { return strings.ContainsRune(separators+"\n", r) }), chosen); err != nil {
			return nil, err
		}
	}
	var lost [][]int
	if bytes.Count(head, []byte("?")) > 1 { // which is quicker told
		lost = lostLetters().FindAllIndex(head, 2)
	}
	if len(lost) == 2 {
		at := lost[0]
		return nil, inCell(ErrLostLetters, "", 1+bytes.Count(head[:at[0]+1], []byte("\n")), 0, lang.Text{
			"chữ có dấu đã mất khi lưu thành “%s”: mở tệp gốc bằng Excel, lưu thành .xlsx hoặc “CSV UTF-8”",
			"letters were lost when it was saved, as in “%s”: open the original in Excel and save it as .xlsx or “CSV UTF-8”",
		}.With(strings.Trim(string(head[at[0]:at[1]]), separators+"\r\n \"")))
	}
	if mark := separatorMark().FindSubmatch(head); mark != nil {
		r.comma = string(mark[1])
		_, err := r.readLine()
		return r, err
	}
	r.comma = separator(string(head[:min(len(head), 64<<10)]))
	return r, nil
}

// lostLetters finds a word in whose midst a question mark stands for a letter that an encoding does not have: "S? N?i v?".
var lostLetters = lazy.Regexp(`(^|[\s,;"])\pL*\?\pL[\pL?]*([\s,;"]|$)`)

var separatorMark = lazy.Regexp(`^(?i:sep=)([^\r\n])\r?\n`)

// encoding is what the file is in, for people.
func (r *rows) encoding() Encoding { return cmp.Or(r.font, r.is) }

// next gives the cells of the next line that is not blank, clean and as many as there are; io.EOF at the end. The line after it
// takes their place in the slice.
func (r *rows) next() (roster.Line, error) {
	line, err := r.split()
	for _, i := range r.unclean {
		cell := line.Cells[i]
		if inner, ok := strings.CutPrefix(cell, `="`); ok && strings.Index(inner, `"`) == len(inner)-1 {
			cell = inner[:len(inner)-1] // a number that is to keep its zeros: ="0912"
		}
		line.Cells[i] = name.Normalize(redrawn(cell, r.font, r.is != r.font))
	}
	return line, err
}

// split parts the next line that is not blank, and those that its quotes go on in.
func (r *rows) split() (line roster.Line, err error) {
	r.cells, r.unclean = r.cells[:0], r.unclean[:0]
	text := ""
	for text == "" {
		if text, err = r.readLine(); err != nil {
			return line, err
		}
	}
	line.Number = r.line
	for more := true; more && err == nil; {
		var cell string
		if text, more = r.cleanCells(text); !more {
			break
		}
		if quoted, ok := strings.CutPrefix(strings.TrimLeft(text, " "), `"`); ok {
			cell, text, more, err = r.quoted(quoted, line.Number, len(r.cells)+1)
		} else {
			cell, text, more = strings.Cut(text, r.comma)
		}
		r.cells, r.unclean = append(r.cells, cell), append(r.unclean, len(r.cells))
	}
	line.Cells = r.cells
	return line, err
}

// cleanCells takes cells from the beginning of a text as long as they are visible ASCII without quotes, and gives the rest, if
// there is a cell of another kind. Nearly all cells of a pile of ballots are such, and each of their bytes is looked at only here.
func (r *rows) cleanCells(text string) (rest string, more bool) {
	if len(r.comma) > 1 { // "sep=" may name any character
		return text, true
	}
	cells, comma, start := r.cells, r.comma[0], 0
	for i := range len(text) {
		switch b := text[i]; {
		case b == comma && b != '"' && b != ' ':
			cells, start = append(cells, text[start:i]), i+1
		case b <= '"' || b > '~':
			r.cells = cells
			return text[start:], true
		}
	}
	r.cells = append(cells, text[start:])
	return "", false
}

// quoted reads a cell whose opening quote has been read, and what follows its separator, if one does.
func (r *rows) quoted(text string, line, column int) (cell, rest string, more bool, err error) {
	var b strings.Builder
	for {
		part, after, closed := strings.Cut(text, `"`)
		b.WriteString(part)
		switch {
		case b.Len() > sampled:
			return "", "", false, unclosed(line, column)
		case !closed:
			b.WriteByte('\n')
			if text, err = r.readLine(); errors.Is(err, io.EOF) {
				err = unclosed(line, column)
			}
			if err != nil {
				return "", "", false, err
			}
			continue
		case strings.HasPrefix(after, `"`): // one doubled
			b.WriteByte('"')
			text = after[1:]
			continue
		}
		between, rest, more := strings.Cut(after, r.comma)
		if strings.TrimSpace(between) != "" {
			return "", "", false, inCell(ErrInput, "", line, column, lang.Text{
				"có chữ sau dấu ngoặc kép đóng ô: đặt cả ô trong ngoặc kép và viết mỗi dấu bên trong hai lần",
				"text stands behind the quote that closes the cell: quote the whole cell and double each quote within",
			})
		}
		return b.String(), rest, more, nil
	}
}

func unclosed(line, column int) error {
	return inCell(ErrInput, "", line, column, lang.Text{
		"dấu ngoặc kép mở ở đây mà không đóng: thêm dấu đóng hoặc xóa dấu mở",
		"a quote opens here and never closes: close it, or take it out",
	})
}

// readLine gives the next line without its end.
func (r *rows) readLine() (string, error) {
	text, err := r.in.ReadSlice('\n')
	switch {
	case errors.Is(err, bufio.ErrBufferFull):
		return "",
			inCell(ErrInput, "", r.line+1, 0, lang.Text{
				"dòng này dài hơn 1 MiB: kiểm tra xem có đúng tệp CSV không",
				"this row is longer than 1 MiB: check that it is a CSV file",
			})
	case errors.Is(err, encoding.ErrInvalidUTF8):
		return "", inCell(ErrBytes, "", r.line+1+strings.Count(string(text), "\n"), 0, lang.Text{
			"có byte không phải của UTF-8: bỏ --encoding utf-8, hoặc lưu lại tệp thành UTF-8",
			"bytes that are not UTF-8: leave --encoding utf-8 out, or save the file as UTF-8",
		})
	case err != nil && (!errors.Is(err, io.EOF) || len(text) == 0):
		return "", err
	}
	r.line++
	return strings.TrimSuffix(strings.TrimSuffix(string(text), "\n"), "\r"), nil
}

// separators are what parts the cells of a CSV, the one that stands in text the least first.
const separators = "\t;,"

// bracketed is what stands in brackets, as in "Đơn vị (sở,ban,ngành)".
var bracketed = lazy.Regexp(`\([^()]*\)`)

// separator finds what parts the cells: the sign that parts the most lines into equally many, and of two that do, the one by
// which quoted cells are whole, so that there are fewer lines. One that stands only as in text, in brackets or before a space,
// must part most lines, and any other some; else each line is one cell.
func separator(sample string) string {
	best, most, fewest := "\n", 0, 0
	bare := bracketed().ReplaceAllString(sample, "")
	for comma := range strings.SplitSeq(separators, "") {
		r := &rows{in: bufio.NewReaderSize(strings.NewReader(sample), len(sample)+1), comma: comma}
		as, alike, parted, lines := map[int]int{}, 0, 0, 0
		for range 100 {
			line, err := r.split()
			if err != nil {
				break
			}
			if n := len(line.Cells); n > 1 {
				as[n]++
				alike = max(alike, as[n])
				parted++
			}
			if strings.TrimSpace(strings.Join(line.Cells, "")) != "" {
				lines++
			}
		}
		share := 2
		if strings.Contains(strings.ReplaceAll(bare, comma+" ", ""), comma) {
			share = 10
		}
		if (alike > most || alike == most && lines < fewest) && share*parted > lines {
			best, most, fewest = comma, alike, lines
		}
	}
	return best
}
