// Package ballot defines the types of ballot paper.
//
// What a vote is about (a motion, an election), its method (hands, roll call,
// consent, secret ballot) and the type of its ballot paper are independent. A
// [Type] knows how its paper is printed, entered, judged and counted, and which
// figures make up the result. Screens, devices and documents get the type of a
// vote from [Of], and never test which one it is.
//
// A "line" is one candidate or motion on a ballot paper. It has one
// [tally.Mark], whose meaning belongs to the type. Only [tally.None] is the same
// for all types: it is a line that has not been marked.
//
// # Adding a type
//
// Write one file that implements [Type] and calls [Register]. strike.go is a
// short example.
//
// # Storage
//
// A record stores a [tally.Rule], marks, totals and a [tally.Verdict], but never
// a Type. These fields let a new type be stored without new versions of events:
//
//   - [tally.Rule.Paper] names the type, and [tally.Rule.Options] holds its
//     settings.
//   - [tally.Numbered] makes the marks for levels and ranks.
//   - [tally.Totals.Figures] holds the tellers' totals for each line.
//   - [tally.Verdict.Detail] holds the rest of the result, such as its stages.
//
// An event that uses them extends its kind, as in "round-opened/5/graded", so
// that an older program knows that a newer one wrote it.
//
// The package does no I/O and is independent of meetings.
package ballot
