// Package newmeeting implements the [Form] that creates a meeting from a
// [Plan].
//
// [thuky/tui/internal/desk] says which packages it may import.
package newmeeting
