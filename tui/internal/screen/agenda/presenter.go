package agenda

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// PresenterForm returns a form that asks who presents the report for an agenda
// item. The default answer is the person in charge of the item. A sentence that
// names the presenter is then added at the start of the item's minutes.
func PresenterForm(c *ui.Context, it *meeting.Item) dialog.Dialog {
	expected, _ := c.Meeting.ExpectedPresenter(it)
	field := people.NameField(c, dialog.Field{
		Label: text.Presenter, Value: expected.Name, ValueIsDefault: true, Hint: c.T(text.PresenterHint),
	})
	return c.FieldForm(it.Name, field, func(presenter string) (request.Request, error) {
		if strings.TrimSpace(presenter) == "" {
			return nil, &meeting.Refusal{Why: meeting.ErrEmpty}
		}
		edit := c.EventPrependingMinutesText(it, paper.PresenterSentence(c.Meeting, it, presenter))
		return c.RequestToSaveMinutesEdit(meeting.ItemSection(it.ID), edit, nil)
	})
}
