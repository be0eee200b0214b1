// Package tally is the calculator: a Rule with papers (New), or with totals (OfTotals), gives a Verdict. It decides on integers and
// exact fractions; a percentage is only ever shown.
//
// It knows nothing of meetings, files, clocks or screens.
package tally

// Version is that of the calculator, recorded with every declared result. It rises when any verdict would change.
const Version = 1
