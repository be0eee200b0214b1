// Package interruptions holds the stories in which something interrupts the
// secretary, who handles it from the menu and returns to her work. It has no
// code of its own. Package story explains how to write a story.
package interruptions
