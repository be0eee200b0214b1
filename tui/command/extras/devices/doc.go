// Package devices lets other devices on the local network take part in a
// meeting without installing anything. Any browser can show the room view, and
// an invited [Guest] can count votes, take notes or observe over SSH.
//
// [Server] runs the web page and the SSH server. [Serve] connects a server to
// the application and adds the secretary's dialogs for inviting and admitting
// guests. [LocalPage] serves the web page alone, to a second screen on this
// computer. The package is optional: importing it registers it with package
// extras.
//
// It may import tui and its internal packages, extras, and the meeting and data
// packages. Only the main package and tests may import it.
package devices
