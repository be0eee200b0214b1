package setup

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

var councils = []meeting.CouncilType{meeting.NoCouncil, meeting.OrdinaryCouncil, meeting.AwardsCouncil}

// councilAction returns the menu command that sets whether the organisation is
// a council.
func councilAction(c *ui.Context) ui.Action {
	probe := c.Meeting.Info
	probe.Title += "."
	check := c.CheckFunc(meeting.InfoChanged{Info: probe})
	return ui.DialogAction(nil, text.CouncilChange, check, func() dialog.Dialog {
		questions := []ui.Question[meeting.Info]{ui.ChoiceQuestion(
			text.CouncilLabel, "", councils, c.Meeting.Info.TypeOfCouncil(), ui.LabelFunc(c, text.Councils),
			func(i *meeting.Info, chosen meeting.CouncilType) { i.Council = chosen })}
		return infoForm(c, c.Meeting.Info.Organisation, questions)
	})
}

// DescribeCouncil returns a sentence that says which type of council the meeting's
// documents are for, or "" if the organisation is not a council.
func DescribeCouncil(f widget.Frame, i meeting.Info) string {
	if i.TypeOfCouncil() == meeting.NoCouncil {
		return ""
	}
	return f.T(text.CouncilHint, f.T(text.Councils[i.TypeOfCouncil()]))
}
