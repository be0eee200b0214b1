// Package home implements the start screen, which appears while no meeting is
// open.
//
// [List] shows the stored meetings. From it the user can open, delete or search
// them, create a meeting from a meeting type or from an earlier meeting, and
// take over a meeting from another computer. It reads them through [Records].
//
// It may import the meeting packages, ui, the screen packages and the packages
// that draw. It must not import tui or the data packages.
package home
