// Package frame lays out the console: the header, the panes and the footer. It draws from values, and
// changes nothing.
package frame
