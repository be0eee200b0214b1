// Package setup provides the forms that edit a meeting's details: its title,
// time, place, letterhead, pledge and wording. It has no screen of its own.
// [DetailsAction] and [AmendAction] are available on every screen.
//
// It may import [thuky/tui/internal/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
package setup
