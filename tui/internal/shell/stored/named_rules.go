package stored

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

// NamedRuleStore keeps the voting rules.
type NamedRuleStore interface {
	ui.SettingStore
	// Rules returns the rules of the user's file, or else the standard rules.
	Rules() ([]meeting.NamedRule, error)
}

// NamedRules holds the voting rules that the user can choose from.
type NamedRules struct {
	own     []meeting.NamedRule // saved by the user from earlier meetings
	presets []meeting.NamedRule // from the rules file, or else the standard rules
}

// Load reads the named rules from store.
func (r *NamedRules) Load(store NamedRuleStore) error {
	var rulesErr error
	r.presets, rulesErr = store.Rules()
	raw, err := store.Setting(meeting.NamedRulesKey)
	if err = errors.Join(rulesErr, err); err != nil || len(raw) == 0 {
		return err
	}
	if err := json.Unmarshal(raw, &r.own); err != nil {
		return fmt.Errorf("%w: %w", text.ErrNamedRules, err)
	}
	return nil
}

// Reload returns a command that reads the named rules again, for
// example after an import. If that fails, they stay unchanged.
func (r *NamedRules) Reload(store NamedRuleStore) tea.Cmd {
	return func() tea.Msg {
		var loaded NamedRules
		if loaded.Load(store) != nil {
			return nil
		}
		return request.Call(func() { *r = loaded })
	}
}

// All returns every named rule, starting with the user's own.
func (r *NamedRules) All() []meeting.NamedRule { return slices.Concat(r.own, r.presets) }

// Save returns a command that saves p, replacing any named rule of the same
// name.
func (r *NamedRules) Save(store NamedRuleStore, p meeting.NamedRule) tea.Cmd {
	own := slices.Clone(r.own)
	return func() tea.Msg {
		err := ui.UpdateSetting(store, meeting.NamedRulesKey, func(stored []byte) ([]byte, error) {
			if len(stored) > 0 {
				own = nil
				if err := json.Unmarshal(stored, &own); err != nil {
					return nil, fmt.Errorf("%w: %w", text.ErrNamedRules, err)
				}
			}
			sameName := func(old meeting.NamedRule) bool { return name.Equal(old.Name, p.Name) }
			own = append(slices.DeleteFunc(own, sameName), p)
			return json.Marshal(own)
		})
		return ui.WithContext(func(c *ui.Context) request.Request {
			if err != nil {
				reason := text.Explain(c.Lang, err)
				return ui.Report{Line: reason, IsError: true, Dialog: dialog.NewMessage(c.T(text.Failed), reason)}
			}
			r.own = own
			return ui.Notify{Text: c.T(text.NamedRuleSaved)}
		})
	}
}
