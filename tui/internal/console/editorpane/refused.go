package editorpane

import (
	"strings"

	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// showRejectedTextAndSaveDraft returns a request that displays text that could
// not be added to the minutes, with the reason. That happens if the minutes
// were signed on another device in the meantime. The text is kept as a draft
// until the secretary discards it.
func showRejectedTextAndSaveDraft(c *ui.Context, rejectedText string, reason error) request.Request {
	if rejectedText == "" {
		return request.Error{Err: reason}
	}
	// The secretary may be typing, so this dialog has no key that discards anything.
	content := c.Explain(reason) + " " + c.T(text.RefusedTextKept) + "\n\n" + rejectedText
	message := dialog.NewReader(c.T(text.RefusedTextTitle), func(f widget.Frame) []string {
		return widget.StyleLines(f.Theme.Text, widget.Wrap(content, f.W))
	})
	kept := strings.TrimSpace(c.Draft(ui.RefusedTextDraftKey) + "\n" + rejectedText)
	return request.Batch{ui.OpenDialog{Dialog: message}, ui.SaveDraft{Key: ui.RefusedTextDraftKey, Value: kept}}
}

// offerToDiscardUnrecordableText deals with typed text that could not be added to
// the minutes and was autosaved instead. It returns a request that shows the
// text and asks whether to discard it. It returns nil if there is no such text,
// or if the audience can see the screen.
func offerToDiscardUnrecordableText(c *ui.Context) request.Request {
	words := c.Draft(ui.RefusedTextDraftKey)
	if words == "" || c.VisibleToRoom {
		return nil
	}
	lines := []string{c.T(text.RefusedTextAdvice), "", words}
	discard := ui.SaveDraft{Key: ui.RefusedTextDraftKey}
	return ui.OpenDialog{
		Dialog: dialog.NewConfirm(c.T(text.RefusedTextTitle), lines, c.T(text.RefusedTextDiscard), discard).
			Guarded().WithPublicLines(c.T(text.RefusedTextAdvice)),
	}
}
