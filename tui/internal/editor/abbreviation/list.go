// Package abbreviation holds the abbreviations that the secretary has explained, and finds them in her lines.
package abbreviation

import (
	"maps"
	"slices"
	"strings"
	"unicode"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/text"
)

// Setting is the key of the setting that stores the list, as [List.String] formats it.
const Setting = "abbreviations"

// A List holds abbreviations, each with its full form. It never changes, so its address identifies its
// entries. A nil List is empty.
type List struct {
	fullForms map[string]string
	longest   int // the length of the longest abbreviation, in bytes
}

// An Entry is an abbreviation and the words that it stands for.
type Entry struct{ Short, Full string }

// NewEntry returns the normalised entry, or an error if a list cannot hold it.
func NewEntry(short, full string) (Entry, error) {
	e := Entry{name.Normalize(short), name.Normalize(full)}
	switch {
	case !strings.ContainsFunc(e.Short, unicode.IsLetter):
		return e, lang.Errorf(nil, text.AbbreviationNoLetter.With(e.Short))
	case e.Full == "":
		return e, lang.Errorf(nil, text.AbbreviationNoFullForm.With(e.Short))
	case strings.Contains(e.Full, "|"):
		return e, lang.Errorf(nil, text.AbbreviationExtraColumn.With(e.Short))
	case new(List).With(e).matches(e.Full) != nil: // it would grow at every use
		return e, lang.Errorf(nil, text.AbbreviationInFullForm.With(e.Short))
	}
	return e, nil
}

// Parse reads an entry from each line that is not empty. A bar or a tab divides a line, or else a colon, as in
// UniKey's table. A later entry replaces an earlier one for the same abbreviation.
func Parse(lines string) (*List, error) {
	var entries []Entry
	for line := range strings.Lines(lines) {
		line = strings.TrimRight(strings.ReplaceAll(line, "\t", "|"), "| \r\n")
		if line == "" || strings.Contains(line, "*** version=") { // UniKey's header
			continue
		}

		short, full, hasBar := strings.Cut(line, "|")
		if !hasBar {
			short, full, _ = strings.Cut(line, ":")
		}
		e, err := NewEntry(short, full)
		if err != nil {
			return nil, err
		}
		entries = append(entries, e)
	}
	return new(List).With(entries...), nil
}

// With returns a list that has the entries of l and the given ones, which take precedence.
func (l *List) With(entries ...Entry) *List {
	with := &List{fullForms: map[string]string{}}
	if l != nil {
		maps.Copy(with.fullForms, l.fullForms)
		with.longest = l.longest
	}
	for _, e := range entries {
		with.fullForms[e.Short], with.longest = e.Full, max(with.longest, len(e.Short))
	}
	return with
}

// String returns the entries in order, as lines that [Parse] reads.
func (l *List) String() string {
	if l == nil {
		return ""
	}

	var lines []string
	for _, short := range slices.Sorted(maps.Keys(l.fullForms)) {
		lines = append(lines, short+" | "+l.fullForms[short])
	}
	return strings.Join(lines, "\n")
}
