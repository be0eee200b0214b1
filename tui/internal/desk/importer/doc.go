// Package importer implements the dialogs that import members, their
// representatives and their scores from a file, into the open meeting or a new
// one.
//
// Preview starts an import. The file that the user has chosen is read through
// [Files], checks and adjusts a row-by-row preview, and then confirms. Package
// meeting/roster interprets the rows and plans the changes.
//
// It may import the meeting packages, ui, the screen packages and the packages
// that draw. It must not import tui or the data packages.
package importer
