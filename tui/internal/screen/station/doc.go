// Package station restricts a screen for a person who helps the secretary from
// another device. See [Screen].
//
// It may import [thuky/tui/internal/screen/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
package station
