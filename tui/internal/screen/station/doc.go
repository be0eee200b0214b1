// Package station restricts a screen to what a helper on another device may do.
// See [Screen].
//
// It may import [thuky/tui/internal/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
package station
