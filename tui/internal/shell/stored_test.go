package shell_test

import (
	"errors"
	"maps"
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/shell/stored"
)

var errDamaged = errors.New("damaged")

// A store has one meeting and its drafts, of which the list of introductions is damaged.
type store struct {
	stored.Store
	m      *meeting.Meeting
	drafts map[string]string
}

func (s store) Events(string) (events []meeting.Event, _ error) {
	for _, step := range s.m.Trail() {
		events = append(events, step.Event)
	}
	return events, nil
}

func (s store) Draft(_, key string) ([]byte, error) {
	if key == stored.IntrosKey {
		return nil, errDamaged
	}
	return []byte(s.drafts[key]), nil
}

func TestLoad_ContinuesWithoutDamagedDraft(t *testing.T) {
	drafts := map[string]string{stored.PositionKey: "4"}
	got := stored.Load(store{m: newMeeting(t), drafts: drafts}, "kites")
	if got.Err != nil || !maps.Equal(got.Drafts, drafts) || !slices.Equal(got.DraftErrs, []error{errDamaged}) {
		t.Errorf("it loaded the drafts %v, with the errors %v and %v", got.Drafts, got.DraftErrs, got.Err)
	}
}
