// Package attendance implements the [Screen] for members, guests and officers,
// and the forms that add them.
//
// It may import [thuky/tui/internal/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
package attendance
