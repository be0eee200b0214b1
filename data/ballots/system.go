package ballots

import (
	"io"
	"path/filepath"
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// A system reads, counts and reports one type of ballot paper, such as ranked
// or graded. To add a system, define it in a file of its own, as graded.go
// does, and list it in systems.
type system struct {
	paper tally.PaperType // the type in the rules that the system counts

	// A rule file selects the system by one of names in its field "system", or
	// else by having the field key. Either may be empty.
	names []string
	key   string

	weighs bool // the counter counts the votes that a paper carries under a weighted rule

	// prepareRule is called before the fields of a rule file are read. It may
	// change the defaults in f, and add or delete setters. The function that it
	// returns is called afterwards, to complete f.rule and report a field that
	// is invalid.
	prepareRule func(f *ruleFile) (finish func() fieldProblem)

	// start begins to count a table with a column for each candidate.
	start func(v vote, h header) (counter, error)

	// extension is the suffix, such as ".blt", of a file format that belongs to
	// the system and needs no rule file. recognises reports whether the first bytes
	// of a file have that format. countFile counts such a file; v is nil unless
	// there is a rule file. All are empty if there is no such format.
	extension  string
	recognises func(start []byte) bool
	countFile  func(path string, in io.Reader, v *vote) (Result, error)
}

// systems lists every system. The first applies if a rule file selects no other.
var systems = []*system{
	&ordinarySystem,
	&gradedSystem,
	&cumulativeSystem,
	&rankedSystem,
}

// vote holds the contents of a rule file: the vote's title, its voting rule,
// and the numbers of people, such as those present.
type vote struct {
	title string
	rule  tally.Rule
	heads tally.Heads
}

// header describes the columns of a table of ballot papers.
type header struct {
	names  []string
	isForm bool // the rows are responses to an online form
}

// A counter counts the rows of a table of ballot papers.
type counter interface {
	// add counts the paper p, whose marks are still to be read from cells. There
	// is one cell for each name. If a cell is invalid, the error is a *badCell.
	add(p tally.Paper, cells []string) error
	// result returns the outcome for the papers added so far.
	result() (Result, error)
}

// A markReader parses the cells of one ballot paper and adds that paper to a
// count. Each cell holds one mark, such as a vote in favour, a grade or a rank.
// It provides the add method of the counter interface.
type markReader struct {
	parseCell       func(cell string) (m tally.Mark, ok bool)
	describeBadCell func(cell string) lang.Text
	countPaper      func(tally.Paper) (reason string, err error)
	marks           tally.Marks // buffer for the current paper
}

// add reads the marks of the ballot paper p from cells, one for each candidate,
// and then counts p. If a cell is invalid, the error is a *badCell.
func (r *markReader) add(p tally.Paper, cells []string) error {
	r.marks = slices.Grow(r.marks[:0], len(cells))
	p.Marks = r.marks[:len(cells)]
	for i, cell := range cells {
		mark, ok := r.parseCell(cell)
		if !ok {
			return &badCell{i, r.describeBadCell(excerpt(cell))}
		}
		p.Marks[i] = mark
	}
	_, err := r.countPaper(p)
	return err
}

// trimZeroDecimals removes the decimals from a whole number that a spreadsheet
// has written as "2.0" or "2,00". It returns other text unchanged.
func trimZeroDecimals(cell string) string {
	if i := strings.IndexAny(cell, ".,"); i > 0 && (cell[i+1:] == "0" || cell[i+1:] == "00") {
		return cell[:i]
	}
	return cell
}

// badCell is the error for an unreadable cell in a table of ballot papers.
type badCell struct {
	name    int       // index of the cell among the names
	problem lang.Text // what is wrong and what to do, without a final full stop
}

func (e *badCell) Error() string { return e.problem[lang.English] }

// papersJSON holds the title and the ballot paper counts. Every voting system
// includes these fields in its JSON result.
type papersJSON struct {
	Title          string         `json:"title"`
	Issued         *int           `json:"issued"`
	Returned       int            `json:"returned"`
	Valid          int            `json:"valid"`
	Invalid        int            `json:"invalid"`
	InvalidReasons map[string]int `json:"invalid_reasons"`
	Blank          int            `json:"blank"`
	Balanced       bool           `json:"balanced"`
	Problems       []string       `json:"problems"`
}

func newBallotTotalsJSON(v tally.Verdict) papersJSON {
	return papersJSON{
		Title: v.Title, Issued: v.Issued, Returned: v.Returned, Valid: v.Valid, Invalid: v.Invalid,
		InvalidReasons: v.InvalidReasons, Blank: v.Blank, Balanced: v.Balanced, Problems: v.Problems,
	}
}

// A report formats the result of a count as text or JSON. Each type of ballot
// paper has its own implementation.
type report interface {
	// toJSONValue returns the value to encode for the machine-readable result.
	toJSONValue() any
	// write writes the candidates' votes and the outcome. [Table] writes the
	// title and the numbers of ballot papers before them, and any problems
	// after them.
	write(w *textWriter)
}

// findCountingSystem returns the first system that matches, or nil if none does.
func findCountingSystem(matches func(*system) bool) *system {
	if i := slices.IndexFunc(systems, matches); i >= 0 {
		return systems[i]
	}
	return nil
}

// countingSystemForFile returns the counting system that a file's format
// implies, such as ranked voting for a .blt file. It returns nil if the format
// implies none.
//
// It checks the extension first. If the extension is not recognised, it
// examines the first bytes, because ballot files in these formats are often
// named .csv or .txt. It skips the second step for standard input, or if
// hasRule is true, which means that the user supplied a file of voting rules.
func countingSystemForFile(path string, hasRule bool) *system {
	byExtension := findCountingSystem(func(s *system) bool {
		return s.extension != "" && strings.EqualFold(filepath.Ext(path), s.extension)
	})
	if byExtension != nil || hasRule || path == StandardInput {
		return byExtension
	}
	var start []byte
	err := withFile(path, func(in io.Reader) (err error) {
		start, err = io.ReadAll(io.LimitReader(in, 4<<10))
		return err
	})
	return findCountingSystem(func(s *system) bool { return err == nil && s.recognises != nil && s.recognises(start) })
}

// votingSystemNames returns the values that the field "system" may have.
func votingSystemNames() (names []string) {
	for _, s := range systems {
		names = append(names, s.names...)
	}
	return names
}
