package tui

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// rules are those to choose from: the user's own, kept from meetings, and those of the file beside the database, else those with a
// public source.
type rules struct{ own, others []meeting.Profile }

func (r *rules) load(from Backend) error {
	var rulesErr error
	r.others, rulesErr = from.Rules()
	raw, err := from.Setting(meeting.ProfilesKey)
	if err = errors.Join(rulesErr, err); err != nil || len(raw) == 0 {
		return err
	}
	if err := json.Unmarshal(raw, &r.own); err != nil {
		return fmt.Errorf("%w: %w", text.ErrProfiles, err)
	}
	return nil
}

// reload reads them beside the program, after others have come; those that cannot be read stay as they were.
func (r *rules) reload(from Backend) tea.Cmd {
	return func() tea.Msg {
		var now rules
		if now.load(from) != nil {
			return nil
		}
		return request.Call(func() { *r = now })
	}
}

// all are the user's own first.
func (r *rules) all() []meeting.Profile { return slices.Concat(r.own, r.others) }

// keep saves a rule; one of the same name is replaced.
func (r *rules) keep(to Backend, p meeting.Profile) tea.Cmd {
	own := slices.Clone(r.own)
	return func() tea.Msg {
		err := ui.UpdateSetting(to, meeting.ProfilesKey, func(now []byte) ([]byte, error) {
			if len(now) > 0 {
				own = nil
				if err := json.Unmarshal(now, &own); err != nil {
					return nil, fmt.Errorf("%w: %w", text.ErrProfiles, err)
				}
			}
			own = append(slices.DeleteFunc(own, func(old meeting.Profile) bool { return name.Equal(old.Name, p.Name) }),
				p)
			return json.Marshal(own)
		})
		return ui.WithContext(func(c *ui.Context) request.Request {
			if err != nil {
				why := text.Explain(c.Lang, err)
				return ui.Report{Line: why, IsError: true, Dialog: dialog.NewMessage(c.T(text.SaveFailed), why)}
			}
			r.own = own
			return ui.Notify{Text: c.T(text.ProfileSaved)}
		})
	}
}
