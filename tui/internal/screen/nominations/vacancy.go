package nominations

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// nobodyStoodAction returns the action that records that nobody stood for t, or
// removes that note. It has a key only if there is no nominee for the key to
// withdraw.
func nobodyStoodAction(c *ui.Context, t *meeting.Election) ui.Action {
	var keys []string
	if len(t.Nominees) == 0 {
		keys = []string{"-"}
	}
	if c.Meeting.Vacancy(t) != nil {
		return c.RecordAction(keys, text.NobodyStoodRemove, meeting.VacancyNoted{Election: t.ID})
	}
	return c.RecordAction(keys, text.NobodyStood, meeting.VacancyNoted{Election: t.ID, NobodyStood: true})
}
