// Package motions has the forms and commands for motions: putting a motion to
// the vote, amending, dividing or withdrawing it, choosing its voting rule, and
// recording a result without figures. It has no screen of its own. The votes are
// counted in [thuky/tui/internal/screen/vote].
//
// The package uses these terms:
//
//   - A motion is a proposal. A submission is a motion that was entered in advance.
//   - A stated result is one without figures, such as "agreed".
//
// It may import [thuky/tui/internal/screen/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
package motions
