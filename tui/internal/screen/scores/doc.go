// Package scores implements the [Screen] for members' scores, the scoring
// criteria and the register of awards.
//
// It may import [thuky/tui/internal/screen/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
//
// Its tests are in tui/internal/story/voting/*scores_test.go.
package scores
