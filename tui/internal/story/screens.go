package story

import (
	"strconv"
	"strings"
)

// A story names what the secretary means to do, where the keys for it depend on the state of the
// meeting. [Story.Press] accepts these intents among the names of keys.
const (
	showPrefix = "show:"
	signPrefix = "sign:"
)

// Show returns the intent to show a screen, such as ui.VoteScreen, by its digit.
func Show(screen int) string { return showPrefix + strconv.Itoa(screen+1) }

// Sign returns the intent to give the answer or the command of a character, such as "+".
func Sign(character string) string { return signPrefix + character }

// Show shows a screen by its digit.
func (s *Story) Show(screen int) *Story { s.T.Helper(); return s.Press(Show(screen)) }

// Sign gives the answer or the command of a character.
func (s *Story) Sign(character string) *Story { s.T.Helper(); return s.Press(Sign(character)) }

// pressIntent presses the keys for a result of [Show] or [Sign]. It reports false for any other text.
func (s *Story) pressIntent(intent string) bool {
	s.T.Helper()
	character := strings.TrimPrefix(strings.TrimPrefix(intent, showPrefix), signPrefix)
	if character == intent || len(character) != 1 {
		return false
	}
	s.Press(character)
	if strings.HasSuffix(s.App.Controls().Gathered(), character) {
		s.Press("enter")
	}
	return true
}

// GoTo shows a screen, after pressing Esc if its digit would be text.
func (s *Story) GoTo(screen int) *Story {
	s.T.Helper()
	if s.App.Controls().TakesDigitsAsText() {
		s.Press("esc")
	}
	return s.Show(screen)
}
