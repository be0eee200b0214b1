package agenda

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// SkipOptions returns the ways to skip, postpone or remove an item, each with what the
// minutes will then print. It returns nil if it is nil or has ended.
func SkipOptions(c *ui.Context, it *meeting.Item) (options []dialog.Option) {
	if !CanSkip(c, it) {
		return nil
	}
	add := func(label lang.Text, disposal meeting.Disposal) {
		skipped := meeting.Item{Disposal: disposal}
		option := dialog.Option{
			Label: c.T(label, it.Heading()),
			Note:  c.T(text.PrintsSentence, paper.SkippedItemSentence(c.Meeting, &skipped)),
		}
		option.Result = ui.BuildDialog(func() dialog.Dialog {
			return reasonForm(c, option, meeting.ItemSetAside{Item: it.ID, Disposal: disposal})
		})
		options = append(options, option)
	}
	if it.State() == meeting.ItemPending || c.Meeting.IsItemEmpty(it) { // otherwise it has been taken
		add(text.SkipItem, meeting.ItemNotTaken)
	}
	add(text.PostponeItem, meeting.ItemPostponed)
	if remove := removeOrOmitItemAction(c, it); !c.Meeting.IsOmittedFromMinutes(it) && remove.Err() == nil {
		options = append(options, dialog.Option{
			Label: c.T(text.RemoveItem, it.Heading()), Note: c.T(text.PrintsNoHeading), Result: remove.Do(),
		})
	}
	return options
}

// CanSkip reports whether the item, which may be nil, can be skipped or postponed now.
func CanSkip(c *ui.Context, it *meeting.Item) bool {
	return it != nil && c.CheckFunc(meeting.ItemSetAside{Item: it.ID, Disposal: meeting.ItemPostponed})() == nil
}

// reasonForm returns a form that asks for an optional reason for the chosen option, and records b.
func reasonForm(c *ui.Context, chosen dialog.Option, b meeting.ItemSetAside) dialog.Dialog {
	field := dialog.Field{Label: text.Reason, Hint: chosen.Note, Private: true}
	return c.FieldForm(chosen.Label, field, func(reason string) (request.Request, error) {
		b.Reason = reason
		record, err := c.CheckedRecord(b, ui.FollowAgenda{})
		if err != nil || ui.OrZero(c.Meeting.RunningItem()).ID != b.Item {
			return record, err
		}
		return endSpeechBefore(c, func() request.Request { return record })(), nil
	})
}
