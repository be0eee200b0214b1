package attendance

import (
	"time"

	"thuky/meeting"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// stayForm sets right when a unit came and, where it has left, when it did.
func (a *Screen) stayForm(c *ui.Context, u *meeting.Unit) dialog.Dialog {
	came, left := u.Arrived(), time.Time{}
	fields := []dialog.Field{{Label: text.CameLabel, Value: c.FormatTime(came)}}
	if u.Status == meeting.Left {
		left = u.Moves[len(u.Moves)-1].At
		fields = append(fields, dialog.Field{Label: text.LeftLabel, Value: c.FormatTime(left)})
	}
	return c.NewForm(text.Capitalise(c.T(text.StayEdit))+": "+u.Name, fields, func(v []string) (meeting.Body, error) {
		b := meeting.StayCorrected{Unit: u.ID, Came: came, Left: left}
		for i, at := range []*time.Time{&b.Came, &b.Left}[:len(v)] {
			if v[i] == c.FormatTime(*at) { // as it was, to the second
				continue
			}
			typed, err := text.ParseCorrectedTime(c.Locale, v[i], *at)
			if err != nil {
				return nil, &dialog.FieldError{Field: i, Err: err}
			}
			*at = typed.UTC()
		}
		return b, nil
	})
}
