// Package projector holds the stories that test the room view: its slides, the
// control strip and the ways to connect a projector. It has no code of its own.
// Package story explains how to write a story.
package projector
