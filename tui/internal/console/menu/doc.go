// Package menu collects the actions of the screens and the application into the
// searchable menu that F2 opens.
//
// [thuky/tui/internal/console] says which packages it may import.
//
// Its tests are in tui/internal/story/console/menu*_test.go.
package menu
