package tui

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// ruleProfiles holds the voting rules that the user can choose from.
type ruleProfiles struct {
	own     []meeting.Profile // saved by the user from earlier meetings
	presets []meeting.Profile // from the rules file, or else the standard rules
}

// load reads the profiles from backend.
func (r *ruleProfiles) load(backend Backend) error {
	var rulesErr error
	r.presets, rulesErr = backend.Rules()
	raw, err := backend.Setting(meeting.ProfilesKey)
	if err = errors.Join(rulesErr, err); err != nil || len(raw) == 0 {
		return err
	}
	if err := json.Unmarshal(raw, &r.own); err != nil {
		return fmt.Errorf("%w: %w", text.ErrProfiles, err)
	}
	return nil
}

// reloadInBackground returns a command that reads the profiles again, for
// example after an import. If that fails, they stay unchanged.
func (r *ruleProfiles) reloadInBackground(backend Backend) tea.Cmd {
	return func() tea.Msg {
		var loaded ruleProfiles
		if loaded.load(backend) != nil {
			return nil
		}
		return request.Call(func() { *r = loaded })
	}
}

// allProfiles returns every profile, starting with the user's own.
func (r *ruleProfiles) allProfiles() []meeting.Profile { return slices.Concat(r.own, r.presets) }

// saveProfile returns a command that saves p, replacing any profile of the same
// name.
func (r *ruleProfiles) saveProfile(backend Backend, p meeting.Profile) tea.Cmd {
	own := slices.Clone(r.own)
	return func() tea.Msg {
		err := ui.UpdateSetting(backend, meeting.ProfilesKey, func(stored []byte) ([]byte, error) {
			if len(stored) > 0 {
				own = nil
				if err := json.Unmarshal(stored, &own); err != nil {
					return nil, fmt.Errorf("%w: %w", text.ErrProfiles, err)
				}
			}
			sameName := func(old meeting.Profile) bool { return name.Equal(old.Name, p.Name) }
			own = append(slices.DeleteFunc(own, sameName), p)
			return json.Marshal(own)
		})
		return ui.WithContext(func(c *ui.Context) request.Request {
			if err != nil {
				reason := text.Explain(c.Lang, err)
				return ui.Report{Line: reason, IsError: true, Dialog: dialog.NewMessage(c.T(text.SaveFailed), reason)}
			}
			r.own = own
			return ui.Notify{Text: c.T(text.ProfileSaved)}
		})
	}
}
