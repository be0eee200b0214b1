// Package typing holds the stories that test writing the minutes: the page, its
// editor, notes and actions, and that typed text reaches the documents whole.
// It has no code of its own. Package story explains how to write a story.
package typing
