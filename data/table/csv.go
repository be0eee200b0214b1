package table

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"io"
	"slices"
	"strings"

	"golang.org/x/text/encoding"

	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// csvReader reads a CSV file row by row. A quoted cell may contain separators,
// line breaks and doubled quotes. A quote inside an unquoted cell is an
// ordinary character. As in Excel, a first line such as "sep=;" sets the
// separator.
type csvReader struct {
	in           *bufio.Reader // the text, decoded to UTF-8
	comma        string        // the separator; "\n" if each row is a single cell
	line         int           // number of lines read
	fileEncoding Encoding      // encoding of the file's bytes
	font         Encoding      // legacy font encoding, if any; see decodeLegacyFont
	cells        []string      // cells of the last row
	rawCells     []int         // indexes of the cells that may need normalising
	commas       []int         // buffer for scanPlainCells
}

// newCSVReader returns a reader for a CSV file. It detects the separator, and
// also the encoding unless the caller specifies one. It fails if the file is
// empty or binary, or if "?" has replaced its accented letters.
func newCSVReader(file *bufio.Reader, chosen Encoding) (*csvReader, error) {
	text, fileEncoding, err := newDecodingReader(file, chosen)
	if err != nil {
		return nil, err
	}

	r := &csvReader{in: bufio.NewReaderSize(text, sampleSize), fileEncoding: fileEncoding, font: fileEncoding}
	head, _ := r.in.Peek(sampleSize) // any error recurs when the text is read
	sample := string(head)
	if err := checkNotBinary(sample, fileEncoding); err != nil {
		return nil, err
	}

	switch {
	case strings.TrimSpace(sample) == "" && len(sample) < sampleSize:
		return nil, ErrEmpty
	case fileEncoding == UTF8, fileEncoding == UTF16:
		endsCell := func(r rune) bool { return strings.ContainsRune(separators+"\n", r) }
		if r.font, err = detectLegacyFont(strings.FieldsFuncSeq(sample, endsCell), chosen); err != nil {
			return nil, err
		}
	}

	var lost [][]int
	if bytes.Count(head, []byte("?")) > 1 { // cheaper than the regular expression
		lost = lostLetterPattern().FindAllIndex(head, 2)
	}
	if len(lost) == 2 {
		at := lost[0]
		return nil, cellError(ErrLostLetters, "", 1+bytes.Count(head[:at[0]+1], []byte("\n")), 0, lang.Text{
			"chữ có dấu đã bị mất khi lưu tệp, ví dụ “%s”. " +
				"Hãy mở tệp gốc bằng Excel rồi lưu thành .xlsx hoặc “CSV UTF-8”",
			"letters were lost when the file was saved, as in “%s”. " +
				"Open the original in Excel and save it as .xlsx or “CSV UTF-8”",
		}.With(strings.Trim(string(head[at[0]:at[1]]), separators+"\r\n \"")))
	}

	if directive := sepDirectivePattern().FindSubmatch(head); directive != nil {
		r.comma = string(directive[1])
		_, err := r.readLine()
		return r, err
	}
	r.comma = detectSeparator(string(head[:min(len(head), 64<<10)]))
	return r, nil
}

// lostLetterPattern matches a word in which "?" has replaced a letter that the
// file's encoding lacks, as in "S? N?i v?".
var lostLetterPattern = lazy.Regexp(`(^|[\s,;"])\pL*\?\pL[\pL?]*([\s,;"]|$)`)

var sepDirectivePattern = lazy.Regexp(`^(?i:sep=)([^\r\n])\r?\n`)

// effectiveEncoding returns the encoding to report to the user. That is TCVN3
// or VNI if the text was typed in such a legacy Vietnamese font, and otherwise
// the file's own encoding.
func (r *csvReader) effectiveEncoding() Encoding { return cmp.Or(r.font, r.fileEncoding) }

// nextRow returns the next non-blank row with its cells normalised, or io.EOF
// at the end. The next call overwrites the row's Cells.
func (r *csvReader) nextRow() (roster.Line, error) {
	number, err := r.splitRow()
	line := roster.Line{Number: number, Cells: r.cells}
	for _, i := range r.rawCells {
		cell := r.cells[i]
		if inner, ok := strings.CutPrefix(cell, `="`); ok && strings.Index(inner, `"`) == len(inner)-1 {
			cell = inner[:len(inner)-1] // ="0912" preserves leading zeros in Excel
		}
		cell = decodeLegacyFont(cell, r.font, r.fileEncoding != r.font)
		if hasSeveralLines(cell) {
			noteJoinedCell(&line, i, cell)
		}
		r.cells[i] = name.Normalize(cell)
	}
	return line, err
}

// splitRow splits the next non-blank line into r.cells, and returns its number.
// It reads further lines if a quoted cell spans them.
func (r *csvReader) splitRow() (number int, err error) {
	r.cells, r.rawCells = r.cells[:0], r.rawCells[:0]
	text := ""
	for text == "" {
		if text, err = r.readLine(); err != nil {
			return 0, err
		}
	}
	number = r.line
	for more := true; more && err == nil; {
		var cell string
		text, more = r.scanPlainCells(text)
		if !more {
			break
		}
		if quoted, ok := strings.CutPrefix(strings.TrimLeft(text, " "), `"`); ok {
			cell, text, more, err = r.readQuotedCell(quoted, number, len(r.cells)+1)
		} else {
			cell, text, more = strings.Cut(text, r.comma)
		}
		r.cells, r.rawCells = append(r.cells, cell), append(r.rawCells, len(r.cells))
	}
	return number, err
}

// scanPlainCells appends the leading cells of text to r.cells as long as they
// contain only visible ASCII without quotes. If it meets another cell, it
// returns the text from that cell on and true. This is the fast path for ballot
// files, where nearly all cells are plain.
func (r *csvReader) scanPlainCells(text string) (rest string, more bool) {
	comma := r.comma[0]
	if len(r.comma) > 1 || comma == '"' || comma == ' ' { // "sep=" may name any character
		return text, true
	}
	r.commas = slices.Grow(r.commas[:0], len(text))
	commas, n := r.commas[:len(text)], 0
	for i := range len(text) {
		b := text[i]
		if (b <= '"' || b > '~') && b != comma {
			more = true
			break
		}
		// Empty cells are unpredictable. In this form, they cause no branch.
		commas[n] = i
		if b == comma {
			n++
		}
	}
	cells, start := r.cells, 0
	for _, end := range commas[:n] {
		cells, start = append(cells, text[start:end]), end+1
	}
	if more {
		r.cells = cells
		return text[start:], true
	}
	r.cells = append(cells, text[start:])
	return "", false
}

// readQuotedCell reads a quoted CSV cell from text, which starts after the
// opening quote. If a separator follows the cell, it also returns the remaining
// text and true. The line and column numbers are used only in errors.
func (r *csvReader) readQuotedCell(text string, line, column int) (cell, rest string, more bool, err error) {
	var b strings.Builder
	for {
		part, after, closed := strings.Cut(text, `"`)
		b.WriteString(part)
		switch {
		case b.Len() > sampleSize:
			return "", "", false, unclosedQuoteError(line, column)
		case !closed:
			b.WriteByte('\n')
			if text, err = r.readLine(); errors.Is(err, io.EOF) {
				err = unclosedQuoteError(line, column)
			}
			if err != nil {
				return "", "", false, err
			}
			continue
		case strings.HasPrefix(after, `"`): // an escaped quote
			b.WriteByte('"')
			text = after[1:]
			continue
		}

		between, rest, more := strings.Cut(after, r.comma)
		if strings.TrimSpace(between) != "" {
			return "", "", false, cellError(ErrInput, "", line, column, lang.Text{
				"có chữ sau dấu ngoặc kép đóng ô. " +
					"Hãy đặt cả ô trong ngoặc kép và viết mỗi dấu bên trong hai lần",
				"there is text after the cell's closing quote. " +
					"Quote the whole cell and double each quote inside it",
			})
		}
		return b.String(), rest, more, nil
	}
}

func unclosedQuoteError(line, column int) error {
	return cellError(ErrInput, "", line, column, lang.Text{
		"dấu ngoặc kép mở ở đây mà không đóng. Hãy thêm dấu đóng hoặc xóa dấu mở",
		"a quote opens here and never closes. Close it or remove it",
	})
}

// readLine returns the next line without its line ending.
func (r *csvReader) readLine() (string, error) {
	text, err := r.in.ReadSlice('\n')
	switch {
	case errors.Is(err, bufio.ErrBufferFull):
		return "", cellError(ErrInput, "", r.line+1, 0, lang.Text{
			"dòng này dài hơn 1 MiB. Hãy kiểm tra xem có đúng tệp CSV không",
			"this row is longer than 1 MiB. Check that it is a CSV file",
		})
	case errors.Is(err, encoding.ErrInvalidUTF8):
		return "", cellError(ErrBytes, "", r.line+1+strings.Count(string(text), "\n"), 0, lang.Text{
			"có ký tự không thuộc bảng mã UTF-8. Hãy bỏ --encoding utf-8, hoặc lưu lại tệp theo UTF-8",
			"the text is not UTF-8. Omit --encoding utf-8, or save the file as UTF-8",
		})
	case err != nil && (!errors.Is(err, io.EOF) || len(text) == 0):
		return "", err
	}
	r.line++
	return strings.TrimSuffix(strings.TrimSuffix(string(text), "\n"), "\r"), nil
}

// separators lists the candidate CSV separators, starting with the least likely
// to occur in ordinary text.
const separators = "\t;,"

// parenthesesPattern matches text in parentheses, as in "Đơn vị
// (sở,ban,ngành)".
var parenthesesPattern = lazy.Regexp(`\([^()]*\)`)

// detectSeparator guesses the separator of a CSV sample. It returns the one
// that splits the most lines into the same number of cells. A tie goes to the
// one that yields fewer rows, which means that it keeps quoted cells whole.
//
// A separator must split more than a tenth of the lines. If it always looks
// like punctuation, because it is in parentheses or before a space, it must
// split more than half. If none qualifies, the result is "\n", so each line is
// one cell.
func detectSeparator(sample string) string {
	best, bestConsistent, bestLines := "\n", 0, 0
	bare := parenthesesPattern().ReplaceAllString(sample, "")
	for comma := range strings.SplitSeq(separators, "") {
		r := &csvReader{in: bufio.NewReaderSize(strings.NewReader(sample), len(sample)+1), comma: comma}
		linesByWidth, consistent, splitLines, lines := map[int]int{}, 0, 0, 0
		for range 100 {
			if _, err := r.splitRow(); err != nil {
				break
			}
			if n := len(r.cells); n > 1 {
				linesByWidth[n]++
				consistent = max(consistent, linesByWidth[n])
				splitLines++
			}
			if strings.TrimSpace(strings.Join(r.cells, "")) != "" {
				lines++
			}
		}

		minShareDivisor := 2
		if strings.Contains(strings.ReplaceAll(bare, comma+" ", ""), comma) {
			minShareDivisor = 10
		}
		winsTie := consistent == bestConsistent && lines < bestLines
		better := consistent > bestConsistent || winsTie
		if better && minShareDivisor*splitLines > lines {
			best, bestConsistent, bestLines = comma, consistent, lines
		}
	}
	return best
}
