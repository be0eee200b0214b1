package ui

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/search"
)

// ScreenForFinding returns the number of the screen that shows the search result
// f.
func ScreenForFinding(f search.Finding) int { return findingScreens[f.Kind] }

// findingScreens maps each type of search result to the screen that shows it.
var findingScreens = map[search.Kind]int{
	search.FoundItem:         AgendaScreen,
	search.FoundText:         MinutesScreen,
	search.FoundUnit:         AttendanceScreen,
	search.FoundPerson:       AttendanceScreen,
	search.FoundSpeech:       SpeakersScreen,
	search.FoundProposal:     NominationsScreen,
	search.FoundRegistration: ScoresScreen,
	search.FoundDecision:     DecisionsScreen,
	search.FoundHead:         DecisionsScreen,
	search.FoundAction:       DecisionsScreen,
}

// Seeker is implemented by screens that can show a search result.
type Seeker interface {
	// Seek moves the cursor to the row that f refers to, and selects its tab.
	// It does nothing if the screen has no such row.
	Seek(m *meeting.Meeting, f search.Finding)
}

// Seek moves the cursor of s to the search result f. It does nothing if s is
// not a [Seeker].
func Seek(s Screen, m *meeting.Meeting, f search.Finding) {
	if seeker, ok := s.(Seeker); ok {
		seeker.Seek(m, f)
	}
}

// SeekID moves the cursor cu to the list element with the wanted ID, and
// reports whether there is one.
func SeekID[T any](cu *Cursor, list []T, id func(T) meeting.ID, want meeting.ID) bool {
	at := slices.IndexFunc(list, func(x T) bool { return id(x) == want })
	if at >= 0 {
		cu.Index = at
	}
	return at >= 0
}
