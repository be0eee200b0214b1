// Package typing holds the line in which the secretary's characters gather during a meeting.
//
// While the meeting is open, a character never records anything. It goes into one visible line, which
// is read when she ends it; see package line for the readings. If a dialog has a field for the answer,
// the text of that field is the line.
//
// Only Enter gives an answer. Any key that leaves writes the line in the minutes if it is text, and
// that does not move the focus. A line that is neither stays until she corrects it or presses Esc.
//
// A key that could belong to either a sentence or a vote is neither taken nor skipped; see [Stop].
//
// Outside an open meeting and on an assistant's device, characters act at once. Only three kinds still
// gather there: the marks of a ballot paper, the first slash of a private note, and the first letter
// of a paragraph.
//
// Its tests are in tui/internal/console/typing_*_test.go and
// tui/internal/story/typing/line*_test.go.
package typing
