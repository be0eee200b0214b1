package paper

import (
	"reflect"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/paper/prose"
)

// IsTerm reports whether replacing t.Old with t.New concerns the program's own words in some
// document of m, so that t belongs in the house style. It does not if it could change what
// happened, as in the outcome of a vote or the attendance.
func IsTerm(m *meeting.Meeting, t meeting.Term) bool {
	if t.Check() != nil || isNegative(t.Old) != isNegative(t.New) {
		return false
	}

	// Few words are the program's. One build with a marker in their place rules out a type of document.
	const marker = "ꙮꙮ"
	marked := builderOf(WithTerm(m, meeting.Term{Old: t.Old, New: marker}))
	without, with := builderOf(m), builderOf(WithTerm(m, t))
	changesDocument := slices.ContainsFunc(table(), func(r row) bool {
		return hasText(marked(r), marker) && !reflect.DeepEqual(without(r), with(r))
	})
	return changesDocument && (NamesParty(m, t.Old) || !statesFact(m, t.Old))
}

// WithTerm returns a view of m whose house style also has the term t.
func WithTerm(m *meeting.Meeting, t meeting.Term) *meeting.Meeting {
	with := *m
	with.HouseStyle.Terms = append(slices.Clip(m.HouseStyle.Terms), t)
	return &with
}

// hasText reports whether any text of the documents contains s.
func hasText(documents []Document, s string) (found bool) {
	meeting.VisitTexts(documents, func(text string) { found = found || strings.Contains(text, s) })
	return found
}

// NamesParty reports whether the documents of m use words for the meeting, a member or an officer.
// A term for such words reaches every document, including the reports of votes.
func NamesParty(m *meeting.Meeting, words string) bool {
	return prose.NewFormatter(m).NamesParty(words)
}

// isNegative reports whether words deny something.
func isNegative(words string) bool {
	return slices.ContainsFunc(strings.Fields(name.Fold(words)), func(word string) bool {
		return slices.Contains([]string{"no", "not", "never", "without", "không", "chưa"}, word)
	})
}

// statesFact reports whether the minutes of m generate the given words in the report of a vote, of
// the attendance or of the quorum.
func statesFact(m *meeting.Meeting, words string) bool {
	for _, s := range MinutesSections(m) {
		for _, e := range s.Entries {
			generated := strings.Join(e.GeneratedLines, " ")
			isFact := e.IsResult || minutes.ReportsAttendance(e.Key)
			if isFact && strings.Contains(prose.SpacedWords(generated), prose.SpacedWords(words)) {
				return true
			}
		}
	}
	return false
}
