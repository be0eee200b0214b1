// Package history describes events in words. [Dialog] lists them, and [Undo],
// [RedoAction] and [RetimeAction] reverse or correct them. It reuses the
// questions of the screens' forms to name the fields that an event changed.
//
// It may import [thuky/tui/internal/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
package history
