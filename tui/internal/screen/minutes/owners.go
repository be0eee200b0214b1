package minutes

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
)

// ActionsWithoutOwner returns the open actions that have a passage in the minutes but no owner, in the
// order of the minutes. It returns nil once the minutes are signed.
func ActionsWithoutOwner(c *ui.Context) (actions []*meeting.Action) {
	byKey := map[meeting.EntryKey]*meeting.Action{}
	for _, a := range c.Meeting.Actions {
		if a.Own() && a.Owner == "" && !a.Done {
			byKey[meeting.ActionKey(a.ID)] = a
		}
	}
	if len(byKey) == 0 || c.CheckMinutesEditable() != nil {
		return nil
	}

	for _, s := range c.Entries() {
		for i := range s.Entries {
			if e := &s.Entries[i]; byKey[e.Key] != nil && !e.Omit {
				actions = append(actions, byKey[e.Key])
			}
		}
	}
	return actions
}
