// Package vote implements the [Screen] for voting: putting motions, opening
// votes, counting ballot papers, hands and roll calls, and declaring results.
// [TellerScreen] offers only the count, for a teller on another device.
//
// It may import [thuky/tui/internal/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
package vote
