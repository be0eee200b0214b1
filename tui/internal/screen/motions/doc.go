// Package motions has the forms and commands for motions: moving, amending,
// dividing or withdrawing one, choosing its voting rule, and entering its result.
// It has no screen of its own. Roll calls, polls and ballots are
// counted in [thuky/tui/internal/screen/vote].
//
// The package uses these terms:
//
//   - A motion is a proposal. A submission is a motion that was entered in advance.
//   - A stated result is one without figures, such as "agreed".
//
// It may import [thuky/tui/internal/screen/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
//
// Its tests are in tui/internal/story/voting/*motion*_test.go.
package motions
