package decisions

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// newEntryForm is like [ui.Context.NewForm], for a form that adds a decision or
// an action to the minutes. Once the meeting has closed, no agenda item is
// running, so the form also asks the secretary under which item to print the
// new entry. The key identifies that entry in the minutes.
func newEntryForm(
	c *ui.Context, title string, key meeting.EntryKey, fields []dialog.Field, body func([]string) (meeting.Body, error),
) *dialog.Form {
	if !c.Meeting.Finishing() || c.Station != "" {
		return c.NewForm(title, fields, body)
	}
	items := slices.Clone(c.Meeting.Items)
	choices := append([]string{c.T(text.UnderLastItem)},
		ui.Labels(items, func(it *meeting.Item) string { return text.ItemPath(c.Meeting, it) })...)
	fields = append(fields,
		dialog.Field{Label: text.UnderItem, Choices: choices, Value: choices[0], Hint: c.T(text.UnderItemHint)})
	return dialog.NewForm(title, fields, c.Explain, func(v []string) (request.Request, error) {
		b, err := body(v)
		if err != nil {
			return nil, err
		}
		if chosen := ui.ChoiceIndex(choices, v[len(v)-1]); chosen > 0 {
			return c.CheckedRecord(b, moveEntry(key, items[chosen-1].ID))
		}
		return c.CheckedRecord(b)
	})
}

// moveEntry returns a request that moves an entry of the minutes, identified by
// its key, to the end of an agenda item.
func moveEntry(key meeting.EntryKey, item meeting.ID) request.Request {
	return ui.WithContext(func(c *ui.Context) request.Request {
		if edit, changed := paper.MoveEntry(paper.Entries(c.Meeting), key, meeting.ItemSection(item)); changed {
			return ui.Record{Body: edit}
		}
		return nil
	})
}
