// Package setup provides the forms that edit a meeting's details: its title,
// time, place, letterhead, pledge and wording. It has no screen of its own.
// [DetailsAction] and [AmendAction] are available on every screen.
//
// The house style is the organisation's choice of how its documents look and who
// signs them. An amendment is a correction to minutes that are already signed.
//
// It may import [thuky/tui/internal/screen/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
//
// Its tests are in tui/internal/story/procedure/setup_test.go and
// tui/internal/story/procedure/house_style_test.go.
package setup
