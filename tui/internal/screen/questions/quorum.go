package questions

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// askAboutQuorum returns a request that asks whether the members with an interest count in the total for the
// quorum, and records the answer. ofAll is the quorum if they do.
func askAboutQuorum(c *ui.Context, ofAll meeting.Quorum, next outcomes) request.Request {
	lines := []string{c.T(text.QuorumTotalAsk)}
	if ofAll.IsSimpleCountOfMembers() {
		lines = append(lines, c.T(text.QuorumTotalFigures, ofAll.Needed, ofAll.Members, ofAll.Present))
	}

	yes := ui.RecordOf(meeting.QuorumTotalSet{Total: meeting.AllMembers})
	no := ui.RecordOf(meeting.QuorumTotalSet{Total: meeting.WithoutInterested})
	if c.Meeting.Footing(meeting.DefaultQuorum, "") == meeting.OnlyProposed { // the minutes will rely on the rule
		confirm := meeting.DefaultsMarked{Confirmed: []meeting.Default{meeting.DefaultQuorum}}
		yes.Bodies = append(yes.Bodies, meeting.EventsJoined{}, confirm)
	}

	return ui.BuildDialog(func() dialog.Dialog {
		return dialog.NewChoice(c.T(text.QuorumTotalTitle), lines).
			WithOption(dialog.Key{Name: dialog.YesKey, Description: text.QuorumTotalYes}, yes.AndThen(next.changed)).
			WithOption(dialog.Key{Name: dialog.WriteKey, Description: text.QuorumTotalNo}, no.AndThen(next.unchanged)).
			OnCancel(next.cancelled)
	})
}
