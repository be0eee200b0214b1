// Package display decides what the secretary's terminal shows. A [Display] reads the workspace, and
// describes it as a [frame.Snapshot], or as a slide with its control strip. The package also has the
// help, the keys that only turn pages, and the choice of language and theme.
//
// Its tests are in tui/internal/shell/display_test.go.
package display
