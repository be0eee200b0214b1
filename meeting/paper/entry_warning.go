package paper

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/markup"
)

// A Warning tells the secretary that the minutes may disagree with the record.
// Signed minutes have none.
type Warning int

// The warnings about an entry.
const (
	NoWarning Warning = iota
	// RecordChanged means that the generated text has changed since she reworded
	// it. Her words are still printed.
	RecordChanged
	// FiguresDiffer means that her words have a number in digits that is neither
	// in the generated text nor among the counts of the vote. They are still
	// printed. Swapped figures are not detected.
	FiguresDiffer
	// RecordGone means that the entry no longer exists, for example because it
	// was undone. Her words are kept but not printed.
	RecordGone
	// VoteOmitted means that she left a vote out. Only [UseRecord] ends it.
	VoteOmitted
)

// Warnings returns the entries of sections that have a warning, in order.
func Warnings(sections []Section) (warned []Entry) {
	for _, s := range sections {
		for _, e := range s.Entries {
			if e.Warning != NoWarning {
				warned = append(warned, e)
			}
		}
	}
	return warned
}

// KeepMine returns the payload that ends the warning of e and prints the
// secretary's words. She is warned again if the record changes once more.
func KeepMine(e Entry) meeting.MinutesEdited {
	return rewording(e.Key, meeting.EntryWording{Lines: e.Lines, Omit: e.Omit, Was: e.replaced(), Confirmed: true})
}

// UseRecord returns the payload that discards the secretary's words for e, and
// prints the generated text again. For typed text, it deletes the entry.
func UseRecord(e Entry) meeting.MinutesEdited { return rewording(e.Key, meeting.EntryWording{}) }

func rewording(key meeting.EntryKey, wording meeting.EntryWording) meeting.MinutesEdited {
	return meeting.MinutesEdited{Entries: []meeting.EntryEdit{{Key: key, EntryWording: wording}}}
}

// replaced returns the text that her words for e replace, for EntryWording.Was.
func (e *Entry) replaced() []string {
	if e.Kind == TextEntry {
		return e.note
	}
	return e.GeneratedLines
}

// warning returns the warning about e, whose GeneratedLines must be set.
func (e *Entry) warning() Warning {
	was := e.wording.Was
	switch {
	case e.Omit && e.round != nil:
		return VoteOmitted
	case e.Omit || len(e.Lines) == 0 || e.isPlainNote():
	case e.Kind == TextEntry:
		if len(e.note) > 0 && len(was) > 0 && !slices.Equal(was, e.note) {
			return RecordChanged
		}
	case e.isGone():
		return RecordGone
	case e.wordsOf(was) != e.wordsOf(e.GeneratedLines):
		return RecordChanged
	case !e.wording.Confirmed && e.hasUnknownFigure():
		return FiguresDiffer
	}
	return NoWarning
}

// wordsOf returns the words of lines of e without their markup. A speech that
// becomes a list item, because another follows it, has the same words.
func (e *Entry) wordsOf(lines []string) string {
	if e.Kind != HeadingEntry { // the number of a heading is not a list marker
		lines = markup.PlainLines(lines)
	}
	return strings.Join(lines, " ")
}

// figurePattern matches a number with its separators: "7", "1,500.20", "7.30".
var figurePattern = lazy.Regexp(`\d+(?:[.,]\d+)*`)

var separatorRemover = strings.NewReplacer(".", "", ",", "")

// digitsOf returns figure without separators and leading zeros.
func digitsOf(figure string) string { return strings.TrimLeft(separatorRemover.Replace(figure), "0") }

// hasUnknownFigure reports whether her words for e have a number that the record
// does not. The markers of her own lists do not count.
func (e *Entry) hasUnknownFigure() bool {
	known := map[string]bool{}
	record := strings.Join(slices.Concat(e.GeneratedLines, countsOf(e.round)), " ")
	for _, figure := range figurePattern().FindAllString(record, -1) {
		known[digitsOf(figure)] = true
		for part := range strings.FieldsFuncSeq(figure, func(r rune) bool { return r == '.' || r == ',' }) {
			known[digitsOf(part)] = true // she may write 7.30 as 7:30
		}
	}
	hers := figurePattern().FindAllString(strings.Join(markup.PlainLines(e.Lines), " "), -1)
	return slices.ContainsFunc(hers, func(figure string) bool { return !known[digitsOf(figure)] })
}

// countsOf returns the figures of the vote r, which may be nil.
func countsOf(r *meeting.Round) (figures []string) {
	if r == nil {
		return nil
	}
	v := r.Verdict
	counts := []int{r.Members, totalMembers(r), r.Present, r.Voters(), v.Returned, v.Valid}
	if r.Method.Secret() {
		counts = append(counts, v.Invalid, v.Blank)
	}
	for _, n := range v.Names {
		counts = append(counts, n.Agree, n.Disagree, n.None, n.Base, n.Needed)
		figures = append(figures, string(n.Percent))
	}
	for _, count := range counts {
		figures = append(figures, strconv.Itoa(count))
	}
	return figures
}
