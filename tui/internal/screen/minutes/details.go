package minutes

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// DetailActions returns the menu actions for details that few
// minutes need: their style, a change of chair, attachments, whether absent
// members are named, and the date of the next meeting.
func DetailActions(c *ui.Context) []ui.Action {
	changed := c.Meeting.Info
	changed.Attached += "."
	canEdit := c.CheckFunc(meeting.InfoChanged{Info: changed})
	return append([]ui.Action{
		minutesStyleAction(c),
		ui.DialogAction(nil, text.AttachedName, canEdit, func() dialog.Dialog {
			return setup.SingleDetailForm(c, dialog.Field{Label: text.Attached, Lines: 5},
				func(i *meeting.Info) *string { return &i.Attached })
		}),
		ui.DialogAction(nil, text.AbsentName, canEdit, func() dialog.Dialog { return absenteeNamingForm(c) }),
	}, attachReportsActions(c)...)
}

// attachReportsActions returns the command that lists the program's own reports and
// lists as attachments. It returns nil if the minutes do so already.
func attachReportsActions(c *ui.Context) []ui.Action {
	if c.Meeting.Footing(meeting.DefaultAttachments, "") != meeting.OnlyProposed {
		return nil
	}
	confirmed := meeting.DefaultsMarked{Confirmed: []meeting.Default{meeting.DefaultAttachments}}
	return []ui.Action{c.RecordAction(nil, text.AttachReports, confirmed)}
}

// ChangeChairAction returns the command that passes the chair to someone else.
func ChangeChairAction(c *ui.Context) ui.Action {
	return ui.DialogAction(nil, text.ChairHand, c.CheckFunc(meeting.ChairTaken{Who: c.Meeting.Presiding() + "?"}),
		func() dialog.Dialog { return changeChairForm(c) })
}

// changeChairForm returns a form that records who takes over the chair.
func changeChairForm(c *ui.Context) dialog.Dialog {
	field := people.NameField(c, dialog.Field{Label: text.ChairWho, Hint: c.T(text.ChairHint)})
	return c.FieldEventForm(text.Capitalise(c.T(text.ChairHand)), field, func(who string) (meeting.Body, error) {
		return meeting.ChairTaken{Who: who}, nil
	})
}

// DetailQuestions returns the form questions about whether the minutes name
// absent members, and about the minutes' list of attachments.
func DetailQuestions(f widget.Frame, i meeting.Info) []ui.Question[meeting.Info] {
	label := func(unnamed bool) string { return f.T(text.AbsentStyles[unnamed]) }
	return []ui.Question[meeting.Info]{
		ui.ChoiceQuestion(text.AbsentOnes, f.T(text.AbsentHint), []bool{false, true}, i.Form.AbsentUnnamed, label,
			func(i *meeting.Info, unnamed bool) { i.Form.AbsentUnnamed = unnamed }),
		ui.TextQuestion(text.Attached, i.Attached, "", func(i *meeting.Info) *string { return &i.Attached }),
	}
}

// absenteeNamingForm returns a form that sets whether the minutes name the
// absent members.
func absenteeNamingForm(c *ui.Context) dialog.Dialog {
	questions := DetailQuestions(c.Frame, c.Meeting.Info)[:1]
	return setup.InfoForm(c, text.Capitalise(c.T(text.AbsentName)), questions)
}
