package editorpane

import (
	"reflect"

	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// OfferToTidyPunctuation returns a request that proposes the corrections of
// [nextTidying] for the minutes. The corrections are saved if
// the secretary accepts them. The audience sees only the number of corrections.
//
// showEditor runs just before the corrections are applied. It must open a
// screen that contains the editor, because only such a screen lets Ctrl+Z undo
// the corrections.
func (e *Editor) OfferToTidyPunctuation(c *ui.Context, showEditor request.Request) request.Request {
	if err := c.CheckMinutesEditable(); err != nil {
		return request.Error{Err: err}
	}
	proposals, name, done := nextTidying(c)
	changes := minutes.LinesChangedByTidying(proposals)
	if len(changes) == 0 {
		return ui.Notify{Text: c.T(text.TidyNothing)}
	}
	summary := c.T(text.TidyCount, len(changes))
	lines := []string{summary}
	for _, change := range changes {
		lines = append(lines, "", c.T(text.TidyBefore, change.Before), c.T(text.TidyAfter, change.After))
	}
	apply := ui.WithContext(func(c *ui.Context) request.Request {
		e.loadBuffer(c)
		e.buffer.ApplyTidying(proposals)
		e.tidied = e.buffer.Revision()
		return e.saveAnswer(c, ui.Notify{Text: c.T(done)})
	})
	title := text.Capitalise(c.T(name)) + "?"
	confirm := dialog.NewConfirm(title, lines, c.T(text.TidyAccept), request.Batch{showEditor, apply})
	return ui.OpenDialog{Dialog: confirm.WithPublicLines(summary + " " + c.T(text.TidyNeedsF9))}
}

// nextTidying returns the changes to propose, their name, and the notice to show once they are
// made. Capitals and full stops come first and alone, so that accepting them changes nothing else.
func nextTidying(c *ui.Context) (proposals []paper.Tidying, name, done lang.Text) {
	capitals, all := paper.ProposeCapitals(c.Meeting, c.Entries()), paper.ProposeTidying(c.Meeting, c.Entries())
	switch {
	case capitals == nil:
		return all, text.TidyRestName, text.TidyDone
	case reflect.DeepEqual(capitals, all):
		return capitals, text.TidyName.Label, text.TidyDone
	}
	return capitals, text.TidyName.Label, text.TidyRestLeft
}
