package history

import (
	"thuky/meeting"
)

// attachmentEventDetails returns the description that the history shows for an event about an attachment,
// or nil for other events. The audience reads no title if any may be, or have been, confidential.
func (d describer) attachmentEventDetails(s meeting.Step) *eventDetails {
	if !meeting.ConcernsAttachment(s.Body) {
		return nil
	}
	if !d.private && d.current.HasClosedSession() {
		return &eventDetails{}
	}

	title := stringField(s.Body, "name")
	if title == "" {
		a, _ := d.before().Attachment(meeting.FieldID(s.Body, meeting.OfField)) // the event's check has found it
		title = a.Title
	}
	return &eventDetails{subject: title}
}
