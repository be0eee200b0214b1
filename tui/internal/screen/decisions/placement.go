package decisions

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// newDecisionOrActionForm returns a form that adds a decision or an action
// (assigned work) to the minutes. The first field must hold its text. toPayload
// converts the answers to the event payload. key identifies the new passage in
// the minutes. extend, if not nil, adds to the request that records the answers.
//
// Once the meeting has closed, the form also asks which agenda item the passage
// belongs to. It asks this after a confidential item too, because the passage
// may belong to that item. The first field is then hidden from the audience. On
// an assistant's device, the form never asks for the item.
func newDecisionOrActionForm[T any](
	c *ui.Context, title string, key meeting.EntryKey, passageQuestions []ui.Question[T],
	toPayload func(T) (meeting.Body, error), extend func(request.Request, T) request.Request,
) *dialog.Form {
	type answers struct {
		passage T
		item    *meeting.Item // nil for the last item
	}
	questions := ui.NestQuestions(passageQuestions, func(a *answers) *T { return &a.passage })

	mayBeSecret := mayBelongToClosedSession(c)
	asksForItem := mayBeSecret || (c.Meeting.Finishing() && c.Device == "")
	if asksForItem {
		wording := &questions[0]
		wording.Private = wording.Private || mayBeSecret
		wording.Writing = wording.Writing && !mayBeSecret
		questions = append(questions, itemQuestion(c, func(a *answers, it *meeting.Item) { a.item = it }))
	}

	return ui.QuestionForm(c.Explain, title, questions, answers{}, func(a answers) (request.Request, error) {
		b, err := toPayload(a.passage)
		if err != nil {
			return nil, err
		}

		record, err := c.CheckedRecord(b)
		if a.item != nil {
			record, err = recordAtEndOfMinutesSection(c, b, key, meeting.ItemSection(a.item.ID), nil)
		}
		if extend != nil {
			record = extend(record, a.passage)
		}
		return record, err
	})
}

// mayBelongToClosedSession reports whether the secretary, outside a closed session, may be adding a
// passage to an earlier one.
func mayBelongToClosedSession(c *ui.Context) bool {
	return c.Device == "" && !c.Meeting.InClosedSession() && c.HasHeldClosedSession()
}

// actionDraftKey returns the key of the draft for a new action in the section, which may be empty. It
// returns "" if the form may place the action in a closed session, because a draft has only the words.
func actionDraftKey(c *ui.Context, section meeting.SectionID) string {
	switch {
	case section != "":
		return c.DraftKeyUnder(ui.ActionDraft, c.Meeting.Item(section.AgendaItemID()))
	case mayBelongToClosedSession(c):
		return ""
	}
	return c.DraftKey(ui.ActionDraft)
}

// itemQuestion returns the question about which agenda item a passage belongs to.
// The default answer is nil, which stands for the last item.
func itemQuestion[T any](c *ui.Context, set func(*T, *meeting.Item)) ui.Question[T] {
	label := func(it *meeting.Item) string {
		if it == nil {
			return c.T(text.UnderLastItem)
		}
		return text.ItemHeadingWithParents(c.Meeting, it)
	}
	items := append([]*meeting.Item{nil}, c.Meeting.Items...)
	return ui.ChoiceQuestion(text.UnderItem, c.T(text.UnderItemHint), items, nil, label, set).
		WithNotPrinted(text.ChoiceNotPrinted)
}

// recordAtEndOfMinutesSection returns a request to record the event payload and
// put the event's text at the end of the given section of the minutes. key
// identifies that text. The request afterSave runs once the event is saved. The
// function returns an error if the meeting rejects payload.
//
// The text's position is saved before the event, in the same write. Text that
// belongs under a confidential agenda item is therefore never public, even
// briefly.
//
// The position is saved even if it is the default one. Otherwise some layouts
// of the minutes would move the text to the conclusions.
func recordAtEndOfMinutesSection(
	c *ui.Context, payload meeting.Body, key meeting.EntryKey, section meeting.SectionID, afterSave request.Request,
) (request.Request, error) {
	checked, err := c.CheckedRecord(payload, afterSave)
	at := slices.IndexFunc(c.Entries(), func(s paper.Section) bool { return s.ID == section })
	if err != nil || at < 0 || section == meeting.AnnexSection {
		return checked, err
	}
	order := meeting.SectionOrder{Section: section}
	for _, entry := range c.Entries()[at].Entries {
		if entry.Kind != minutes.HeadingEntry {
			order.Keys = append(order.Keys, entry.Key)
		}
	}
	order.Keys = append(order.Keys, key)
	return ui.RecordOf(meeting.MinutesEdited{Orders: []meeting.SectionOrder{order}}, payload).AndThen(afterSave), nil
}

// ItemOfSelection returns the agenda item to which the selected decision or action
// belongs, or "" if there is none.
func (d *Screen) ItemOfSelection(c *ui.Context) meeting.ID {
	m, id := c.Meeting, d.Selection(c)
	key, recordedUnder := meeting.DecisionKey(id), ui.OrZero(m.Decision(id)).Item
	if id != "" && d.tabs.Index == actionsTab {
		key, recordedUnder = meeting.ActionKey(id), m.Actions[d.actionCursor.Index].Item
	}
	if section := m.SectionOf(key); section != "" {
		return section.AgendaItemID()
	}
	return recordedUnder
}
