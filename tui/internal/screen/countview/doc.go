// Package countview draws a vote on the secretary's screen.
//
// [DrawTally] draws the bars during a count, and [Animation] makes them grow.
// [ResultTable] lists a result with its arithmetic, and [OutcomeSentences]
// states the outcome.
//
// Of the UI packages it may import dialog, roomview, text, theme and widget.
//
// Its tests are in tui/internal/story/voting/vote_paper_test.go and
// tui/internal/story/voting/results_test.go.
package countview
