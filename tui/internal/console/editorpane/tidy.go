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
// Once none is left, it offers to write out abbreviated names.
//
// showEditor runs just before the corrections are applied. It must open a
// screen that contains the editor, because only such a screen lets Ctrl+Z undo
// the corrections.
func (e *Editor) OfferToTidyPunctuation(c *ui.Context, showEditor request.Request) request.Request {
	if err := c.CheckMinutesEditable(); err != nil {
		return request.Error{Err: err}
	}

	proposals, name, isLast := nextTidying(c)
	changes := minutes.LinesChangedByTidying(proposals)
	if len(changes) == 0 {
		if offer := e.offerToWriteOutNames(c, showEditor); offer != nil {
			return offer
		}
		return ui.Notify{Text: c.T(text.TidyNothing)}
	}

	summary := c.T(text.TidyCount, len(changes))
	lines := []string{summary}
	for _, change := range changes {
		lines = append(lines, "", c.T(text.TidyBefore, change.Before), c.T(text.TidyAfter, change.After))
	}

	var then request.Request = ui.Notify{Text: c.T(text.TidyRestLeft)}
	if isLast {
		offer := func(c *ui.Context) request.Request { return e.offerToWriteOutNames(c, nil) }
		then = request.Batch{ui.Notify{Text: c.T(text.TidyDone)}, ui.WithContext(offer)}
	}
	apply := request.Batch{showEditor, e.applyTidying(proposals, then)}

	title := text.Capitalise(c.T(name)) + "?"
	confirm := dialog.NewConfirm(title, lines, c.T(text.TidyAccept), apply)
	return ui.OpenDialog{Dialog: confirm.WithPublicLines(summary + " " + c.T(text.TidyNeedsF9))}
}

// applyTidying returns a request that saves proposals as one edit, and then handles the request then.
func (e *Editor) applyTidying(proposals []paper.Tidying, then request.Request) ui.WithContext {
	return func(c *ui.Context) request.Request {
		e.loadBuffer(c)
		e.buffer.ApplyTidying(proposals)
		e.tidied = e.buffer.Revision()
		return e.saveAnswer(c, then)
	}
}

// nextTidying returns the changes to propose and their name, and reports whether they leave nothing
// to tidy. Capitals and full stops come first and alone, so that accepting them changes nothing else.
func nextTidying(c *ui.Context) (proposals []paper.Tidying, name lang.Text, isLast bool) {
	capitals, all := paper.ProposeCapitals(c.Meeting, c.Entries()), paper.ProposeTidying(c.Meeting, c.Entries())
	if capitals == nil {
		return all, text.TidyRestName, true
	}
	return capitals, text.TidyName.Label, reflect.DeepEqual(capitals, all)
}
