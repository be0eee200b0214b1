// Package workspace holds the screens of the open meeting. It knows which of them is shown, what is
// selected, where typed text goes, and when to return to the minutes editor.
//
// Its tests are in tui/internal/shell/workspace_test.go.
package workspace
