package attendance

import (
	"thuky/meeting"
	"thuky/tui/internal/parse/line"
	"thuky/tui/internal/parse/who"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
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

func isTeller(o meeting.Officer) bool {
	return o.Role == meeting.HeadTeller || o.Role == meeting.Teller
}

// AddsOneTeller reports whether req appoints a teller, and records nothing else.
func AddsOneTeller(req request.Request) bool {
	added, _ := ui.FirstRecordedBy[meeting.OfficerAdded](req)
	return isTeller(added.Officer) && len(ui.RecordedBy(req)) == 1
}
