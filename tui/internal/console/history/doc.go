// Package history describes events in words. [Dialog] lists them, and [Undo],
// [RedoAction] and [RetimeAction] reverse or correct them. It reuses the
// questions of the screens' forms to name the fields that an event changed.
//
// An event's summary names its type and subject, and anyone may read it. Its full
// description adds old and new values. Each details_ file covers one group of
// event types.
//
// [thuky/tui/internal/console] says which packages it may import.
package history
