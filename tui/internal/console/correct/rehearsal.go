package correct

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// businessTotals counts the business that clearing a rehearsal removes.
type businessTotals struct{ attendance, speeches, votes, decisions int }

func countBusiness(m *meeting.Meeting) businessTotals {
	return businessTotals{m.Came(), len(m.Speeches), len(m.Rounds), len(m.Decisions)}
}

// formatRemoved formats how much of the business t the meeting after lacks.
func (t businessTotals) formatRemoved(c *ui.Context, after *meeting.Meeting) string {
	left := countBusiness(after)
	return c.T(text.RehearsalFigures,
		t.attendance-left.attendance, t.speeches-left.speeches, t.votes-left.votes, t.decisions-left.decisions)
}

// clearRehearsalQuestion returns a dialog that asks whether to reduce the meeting to after.
func clearRehearsalQuestion(c *ui.Context, after *meeting.Meeting, onYes request.Request) dialog.Dialog {
	lines := []string{c.T(text.RehearsalClears), countBusiness(c.Meeting).formatRemoved(c, after)}
	if len(after.EditedEntryKeys()) > 0 {
		lines = append(lines, c.T(text.ReviewKeepsText))
	}
	name := c.T(text.ClearRehearsal.Label)
	return dialog.NewConfirm(text.Capitalise(name)+"?", lines, name, onYes).Guarded()
}

// reportClearedRehearsal returns a request that says what m has lost since this call.
func reportClearedRehearsal(m *meeting.Meeting) ui.WithContext {
	before := countBusiness(m)
	return func(c *ui.Context) request.Request {
		return ui.Notify{Text: c.T(text.RehearsalCleared, before.formatRemoved(c, c.Meeting))}
	}
}
