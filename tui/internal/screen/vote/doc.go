// Package vote implements the [Screen] for voting: opening votes, counting
// ballot papers, hands and roll calls, and declaring results.
// [TellerScreen] offers only the count, for a teller on another device.
//
// The package uses these terms:
//
//   - A motion is a proposal. Its forms are in [thuky/tui/internal/screen/motions].
//   - A round is one vote on a motion, an election or an award.
//   - A teller is a person who counts ballot papers. A recount is an independent
//     second count.
//   - A count is sealed if its totals stay hidden until the result is declared.
//   - A vote is weighted if members have unequal votes, as with shares. A voting
//     card carries all the votes that one person casts, and a poll is an open vote
//     that counts them.
//   - A stated result is one without figures, such as "agreed".
//   - The strip is the three rows below the slide. The audience can read it.
//
// It may import [thuky/tui/internal/screen/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
//
// Most of its tests are in tui/internal/story/voting/vote*_test.go.
package vote
