// Package minutes implements the [Screen] that previews the minutes and other
// documents. [CloseAction] closes the meeting and marks its minutes as signed,
// and [MissingDetails] lists what they still lack.
//
// It may import [thuky/tui/internal/screen/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
//
// Its tests are in tui/internal/screen/minutes_*_test.go and
// tui/internal/story/procedure/closing_test.go.
package minutes
