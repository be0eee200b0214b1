// Package console holds the stories that test the parts that all of the
// secretary's screens share: the start screen, layout, help, forms, input,
// saving, undo and other devices. It has no code of its own. Package story
// explains how to write a story.
package console
