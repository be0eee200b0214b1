package screen

import (
	"thuky/meeting"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// MinutesActions ask for what few minutes need: who took the chair, what is attached, and whether the absent are named.
func MinutesActions(c *Context) []Action {
	changed := c.M.Info
	changed.Attached += "."
	may := c.May(meeting.InfoChanged{Info: changed})
	return []Action{
		open(nil, text.ChairHand, c.May(meeting.ChairTaken{Who: c.M.Presiding() + "?"}), c.chairForm),
		open(nil, text.AttachedName, may, func() dialog.Dialog {
			return c.detailForm(dialog.Field{Label: text.Attached, Lines: 5}, func(i *meeting.Info) *string {
				return &i.Attached
			})
		}),
		open(nil, text.AbsentName, may, c.absentForm),
	}
}

func (c *Context) chairForm() dialog.Dialog {
	fields := []dialog.Field{c.known(dialog.Field{Label: text.ChairWho, Hint: c.T(text.ChairHint)})}
	return c.form(text.Capital(c.T(text.ChairHand)), fields, func(v []string) (meeting.Body, error) {
		return meeting.ChairTaken{Who: v[0]}, nil
	})
}

// minutesQuestions are those two of them that are details of the meeting.
func minutesQuestions(f widget.Frame, i meeting.Info) []question[meeting.Info] {
	told := func(unnamed bool) string { return f.T(text.AbsentTold[unnamed]) }
	return []question[meeting.Info]{
		choice(text.AbsentOnes, f.T(text.AbsentHint), []bool{false, true}, i.Form.AbsentUnnamed, told,
			func(i *meeting.Info, unnamed bool) { i.Form.AbsentUnnamed = unnamed }),
		word(text.Attached, i.Attached, "", func(i *meeting.Info) *string { return &i.Attached }),
	}
}

func (c *Context) absentForm() dialog.Dialog {
	questions := minutesQuestions(c.Frame, c.M.Info)[:1]
	return c.form(text.Capital(c.T(text.AbsentName)), asked(questions), func(v []string) (meeting.Body, error) {
		i, err := answered(questions, v, c.M.Info)
		return meeting.InfoChanged{Info: i}, err
	})
}
