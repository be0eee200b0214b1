// Package review finds the changes that a reviewer made in a Word file of the
// minutes, and works out how to make them in the secretary's present text.
//
// [Compare] aligns the returned file with the version that was sent, by their text
// alone, so it makes no difference whether changes were tracked. It traces each
// difference to the lines of the minutes that produced the paragraph.
//
// [Review.Resolve] then aligns those lines with the present minutes. It keeps no
// state, so its result stays true after typing, an undo or the review of another
// copy. If the place or the meaning of a change is in doubt, the change gets an
// [Obstacle] and no edits.
//
// The package does no I/O.
package review
