package paper

import (
	"thuky/meeting"
	"thuky/meeting/paper/internal/minutes"
)

// NumberedAsInMinutes returns a view of m whose agenda items have the numbers that its minutes print.
// Vietnamese minutes give none to a welcome or a break. Use the view only to read numbers and headings.
func NumberedAsInMinutes(m *meeting.Meeting) *meeting.Meeting { return minutes.Numbered(m) }
