package editorpane

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/request"
)

// Attribute carries out r, and returns the request that saves the minutes.
func (e *Editor) Attribute(c *ui.Context, r ui.AttributeToSpeaker) request.Request {
	e.loadBuffer(c)
	e.buffer.StartSectionWithAddress(meeting.SpeechKey(r.Speech))
	return e.Save(c, nil)
}
