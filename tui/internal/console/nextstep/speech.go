package nextstep

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/speakers"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// queueSpeakerStep returns the step that adds somebody to the list of speakers.
func queueSpeakerStep(s situation) (lang.Text, handler) {
	pick := ui.BuildDialog(func() dialog.Dialog { return speakers.Picker(s.c) })
	return text.DueSpeaker, requestHandler(request.Batch{ui.GoTo{Screen: ui.SpeakersScreen}, pick})
}

// honourGuestStep returns the step that offers the floor to a guest. It asks who
// speaks only if there are several.
func honourGuestStep(s situation) (lang.Text, handler) {
	guests := s.c.Meeting.GuestsFor(s.due.Item)
	if len(guests) == 1 {
		return s.c.Literal(text.DueSpeech, guests[0].Person.Called()),
			func() request.Request { return speakers.BeginGuestSpeech(s.c, guests[0]) }
	}
	return s.c.Literal(text.DueGuest, guests[0].Person.Called()),
		dialogHandler(func() dialog.Dialog { return speakers.GuestPicker(s.c, guests) })
}

// inviteSpeakerStep returns the step that begins the next speech.
func inviteSpeakerStep(s situation) (lang.Text, handler) {
	return s.c.Literal(text.DueSpeech, s.due.Speech.Speaker),
		recordHandler(meeting.SpeechBegun{Speech: s.due.Speech.ID}, ui.GoTo{Screen: ui.SpeakersScreen})
}

// endSpeechStep returns the step that ends the speech in progress. After an address, it
// shows the directions that were recorded.
func endSpeechStep(s situation) (lang.Text, handler) {
	show := ui.GoTo{Screen: ui.SpeakersScreen}
	if s.c.Meeting.GivesDirections(s.due.Speech) {
		show = ShowActions
	}
	return s.c.Literal(text.DueSpeechEnd, s.due.Speech.Speaker),
		recordHandler(meeting.SpeechEnded{Speech: s.due.Speech.ID}, show)
}
