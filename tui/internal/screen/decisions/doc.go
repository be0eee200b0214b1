// Package decisions implements the [Screen] for resolutions, the pledge and
// actions. [ActionsScreen] offers only the actions,
// for a helper on another device.
//
// It may import [thuky/tui/internal/screen/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
//
// Its tests are in tui/internal/story/procedure/decisions_test.go.
package decisions
