// Package name normalises, compares and searches the names and text that users
// enter.
//
// [Normalize] and [Clean] sanitise input. [Fold] and [Equal] decide whether two
// names are the same. [Search] and [Rank] find names without
// diacritics, and [Slipped] detects typing errors. [Compare] and [Alphabetical]
// sort in Vietnamese order. An [Index] finds many names in a text at once.
//
// Within this module it imports only meeting/lazy, so any package may use it.
package name
