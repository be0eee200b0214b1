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
	fields := []dialog.Field{{Label: text.CameLabel, Value: c.Hour(came)}}
	if u.Status == meeting.Left {
		left = u.Moves[len(u.Moves)-1].At
		fields = append(fields, dialog.Field{Label: text.LeftLabel, Value: c.Hour(left)})
	}
	return c.NewForm(text.Capital(c.T(text.StayEdit))+": "+u.Name, fields, func(v []string) (meeting.Body, error) {
		b := meeting.StayCorrected{Unit: u.ID, Came: came, Left: left}
		for i, at := range []*time.Time{&b.Came, &b.Left}[:len(v)] {
			if v[i] == c.Hour(*at) { // as it was, to the second
				continue
			}
			typed, err := text.ReadCorrection(c.Locale, v[i], *at)
			if err != nil {
				return nil, &dialog.FieldError{Field: i, Err: err}
			}
			*at = typed.UTC()
		}
		return b, nil
	})
}
