package ui

import (
	"errors"

	"thuky/meeting"
)

// SettingStore reads and saves the settings that all meetings share.
// tui.Backend implements it.
type SettingStore interface {
	Setting(key string) ([]byte, error)
	SaveSetting(key string, value []byte) error
}

// UpdateSetting saves the result of the update function as the setting with the
// given key. It first calls the function with nil. If another machine has
// changed the setting meanwhile, it calls the function again with the current
// value and retries.
func UpdateSetting(store SettingStore, key string, update func(current []byte) ([]byte, error)) error {
	value, err := update(nil)
	for err == nil {
		if err = store.SaveSetting(key, value); !errors.Is(err, meeting.ErrChain) {
			return err
		}
		var current []byte
		if current, err = store.Setting(key); err == nil {
			value, err = update(current)
		}
	}
	return err
}
