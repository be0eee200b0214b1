// Package widget draws the building blocks of a screen. Its functions turn
// values into styled lines of text and keep no state.
//
// A [Frame] gives the available size, theme and language. A [Page] describes a
// whole screen and lays it out, a [Table] is a scrolling list, and a [Bar] shows
// votes. [Fit], [Wrap] and [Width] work on single strings, measured in terminal
// cells.
//
// Of the UI packages it may import only text and theme.
package widget
