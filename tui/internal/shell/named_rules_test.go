package shell_test

import (
	"errors"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/stored"
	"thuky/tui/internal/text"
)

// A ruleStore has one preset, and keeps settings in memory.
type ruleStore map[string][]byte

func (s ruleStore) Setting(key string) ([]byte, error)         { return s[key], nil }
func (s ruleStore) SaveSetting(key string, value []byte) error { s[key] = value; return nil }
func (ruleStore) Rules() ([]meeting.NamedRule, error)          { return meeting.StandardNamedRules()[:1], nil }

func TestSave_ReplacesNamedRuleOfSameName(t *testing.T) {
	s, own := ruleStore{}, meeting.StandardNamedRules()[1]
	var list stored.NamedRules
	for _, name := range []string{"Kites", "kites"} {
		own.Name = name
		list.Save(s, own)().(ui.WithContext)(&ui.Context{})
	}
	var loaded stored.NamedRules
	err := loaded.Load(s)
	if all := loaded.All(); err != nil || len(all) != 2 || all[0].Name != "kites" {
		t.Errorf("the profiles are %v, %v", all, err)
	}
}

func TestLoad_KeepsPresetsIfOwnAreDamaged(t *testing.T) {
	var list stored.NamedRules
	err := list.Load(ruleStore{meeting.NamedRulesKey: []byte("{")})
	if !errors.Is(err, text.ErrNamedRules) || len(list.All()) != 1 {
		t.Errorf("the profiles are %v, %v", list.All(), err)
	}
}
