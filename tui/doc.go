// Package tui is the terminal interface of thuky. Its Bubble Tea model, [App],
// connects the parts in internal/shell, which know nothing of it.
//
// [Run] shows the interface on the current terminal, and [New] creates the model
// alone. Both take a [Backend], which stores meetings, and [Options].
//
// A key takes this path:
//
//  1. input.go queues it in an input.Keyboard, while an earlier change is being saved.
//  2. A notes.Watcher takes it if it starts a private note, and a typing.Line if it is a character.
//  3. Otherwise the top dialog gets it, or the screen that the workspace.Workspace shows. actions.go
//     and device.go bind the keys that work on every screen.
//  4. The action returns a request, which handle.go carries out.
//  5. If that records an event, save.go has it validated, and a saving.Saver writes it in the
//     background. Nothing appears as recorded before it is on disk.
//  6. A display.Display describes the result as a frame.Snapshot. A secrecy.Guard decides what the
//     audience may read of it.
//
// If another computer wrote first, the action is validated again. Other file access also
// runs in the background, and a reply is dropped if the user has opened something else.
//
// App records typed minutes as one event before it handles a key that the editor does
// not use, when the cursor leaves an entry, and every minute. These events stay outside
// the meeting's undo stack, because the editor undoes typing itself.
//
// A Device runs the same App over SSH, with a backend that can reach nothing else.
// meeting.MayEnter decides which events it may record.
//
// The package uses these terms:
//
//   - The console is the secretary's interface. The room view is the display for
//     the audience. It has its own window or covers the console.
//   - In mirrored mode a projector copies this terminal, so the audience sees it.
//   - The control strip is three rows below the room view on this terminal. It
//     replaces the current screen or dialog, and the audience can read it.
//   - The minutes editor is in edit mode while keys go to its text, and otherwise
//     in browse mode.
//   - The status line shows a short message between the screen and the footer.
//   - The next step is the action that App suggests and F4 performs.
//   - A draft is input or screen state that is saved outside the meeting record.
//   - A [Device] is an assistant's device, which has only some of the screens.
//   - [Peers] are other machines that write to the same meeting record.
//
// The package may import meeting and tui/internal, but not data or tui/command.
package tui
