// Package newmeeting implements the [Form] that creates a meeting from a
// [Plan].
//
// It may import [thuky/tui/internal/screen/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
package newmeeting
