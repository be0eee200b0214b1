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
// A record stores a [tally.Rule], marks, totals and a [tally.Verdict]. It never
// stores a Type, so [Definition.Matches] must recognise the rule for ever. Today
// a record can hold four marks, and three numbers for each line. The first type
// that needs more extends the stored form once, for all later types:
//
//   - Rule: two optional fields of tally.Rule. "paper" names the type. "options"
//     is a JSON object that the type decodes strictly; it is held as a string, so
//     that rules stay comparable. An event that contains such a rule appends the
//     name to its kind, as in "round-opened/7/graded". An older program then
//     knows that a newer one wrote it, and a type needs no version numbers.
//   - Marks: a mark from 4 to 255 is written as its number in brackets, as in
//     "[4].[6]*". Levels and ranks count from 4. An event that contains such a
//     mark has version 2.
//   - Amounts, such as cumulative votes, do not fit in a mark. They are an
//     optional list "amounts" beside the marks, in [tally.Paper] and its events.
//   - Totals and verdicts: an optional list "figures", with one list of integers
//     for each line, such as its votes at each level or stage. The type gives
//     them their meaning. Fractions of a vote are scaled to integers.
//
// The package does no I/O and is independent of meetings.
package ballot
