package agenda

import (
	"slices"
	"strconv"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/agendatext"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// itemInput holds the answers of the form for one agenda item.
type itemInput struct {
	meeting.NewItem
	label string
}

// itemForm returns a form for the name, presenter, duration, label and type of
// an agenda item, filled in from x. The bodies function converts the answers to
// the event payloads that the form records.
func itemForm(c *ui.Context, title lang.Text, x itemInput, bodies func(itemInput) []meeting.Body) dialog.Dialog {
	label := ui.ParsedQuestion(text.ItemLabel, x.label, c.T(text.ItemLabelHint), func(x *itemInput, s string) error {
		if utf8.RuneCountInString(s) > meeting.MaxLabel {
			return &meeting.Refusal{Why: meeting.ErrItemLabel, Details: []any{meeting.MaxLabel}}
		}
		x.label = s
		return nil
	})
	label.SkipInitialFocus = true
	questions := []ui.Question[itemInput]{
		ui.TextQuestion(text.ItemNameLabel, x.Name, "", func(x *itemInput) *string { return &x.Name }),
		ui.TextQuestion(text.Who, x.Who, "", func(x *itemInput) *string { return &x.Who }),
		ui.ParsedQuestion(text.PlannedMinutes, strconv.Itoa(x.Minutes), "", func(x *itemInput, s string) (err error) {
			x.Minutes, err = ui.ParseInt(s)
			return err
		}),
		label,
		ui.ChoiceQuestion(text.ItemPart, c.T(text.ItemPartHint), selectableParts(c, x.Part), x.Part,
			func(p meeting.Part) string { return c.T(p.Name()) }, func(x *itemInput, p meeting.Part) { x.Part = p }),
	}
	return dialog.NewForm(c.T(title), ui.Fields(questions), c.Explain, func(v []string) (request.Request, error) {
		answered, err := ui.ParseAnswers(questions, v, x)
		if err != nil {
			return nil, err
		}
		return checkedRecords(c, bodies(answered), "")
	})
}

// editItemForm returns a form that edits an agenda item.
func editItemForm(c *ui.Context, it *meeting.Item) dialog.Dialog {
	opened := itemInput{it.NewItem, it.Label}
	return itemForm(c, text.ItemEdit, opened, func(x itemInput) (bodies []meeting.Body) {
		if x.NewItem != opened.NewItem {
			bodies = append(bodies, meeting.ItemChanged{NewItem: x.NewItem})
		}
		if current := c.Meeting.Item(it.ID); current != nil && x.label != opened.label {
			relabelled := c.Meeting.RelabelItem(current, x.label)
			relabelled.With = len(bodies) > 0
			bodies = append(bodies, relabelled)
		}
		return bodies
	})
}

// insertAction returns the action that adds an agenda item on the same level as
// the given one, after that item and its sub-items. The given item is nil if
// the agenda is empty.
func insertAction(c *ui.Context, it *meeting.Item) ui.Action {
	return ui.DialogAction([]string{"+"}, text.ItemInsert, checkInsertion(c), func() dialog.Dialog {
		if it == nil {
			return insertItemForm(c, text.ItemInsert, "", 1)
		}
		return insertItemForm(c, text.ItemInsert, lastInsertedAfter(c.Meeting, it).ID, it.Level)
	}).AsStep(meeting.Due{Duty: meeting.PlanItem})
}

// addSubItemAction returns the command palette action that appends a sub-item
// to the given agenda item.
func addSubItemAction(c *ui.Context, it *meeting.Item) ui.Action {
	reason := checkInsertion(c)
	if it.Level == meeting.MaxItemLevel {
		reason = ui.FixedReason(meeting.ErrItemLevel)
	}
	return ui.DialogAction(nil, text.SubItemAdd, reason, func() dialog.Dialog {
		return insertItemForm(c, text.SubItemAdd, it.ID, it.Level+1)
	})
}

// checkInsertion returns a function that checks whether an item can be added.
func checkInsertion(c *ui.Context) func() error {
	return c.CheckFunc(meeting.ItemInserted{NewItem: meeting.NewItem{ID: "probe", Name: "?", Part: meeting.Other}})
}

// lastInsertedAfter returns the agenda item that a new item should follow when
// the user inserts it after the given one. It skips over items that were
// inserted there during the meeting and have not begun. For example, a second
// insertion after item 4 follows 4a and becomes 4b.
func lastInsertedAfter(m *meeting.Meeting, it *meeting.Item) *meeting.Item {
	siblings := m.SubItems(m.Parent(it))
	for _, next := range siblings[slices.Index(siblings, it)+1:] {
		if !next.Inserted || !m.IsWaiting(next) {
			break
		}
		it = next
	}
	return it
}

// insertItemForm returns a form that adds an agenda item on the given level.
// The new item follows the item with the given ID and its sub-items. If no item
// has that ID, the new one comes last.
func insertItemForm(c *ui.Context, title lang.Text, after meeting.ID, level int) dialog.Dialog {
	n := meeting.NewItem{ID: c.NewID(), Part: meeting.Other, Minutes: agendatext.DefaultMinutes}
	return itemForm(c, title, itemInput{NewItem: n}, func(x itemInput) []meeting.Body {
		return insertionBodies(c.Meeting, x, c.Meeting.Item(after), level)
	})
}

// insertionBodies returns the event payloads that add the agenda item x on the
// given level. x follows the given item and its sub-items, or comes last if
// that item is nil.
func insertionBodies(m *meeting.Meeting, x itemInput, previous *meeting.Item, level int) []meeting.Body {
	bodies := []meeting.Body{meeting.ItemInserted{NewItem: x.NewItem, Planned: m.Phase() == meeting.Planned}}
	at, givenLevel := len(m.Items), 1
	if previous != nil {
		bodies = m.InsertItemAfter(previous, x.NewItem)
		at, givenLevel = slices.Index(m.Items, previous)+len(m.Branch(previous)), previous.Level
	}
	if level == givenLevel && x.label == "" {
		return bodies
	}
	outline := m.Outline()
	outline.Items = slices.Insert(outline.Items, at, meeting.OutlineItem{Item: x.ID, Level: level, Label: x.label})
	outline.With = true
	return []meeting.Body{bodies[0], outline}
}
