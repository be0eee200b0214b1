// Package ballot defines the types of ballot paper.
//
// What a vote is about (a motion, an election), its method (hands, roll call,
// consent, secret ballot) and the type of its ballot paper are independent. A
// [Type] knows how its paper is printed, entered, judged and counted, and which
// figures make up the result. Screens, devices and documents get the type of a
// vote from [TypeForRule], and never test which one it is.
//
// A "line" is one candidate or motion on a ballot paper. It has one
// [tally.Mark], whose meaning belongs to the type. Only [tally.None] is the same
// for all types: it is a line that has not been marked.
//
// Tellers count the papers. They either have each paper typed in (see [Entry]),
// or count by hand and report "totals" for each line (see [TotalsEntry]). Both
// lead to a [tally.Verdict], which a [Result] presents as a table. A "lot" is a
// name drawn at random to break a tie.
//
// # Adding a type
//
// Write one file that implements [Type] and calls [Register]. strike.go is a
// short example, and graded.go a full one. Beyond the methods, a type can supply:
//
//   - in its [Definition]: ready-made rules, questions for the form that edits a
//     rule, a check of the rule, and the words that describe it;
//   - in its [TotalsEntry]: totals that are a list of figures;
//   - in its [Result]: the stages of the count, and sentences about the outcome;
//   - the methods of [Grader], if it rates every line instead of choosing winners;
//   - the methods of [LotDrawer], if its count can stop for a lot.
//
// # Storage
//
// A record stores a [tally.Rule], marks, totals and a [tally.Verdict], but never
// a Type. These fields let a new type be stored without new versions of events:
//
//   - [tally.Rule.Paper] names the type, and [tally.Rule.Options] holds its
//     settings.
//   - [tally.MarkForGradeOrRank] makes the marks for levels and ranks.
//   - [tally.Totals.Figures] holds the tellers' totals for each line.
//   - [tally.Verdict.Detail] holds the rest of the result, such as its stages.
//
// An event that uses them extends its kind, as in "round-opened/5/graded", so
// that an older program knows that a newer one wrote it.
//
// The package does no I/O and is independent of meetings.
package ballot
