// Package nominations implements the Candidates [Screen], and the forms
// that define an election or award and its voting rule ([ElectionQuestions]).
//
// A [thuky/meeting.Election] is an election or an award, also called a title or t. A
// nominee is anyone who was nominated, and a candidate is a nominee who is
// still eligible. A named rule is a ready-made or saved voting rule.
//
// It may import [thuky/tui/internal/screen/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
//
// Its tests are in tui/internal/screen/nominations_*_test.go and
// tui/internal/story/voting/nominations_test.go.
package nominations
