package setup

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// PendingSummary returns a short line that lists what must still be prepared
// before the meeting, apart from choosing its place. It returns "" if nothing
// remains, the meeting has begun, or the audience can see this screen.
func PendingSummary(c *ui.Context) string {
	dues := slices.DeleteFunc(c.Meeting.Dues(c.PendingTopics...), func(due meeting.Due) bool {
		// The form that created the meeting has already asked for the place.
		return !due.Prepares() || due.Duty == meeting.NamePlace
	})
	if len(dues) == 0 || c.VisibleToRoom || c.Meeting.Phase() != meeting.Planned {
		return ""
	}
	return FormatPending(c.Frame, dues)
}

// FormatPending returns a short line that lists the given steps in preparing a
// meeting.
func FormatPending(f widget.Frame, dues []meeting.Due) string {
	var steps []string
	for _, due := range dues {
		steps = append(steps, f.T(text.MissingTopics[cmp.Or(string(due.Topic), string(due.Duty))]))
	}
	return f.T(text.NotEntered, strings.Join(steps, ", "))
}
