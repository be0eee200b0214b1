// Package worddiff finds the changes that a reviewer made in a Word file of the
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
// If the file that was sent cannot be reproduced, the program may have worded it
// differently. A difference then counts as the reviewer's only if it is tracked,
// coloured or within the secretary's own text. Any other is [Change.Doubtful].
//
// The package does no I/O.
package worddiff
