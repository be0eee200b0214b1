// Package device restricts a screen for a person who helps the secretary from
// another device. See [Screen].
//
// [thuky/tui/internal/console] says which packages it may import.
//
// Its tests are in tui/internal/story/console/device_test.go.
package device
