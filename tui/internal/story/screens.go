package story

import (
	"strconv"
	"strings"
	"unicode"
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

// Keys returns the keys in script, which are separated by spaces. A lone digit or sign becomes an intent.
func Keys(script string) []string {
	keys := strings.Fields(script)
	for i, key := range keys {
		if len(key) == 1 && !unicode.IsLetter(rune(key[0])) {
			keys[i] = Sign(key)
		}
	}
	return keys
}

// Show shows a screen by its digit.
func (s *Story) Show(screen int) *Story { s.T.Helper(); return s.Press(Show(screen)) }

// Sign gives the answer or the command of a character.
func (s *Story) Sign(character string) *Story { s.T.Helper(); return s.Press(Sign(character)) }

// CharacterOfIntent returns the character of a result of [Show] or [Sign]. It reports false for any other text.
func CharacterOfIntent(intent string) (character string, ok bool) {
	character = strings.TrimPrefix(strings.TrimPrefix(intent, showPrefix), signPrefix)
	return character, character != intent && len(character) == 1
}

// pressIntent presses the keys for a result of [Show] or [Sign]. It reports false for any other text.
func (s *Story) pressIntent(intent string) bool {
	s.T.Helper()
	character, ok := CharacterOfIntent(intent)
	if !ok {
		return false
	}
	s.Press(character)
	if s.App.WindowsConsole { // there, a key waits until it is known not to start a paste
		s.FireTimers()
	}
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
