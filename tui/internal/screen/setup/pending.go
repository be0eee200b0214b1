package setup

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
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
// meeting. It separates missing details from those that the meeting type has
// proposed, which only need reviewing.
func FormatPending(f widget.Frame, dues []meeting.Due) string {
	var missing, proposed []string
	for _, due := range dues {
		step := f.T(text.MissingTopics[cmp.Or(string(due.Topic), string(due.Duty))])
		if slices.Contains([]meeting.Topic{meeting.AskAgenda, meeting.AskBallots, meeting.AskPapers}, due.Topic) {
			proposed = append(proposed, step)
		} else {
			missing = append(missing, step)
		}
	}
	list := func(label lang.Text, steps []string) string {
		if len(steps) == 0 {
			return ""
		}
		return f.T(label, strings.Join(steps, ", "))
	}
	return ui.JoinParts(list(text.NotEntered, missing), list(text.ToReview, proposed))
}
