// Package command implements the command line. [Run] is its only entry point.
//
// Each subcommand has a file of its own, with its flags, its help in both
// languages and its code. root.go lists the subcommands and the global flags,
// and screen.go starts the user interface.
//
// This package connects the user interface to storage, so it may import both
// tui and data, as well as meeting. It reaches optional features only through
// package extras and data.Places.
package command
