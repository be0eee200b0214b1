// Package nominations implements the [Screen] for candidates, and the forms
// that define an election or award and its voting rule ([TitleQuestions]).
//
// It may import [thuky/tui/internal/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
package nominations
