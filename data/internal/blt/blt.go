// Package blt reads ranked ballot papers in the BLT format, in which Scottish
// councils publish them and election software exchanges them:
//
//	3 2          the numbers of candidates and seats
//	-2           optionally, withdrawn candidates
//	10 3 1 0     ten papers that rank candidate 3 first and candidate 1 second
//	0            the end of the papers
//	"Ann"        a line for each candidate
//	"Ben"
//	"Cara"
//	"Committee"  the title
//
// The format has no standard, so [Read] also accepts the variants that occur in
// published files.
//
// Its tests are in data/ballots/blt_test.go.
package blt

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/meeting/tally/ranked"
)

// File is the content of a BLT file.
type File struct {
	Title     string
	Seats     int
	Names     []string       // the candidates who have not withdrawn, in the order of the file
	Withdrawn []string       // the other candidates; preferences for them are skipped
	Pile      ranked.Pile    // the valid papers, whose preferences are indexes of Names
	Invalid   map[string]int // the papers without a single first preference, by reason
}

// Error reports a malformed file.
type Error struct {
	Line    int       // from 1
	Problem lang.Text // says what is wrong and what to do, without a final full stop
}

func (e *Error) Error() string { return lang.Same("line %d: %s").In(lang.English, e.Line, e.Problem) }

// maxLineBytes limits the length of a line.
const maxLineBytes = 1 << 20

// reader holds the state of reading one file.
type reader struct {
	File
	lines   *bufio.Scanner
	line    int            // the number of the current line
	indexes []int          // for each candidate in the file, the index in Names, or withdrawn
	aliases map[string]int // the short names that stand for candidates' numbers
	papers  int            // the number of papers so far
	order   []int          // buffer for the preferences of the current line
	seenOn  []int          // for each candidate, the last line that ranked them
}

// withdrawn is the index of a candidate who is not in File.Names.
const withdrawn = -1

// Read parses a BLT file, a text format for ranked ballot papers. It returns an
// [*Error] if the file is malformed. If the reader itself fails, Read returns
// the reader's error unchanged.
func Read(in io.Reader) (*File, error) {
	r := newReader(in)
	err := r.readHeader()
	if err == nil {
		err = r.readBallotLines()
	}
	if err == nil {
		err = r.readNames()
	}
	switch readErr := r.lines.Err(); {
	case errors.Is(readErr, bufio.ErrTooLong):
		return nil, &Error{r.line + 1, longLineText}
	case readErr != nil:
		return nil, readErr
	case err != nil:
		return nil, err
	}
	return &r.File, nil
}

// HasHeader reports whether the first bytes of a file look like the start of a
// BLT file.
func HasHeader(firstBytes []byte) bool {
	return newReader(bytes.NewReader(firstBytes)).readHeader() == nil
}

func newReader(in io.Reader) *reader {
	lines := bufio.NewScanner(transform.NewReader(in, unicode.BOMOverride(transform.Nop)))
	lines.Buffer(make([]byte, 64<<10), maxLineBytes)
	lines.Split(splitLines)
	return &reader{Invalid: map[string]int{}, lines: lines, aliases: map[string]int{}}
}

// splitLines is like [bufio.ScanLines], but a lone carriage return also ends a
// line.
func splitLines(data []byte, atEOF bool) (advance int, line []byte, err error) {
	advance, line, err = bufio.ScanLines(data, atEOF)
	if advance == 0 {
		line = bytes.TrimSuffix(data, []byte("\r")) // a line feed may follow
	}
	if i := bytes.IndexByte(line, '\r'); i >= 0 {
		return i + 1, line[:i], nil
	}
	if advance == 0 {
		return 0, nil, err
	}
	return advance, line, err
}

// nextLine returns the next line of the file without its "#" comment. It skips
// lines that have no words, and returns nil at the end of the file.
func (r *reader) nextLine() []byte {
	for r.lines.Scan() {
		r.line++
		line, _, _ := bytes.Cut(r.lines.Bytes(), []byte("#"))
		if word, _ := cutWord(line); len(word) > 0 {
			return line
		}
	}
	return nil
}

// errorAtCurrentLine returns an error about the current line.
func (r *reader) errorAtCurrentLine(problem lang.Text, args ...any) error {
	return &Error{max(1, r.line), problem.With(args...)}
}

// readHeader reads the numbers of candidates and seats.
func (r *reader) readHeader() error {
	first, rest := cutWord(r.nextLine())
	second, rest := cutWord(rest)
	extra, _ := cutWord(rest)
	candidates, seats := parseNumber(first), parseNumber(second)
	switch {
	case candidates < 1 || seats < 1 || len(extra) > 0:
		return r.errorAtCurrentLine(headerText)
	case candidates > ranked.MaxCandidates:
		return r.errorAtCurrentLine(tooManyCandidatesText, ranked.MaxCandidates)
	case seats > candidates:
		return r.errorAtCurrentLine(tooManySeatsText, seats, candidates)
	}
	r.Seats, r.indexes, r.seenOn = seats, make([]int, candidates), make([]int, candidates)
	return nil
}

// isSeparator marks the bytes between words. Commas and semicolons are left by
// spreadsheets, and Ctrl+Z ends some old text files.
var isSeparator = [256]bool{' ': true, '\t': true, ',': true, ';': true, 0x1a: true}

func isSeparatorRune(c rune) bool { return c < utf8.RuneSelf && isSeparator[c] }

// cutWord returns the first word of line, which is empty if there is none, and
// the text after it.
func cutWord(line []byte) (word, rest []byte) {
	start := 0
	for start < len(line) && isSeparator[line[start]] {
		start++
	}
	end := start
	for end < len(line) && !isSeparator[line[end]] {
		end++
	}
	return line[start:end], line[end:]
}

// parseNumber returns the whole number in word, or -1 if word is not one. Any
// number above tally.MaxCount is returned as tally.MaxCount + 1.
func parseNumber(word []byte) int {
	if len(word) == 0 {
		return -1
	}
	var n int64
	for _, c := range word {
		if c < '0' || c > '9' {
			return -1
		}
		n = min(10*n+int64(c-'0'), tally.MaxCount+1)
	}
	return int(n)
}

// excerptForError returns the start of word, for an error message.
func excerptForError(word []byte) string {
	const maxLetters = 20
	if letters := []rune(string(word)); len(letters) > maxLetters {
		return string(letters[:maxLetters]) + "…"
	}
	return string(word)
}
