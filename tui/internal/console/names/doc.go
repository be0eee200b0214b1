// Package names keeps the place of a doubtful name.
//
// In the boxes for nominees, tellers, speakers and guests, a line that Enter cannot surely record goes to the
// minutes at once, as a [meeting.NameLine]. A question then turns it into a name in its own place, whenever the
// secretary looks up. F4 stops only for a line that seems to be nothing but names.
//
// A new name that resembles a listed one is recorded instead of minuted. It has the same mark and question, and
// the answer may replace it.
//
// Its tests are the stories in tui/internal/story/boxes.
package names
