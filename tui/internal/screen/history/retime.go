package history

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// RetimeAction returns the action that corrects the time of a recent event.
func RetimeAction(c *ui.Context) ui.Action {
	why := func() error {
		switch {
		case c.Meeting.Phase() == meeting.Ended:
			return meeting.ErrAdjourned
		case len(c.Meeting.InForce()) <= 1: // the first has set the meeting up
			return meeting.ErrNothingToUndo
		}
		return nil
	}
	return ui.Action{Keys: []string{"ctrl+t"}, Name: text.RetimeName, DisabledReason: why, Do: func() request.Request {
		return ui.OpenDialog{Dialog: retimePick(c)}
	}}
}

// retimePick offers the actions whose time may be set right, the newest first.
func retimePick(c *ui.Context) dialog.Dialog {
	const most = 500 // further back it is looked for in vain
	words := tell(c)
	steps := c.Meeting.Actions()[1:] // the first has set the meeting up
	var opts []dialog.Option
	for _, s := range slices.Backward(steps[max(0, len(steps)-most):]) {
		if _, ok := s.Body.(meeting.Retimed); ok {
			continue
		}
		of := words[s.Event.Seq-1].short
		opts = append(opts, dialog.Option{
			Label: of, Detail: c.FormatTime(s.Event.Occurred), Out: ui.OpenDialog{Dialog: retimeForm(c, s, of)},
		})
	}
	return dialog.NewPick(text.Capitalise(c.T(text.RetimeName)), opts, nil).Private()
}

// retimeForm sets right when an action happened; of says which one.
func retimeForm(c *ui.Context, s meeting.Step, of string) dialog.Dialog {
	was := c.FormatTime(s.Event.Occurred)
	hint := c.T(text.RetimeHint, c.FormatDateTime(s.Event.Occurred), c.FormatTime(s.Event.At))
	fields := []dialog.Field{{Label: text.RetimeLabel, Value: was, Hint: hint}}
	return c.NewForm(of, fields, func(v []string) (meeting.Body, error) {
		at, err := text.ParseCorrectedTime(c.Locale, v[0], s.Event.Occurred)
		if err != nil {
			return nil, err
		}
		return meeting.Retimed{Seq: s.Event.Seq, Occurred: at.UTC()}, nil
	})
}
