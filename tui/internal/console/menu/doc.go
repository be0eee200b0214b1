// Package menu collects the actions of the screens and the application into the
// searchable menu that F2 opens.
//
// [thuky/tui/internal/console] says which packages it may import.
package menu
