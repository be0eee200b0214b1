package agendaedit

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// RequestToSaveEventsIfValid returns a request that saves the payloads together
// as events, and deletes any draft saved under draftKey. The request next, if
// not nil, is handled afterwards.
//
// The function returns an error if there are no payloads or the first one is
// invalid. The other payloads depend on the first, so they are checked only
// when they are saved.
func RequestToSaveEventsIfValid(
	c *ui.Context, payloads []meeting.Body, draftKey string, next request.Request,
) (request.Request, error) {
	if len(payloads) == 0 {
		return nil, &meeting.Refusal{Why: meeting.ErrNoChange}
	}
	if _, err := c.CheckedRecord(payloads[0]); err != nil {
		return nil, err
	}
	return ui.Record{Bodies: payloads, DraftKey: draftKey, Then: next}, nil
}

// ConfirmItemRemoval returns a request that asks the user to confirm the
// removal of the given agenda items. The dialog says what will happen to their
// text and motions. If they have neither, it returns removal unchanged, without
// asking.
func ConfirmItemRemoval(c *ui.Context, items []*meeting.Item, removal request.Request) request.Request {
	effects := RemovalEffects(c, c.Meeting, items)
	if effects == nil {
		return removal
	}
	effects = append(effects, "", c.T(text.ItemLossAdvice))
	return ui.OpenDialog{
		Dialog: dialog.NewConfirm(c.T(text.ItemLossTitle), effects, c.T(text.RemoveYes), removal).Guarded(),
	}
}

// RemovalEffects returns sentences that say what happens to the text and motions
// of the given items if they are removed from m. It returns nil if they have neither.
func RemovalEffects(l lang.Speaker, m *meeting.Meeting, items []*meeting.Item) (effects []string) {
	for _, it := range items {
		isTyped := func(t meeting.Text) bool { return !t.Plain }
		if slices.ContainsFunc(m.TypedTextsInSection(meeting.ItemSection(it.ID)), isTyped) {
			effects = append(effects, l.T(text.ItemTextMoves, it.Name))
		}
		if note, exists := m.Text(meeting.NoteKey(it.ID)); exists && note.Plain { // part of the item itself
			effects = append(effects, l.T(text.ItemLosesNote, it.Name))
		}
		for _, motion := range it.Submissions {
			effects = append(effects, l.T(text.ItemLosesMotion, it.Name, text.PlainTextOnOneLine(motion.Question)))
		}
	}
	return effects
}
