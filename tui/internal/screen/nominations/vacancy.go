package nominations

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// nobodyStoodAction returns the action that records that nobody stood for e, or
// removes that note. It has a key only if there is no nominee for the key to
// withdraw.
func nobodyStoodAction(c *ui.Context, e *meeting.Election) ui.Action {
	var keys []string
	if len(e.Nominees) == 0 {
		keys = []string{"-"}
	}
	if c.Meeting.Vacancy(e) != nil {
		return c.RecordAction(keys, text.NobodyStoodRemove, meeting.VacancyNoted{Election: e.ID})
	}
	return c.RecordAction(keys, text.NobodyStood, meeting.VacancyNoted{Election: e.ID, NobodyStood: true})
}
