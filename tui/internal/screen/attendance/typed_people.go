package attendance

import (
	"thuky/meeting"
	"thuky/tui/internal/parse/line"
	"thuky/tui/internal/parse/who"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// readGuestFunc returns the function that reads a line on the guests tab. It asks about a name with a post,
// if its shape alone would send it to the minutes.
func readGuestFunc(c *ui.Context, members *who.Directory) dialog.ReadFunc {
	return func(typed string, _ []string) dialog.Reading {
		isNewName := line.Read(typed, line.Focus{TakesNewName: true}) == line.NewName
		if isNewName || c.Meeting.Phase() != meeting.Running || !members.HasNoRemark(typed) {
			return dialog.Reading{Kind: dialog.Unread}
		}
		return dialog.Reading{
			Kind: dialog.Doubtful, IsAttempt: true, Question: c.T(text.NameWaits), Yes: text.GuestAdd.Label,
		}
	}
}
