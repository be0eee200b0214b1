package factedit

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/editor/worddiff"
)

// DropCaughtUp returns the edit that removes each rewording in the closed meeting m whose changes its
// record now has too. A rewording with anything else of the secretary's stays.
func DropCaughtUp(m *meeting.Meeting) (drop meeting.MinutesEdited) {
	if !m.Finishing() || !HasRewording(m) {
		return drop
	}

	for _, s := range minutes.SectionsWithoutWarnings(m) {
		for _, e := range s.Entries {
			if r, ok := RewordingOf(m, e.Key); ok && e.Kind != minutes.TextEntry && r.isCaughtUpBy(e.GeneratedLines) {
				drop.Entries = append(drop.Entries, meeting.EntryEdit{Key: e.Key})
			}
		}
	}
	return drop
}

// isCaughtUpBy reports whether the lines that the record now generates have every change that r made.
func (r Rewording) isCaughtUpBy(present []string) bool {
	// The correction may have added a note below the secretary's words.
	startsSo := strings.HasPrefix(joined(present)+"\n", r.typedAsPrinted()+"\n")
	if startsSo && len(r.Typed) >= len(r.Generated) {
		return true
	}

	// The record may have changed more, such as the total above a list that she shortened.
	was := worddiff.Tokens(r.Generated...)
	typed, recorded := differences(was, worddiff.Tokens(r.Typed...)), differences(was, worddiff.Tokens(present...))
	isMissing := func(hers worddiff.Piece) bool {
		return !slices.ContainsFunc(recorded, func(p worddiff.Piece) bool {
			return name.HasPhrase(strings.TrimSpace, p.Removed, hers.Removed) &&
				name.HasPhrase(strings.TrimSpace, p.Added, hers.Added)
		})
	}
	return len(typed) > 0 && !r.restyles(present) && !slices.ContainsFunc(typed, isMissing)
}

// restyles reports whether r has lines, emphasis, capitals or punctuation that the present lines lack.
func (r Rewording) restyles(present []string) bool {
	typed, recorded := joined(r.Typed), joined(present)
	if len(r.Typed) > len(present) || strings.Count(typed, "*") > strings.Count(recorded, "*") {
		return true
	}

	return slices.ContainsFunc(worddiff.Diff(joined(r.Generated), typed), func(p worddiff.Piece) bool {
		keepsWords := slices.Equal(worddiff.Tokens(p.Removed), worddiff.Tokens(p.Added))
		return keepsWords && !strings.Contains(recorded, p.Added)
	})
}
