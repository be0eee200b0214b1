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

// newMinutesEntryForm returns a form that adds a decision or an action to the
// minutes. body converts the answers to the event payload, and key identifies
// the new entry in the minutes.
//
// The form also asks under which item to print the entry if the meeting has
// closed, or if the entry may belong to an earlier closed session. In that case
// the room does not see its first field, which must hold the entry's text.
func newMinutesEntryForm(
	c *ui.Context, title string, key meeting.EntryKey, fields []dialog.Field, body func([]string) (meeting.Body, error),
) *dialog.Form {
	m := c.Meeting
	mayBeSecret := !m.InClosedSession() &&
		slices.ContainsFunc(m.Items, func(it *meeting.Item) bool { return m.WasTakenInPrivate(it.ID) })
	if (!m.Finishing() && !mayBeSecret) || c.Station != "" {
		return c.NewForm(title, fields, body)
	}
	fields[0].Private = fields[0].Private || mayBeSecret
	items := slices.Clone(m.Items)
	choices := append([]string{c.T(text.UnderLastItem)},
		ui.Labels(items, func(it *meeting.Item) string { return text.ItemPath(m, it) })...)
	fields = append(fields,
		dialog.Field{Label: text.UnderItem, Choices: choices, Value: choices[0], Hint: c.T(text.UnderItemHint)})
	return dialog.NewForm(title, fields, c.Explain, func(v []string) (request.Request, error) {
		b, err := body(v)
		if err != nil {
			return nil, err
		}
		if chosen := ui.ChoiceIndex(choices, v[len(v)-1]); chosen > 0 {
			return recordInSection(c, b, key, meeting.ItemSection(items[chosen-1].ID), nil)
		}
		return c.CheckedRecord(b)
	})
}

// recordInSection returns a request that records the payload b, or an error if
// the meeting refuses b. b adds an entry with the given key to the minutes, and
// the request places that entry at the end of the section. The place is saved
// first, and in the same write, so that an entry for a confidential item is
// never public.
//
// It saves the place even if the entry would appear there anyway. Some styles of
// minutes would otherwise move the entry to their section of conclusions.
func recordInSection(
	c *ui.Context, b meeting.Body, key meeting.EntryKey, section meeting.SectionID, then request.Request,
) (request.Request, error) {
	checked, err := c.CheckedRecord(b, then)
	at := slices.IndexFunc(c.Entries(), func(s paper.Section) bool { return s.ID == section })
	if err != nil || at < 0 || section == meeting.AnnexSection {
		return checked, err
	}
	order := meeting.SectionOrder{Section: section}
	for _, entry := range c.Entries()[at].Entries {
		if entry.Kind != paper.HeadingEntry {
			order.Keys = append(order.Keys, entry.Key)
		}
	}
	order.Keys = append(order.Keys, key)
	return ui.Record{First: meeting.MinutesEdited{Orders: []meeting.SectionOrder{order}}, Body: b, Then: then}, nil
}
