// Package frame lays out the console: the header, the panes and the footer. It draws from values, and
// changes nothing.
//
// Its tests are in tui/internal/shell/frame_test.go and tui/internal/shell/status_test.go.
package frame
