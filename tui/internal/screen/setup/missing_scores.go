package setup

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// MissingScoresPicker returns a dialog that asks about the table of scores that an
// agenda item adopts, although the meeting has none. The user can enter the
// scores, list a printed table as an attachment, or drop the table from the item.
func MissingScoresPicker(c *ui.Context, it *meeting.Item) dialog.Dialog {
	var options []dialog.Option
	closed := c.Meeting.Phase() == meeting.Ended
	if !closed {
		options = append(options, dialog.Option{Label: c.T(text.ScoresEnter), Result: ui.GoTo{Screen: ui.ScoresScreen}})
	}
	options = append(options, dialog.Option{
		Label: c.T(text.ScoresOnPaper), Note: c.T(text.ScoresOnPaperNote),
		Result: ui.RecordOf(c.Meeting.EventAttachingScoreTable()),
	})
	if changes := c.Meeting.EventsDroppingScoreTable(it); changes != nil {
		options = append(options, dialog.Option{
			Label: c.T(text.ScoresDropped), Note: c.T(text.ScoresDroppedNote, it.Name),
			Result: ui.Record{Bodies: changes},
		})
	}
	options = append(options, dialog.Option{Label: c.T(text.ScoresUnchanged)}) // the same as Esc
	picker := dialog.NewPick(c.T(text.MissingScoresTitle), options, nil)
	if closed { // every other option states a fact, which Enter alone must not record
		picker.StartAt(len(options) - 1)
	}
	return picker
}
