package nominations

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// actionsToPostponeElection returns the "postpone an election" command for the
// command palette, or nil if no election can be postponed. The command opens a
// form in which the selected election is the default choice, if it can be
// postponed.
func actionsToPostponeElection(c *ui.Context, selected *meeting.Title) []ui.Action {
	pending := slices.DeleteFunc(slices.Clone(c.Meeting.Titles), func(t *meeting.Title) bool {
		return t.Office == meeting.Award || c.Meeting.LastRound(t) != nil || c.Meeting.IsPostponedOrSkipped(t)
	})
	if len(pending) == 0 || c.Meeting.Phase() == meeting.Planned || !c.Meeting.Signing.IsZero() {
		return nil
	}
	return []ui.Action{ui.DialogAction(nil, text.ElectionPostpone, nil, func() dialog.Dialog {
		return postponeForm(c, pending, max(0, slices.Index(pending, selected)))
	})}
}

// postponeForm returns a form that asks which of the pending elections is
// postponed, and why. pendingElections[defaultIndex] is selected at first.
// Submitting the form adds a sentence to the minutes and opens the editor.
func postponeForm(c *ui.Context, pendingElections []*meeting.Title, defaultIndex int) dialog.Dialog {
	labels := ui.Labels(pendingElections, func(t *meeting.Title) string { return t.Name })
	if len(pendingElections) > 1 {
		labels = append(labels, c.T(text.AllRemainingElections))
	}
	fields := []dialog.Field{
		{Label: text.PostponedElection, Choices: labels, Value: labels[defaultIndex]},
		{Label: text.Reason, Hint: c.T(text.PostponementHint), Private: true},
	}
	title := text.Capitalise(c.T(text.ElectionPostpone))
	return dialog.NewForm(title, fields, c.Explain, func(v []string) (request.Request, error) {
		language := c.Locale.Lang()
		t, key, sentence := pendingElections[0], meeting.PostponementKey(""), text.AllElectionsPostponed.In(language)
		if at := ui.ChoiceIndex(labels, v[0]); at < len(pendingElections) {
			t = pendingElections[at]
			key, sentence = meeting.PostponementKey(t.ID), text.OneElectionPostponed.In(language, t.OnPaper())
		} else if len(pendingElections) < len(c.Meeting.Titles) {
			sentence = text.RemainingPostponed.In(language)
		}
		if reason := strings.TrimSuffix(v[1], "."); reason != "" {
			sentence += " " + text.PostponementReason.In(language, reason)
		}
		section := c.Meeting.SectionForPostponement(t)
		edit := paper.AppendText(c.Entries(), section, key, sentence)
		return c.RequestToSaveMinutesEdit(section, edit, editAfterPostponement(c, section, key))
	})
}

// editAfterPostponement returns the request that opens the editor once the
// sentence with the given key is in section. The cursor goes to that sentence,
// unless another agenda item is running: the next notes belong to that item.
func editAfterPostponement(c *ui.Context, section meeting.SectionID, key meeting.EntryKey) request.Request {
	running, item := c.Meeting.RunningItem(), c.Meeting.Item(section.AgendaItemID())
	if running == nil || item == nil || item == running {
		return ui.EditMinutes{Section: section, Entry: key}
	}
	return request.Batch{
		ui.EditMinutes{Section: meeting.ItemSection(running.ID)},
		ui.Notify{Text: c.T(text.PostponementRecorded, item.Heading())},
	}
}
