package dialog

import (
	"slices"
	"strings"
	"unicode/utf8"

	"thuky/meeting/name"
	"thuky/tui/internal/parse/who"
)

// minQueryLength is the number of letters that must be typed before a name is
// suggested.
const minQueryLength = 2

// A nameMatcher resolves the text of one form field against the field's known
// names. It runs on every key press, so it caches its last result.
type nameMatcher struct {
	directory     *who.Directory
	expectsNew    bool // the field is usually for somebody who is not listed
	multipleNames bool // the field may contain a list of names
	dividesName   bool // the form splits a typed honorific and office from the name

	lastQuery   string
	lastMatch   nameMatch // the result for lastQuery
	refused     string    // the name that was refused before the secretary typed on; see isJoined
	warnedAbout string    // the text that the user was last warned about
	accepted    string    // the text that the user confirmed despite a warning
}

// A nameMatch is the result of resolving typed text against the known names.
type nameMatch struct {
	completed  string // the text with its sure names in full; empty if it has none
	suggested  string // like completed, but with the best match for every name
	likely     string // like completed, but with the likely names too; empty if it has none
	ambiguous  string // the first typed name that fits several expected ones
	rivals     []string
	unknown    []string // the typed names that fit no known name
	misspelt   string   // the first of unknown that resembles a known name
	correction string   // that known name
}

func newNameMatcher(f Field) *nameMatcher {
	return &nameMatcher{
		directory: who.New(f.Names.Known), expectsNew: len(f.Names.Known.Expected) == 0,
		multipleNames: f.Names.IsList, dividesName: f.Names.Extract != nil,
	}
}

// match looks up the typed text, which may be a single name or a list of names.
func (nm *nameMatcher) match(typed string) nameMatch {
	if typed != nm.lastQuery {
		nm.lastQuery, nm.lastMatch = typed, nm.resolve(typed)
	}
	return nm.lastMatch
}

// resolve is like match, without the cache.
func (nm *nameMatcher) resolve(typed string) (result nameMatch) {
	parts := nm.parts(typed)
	for _, m := range parts {
		nm.noteDoubt(&result, m, typed[m.Start:m.End])
	}

	result.completed = replaceNames(typed, parts, nm.sureEntry)
	result.suggested = replaceNames(typed, parts, nm.suggestedEntry)
	if slices.ContainsFunc(parts, nm.isLikely) && result.ambiguous == "" {
		result.likely = replaceNames(typed, parts, func(m who.Match) *who.Entry {
			if nm.isLikely(m) {
				return m.Entries[0]
			}
			return nm.sureEntry(m)
		})
	}
	return result
}

// parts returns the match for each name in typed.
func (nm *nameMatcher) parts(typed string) []who.Match {
	var parts []who.Match
	if nm.multipleNames {
		parts = nm.directory.Split(typed)
	} else {
		parts = []who.Match{nm.directory.Find(typed)}
		parts[0].Start, parts[0].End = 0, len(typed)
	}

	for i, m := range parts {
		if utf8.RuneCountInString(typed[m.Start:m.End]) < minQueryLength && !m.IsWhole {
			parts[i] = who.Match{Start: m.Start, End: m.End}
		}
	}
	return parts
}

// noteDoubt adds to result any doubt about m, the match for the typed name.
func (nm *nameMatcher) noteDoubt(result *nameMatch, m who.Match, typed string) {
	isMisspelt := m.By == who.ByTypo || (m.Fit == who.Similar && (m.IsWhole || !nm.expectsNew))
	switch {
	case m.Fit == who.None, m.Fit == who.Similar && !isMisspelt:
		result.unknown = append(result.unknown, typed)
	case isMisspelt:
		result.unknown = append(result.unknown, typed)
		if result.misspelt == "" && !m.HasTitle {
			result.misspelt, result.correction = typed, m.Entries[0].Name
		}
	case m.Fit >= who.Likely && len(m.Entries) > 1 && !nm.expectsNew && result.ambiguous == "":
		result.ambiguous = typed
		for _, e := range m.Entries {
			result.rivals = append(result.rivals, e.Name)
		}
	}
}

// sureEntry returns the entry that replaces the words of m when the focus leaves, or nil.
func (nm *nameMatcher) sureEntry(m who.Match) *who.Entry {
	if nm.dividesName && m.HasTitle && m.IsWhole { // the form keeps the honorific and the office as typed
		return nil
	}
	return m.Completion(nm.expectsNew)
}

// suggestedEntry returns the entry that Right puts in place of the words of m, or nil.
func (nm *nameMatcher) suggestedEntry(m who.Match) *who.Entry {
	isTitleOfNewName := nm.dividesName && m.HasTitle && (m.IsWhole || nm.expectsNew)
	isOfficeOfNewName := nm.expectsNew && m.By == who.ByOffice
	if m.Fit <= who.Similar || m.By == who.ByTypo || isTitleOfNewName || isOfficeOfNewName {
		return nil
	}
	return m.Entries[0]
}

// isLikely reports whether the form asks if the words of m mean their only entry.
func (nm *nameMatcher) isLikely(m who.Match) bool {
	isLikely := (m.Fit == who.Likely && m.By != who.ByTypo) || (m.Fit == who.Partial && m.By == who.ByInitials)
	return isLikely && len(m.Entries) == 1 && !nm.expectsNew && nm.suggestedEntry(m) != nil
}

// replaceNames returns typed with the name of the entry that choose returns for each of its parts. It
// returns "" if choose returns only nil. A plus or a slash between two names becomes a comma.
func replaceNames(typed string, parts []who.Match, choose func(who.Match) *who.Entry) string {
	var out strings.Builder
	isChanged, end := false, 0
	for _, m := range parts {
		gap, words := typed[end:m.Start], typed[m.Start:m.End]
		if strings.ContainsAny(gap, "+/") && choose(m) != nil {
			gap = ", "
		}
		if e := choose(m); e != nil {
			words, isChanged = e.Name, true
		}
		out.WriteString(gap + words)
		end = m.End
	}

	if !isChanged {
		return ""
	}
	return out.String()
}

// isListed reports whether typed is one of the known names, as it is listed.
func (nm *nameMatcher) isListed(typed string) bool {
	m := nm.directory.Find(typed)
	return slices.ContainsFunc(m.Entries, func(e *who.Entry) bool { return name.Equal(e.Name, typed) })
}
