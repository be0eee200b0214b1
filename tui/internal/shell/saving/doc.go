// Package saving writes one change at a time in the background, and deals with those that fail. A change
// that reported an error may have been stored after all, so it remembers those until the record shows.
//
// Its tests are in tui/internal/shell/saving_test.go, tui/internal/shell/clock_test.go and
// tui/internal/story/console/save_test.go.
package saving
