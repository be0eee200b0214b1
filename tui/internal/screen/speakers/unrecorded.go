package speakers

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// AddUnrecordedSpeechAction returns the action that records a speech that
// nobody recorded when it was made. If the ID of the agenda item is empty, the
// action first asks for the item. The action has no key.
func AddUnrecordedSpeechAction(c *ui.Context, item meeting.ID) ui.Action {
	probe := meeting.SpeechAdded{NewSpeech: probeSpeech, Item: item}
	if item == "" && len(c.Meeting.Items) > 0 {
		probe.Item = c.Meeting.Items[0].ID
	}
	selected := c.SelectedItem() // the menu switches screens before it runs the action
	return ui.DialogAction(nil, text.LateSpeechAdd, c.CheckFunc(probe), func() dialog.Dialog {
		if item == "" {
			return askItemOfMissedSpeechDialog(c, selected)
		}
		return unrecordedSpeechSpeakerPicker(c, item)
	})
}

// askItemOfMissedSpeechDialog returns a dialog for adding a speech that was not
// recorded at the time. The dialog asks which agenda item the speech belongs
// to. It starts at the selected item.
func askItemOfMissedSpeechDialog(c *ui.Context, selected *meeting.Item) dialog.Dialog {
	m := c.Meeting
	options := make([]dialog.Option, len(m.Items))
	for i, it := range m.Items {
		options[i] = dialog.Option{
			Label:  text.ItemHeadingWithParents(m, it),
			Result: ui.BuildDialog(func() dialog.Dialog { return unrecordedSpeechSpeakerPicker(c, it.ID) }),
		}
	}
	return dialog.NewPick(c.T(text.LateSpeechItem), options, nil).StartAt(max(0, slices.Index(m.Items, selected)))
}

// unrecordedSpeechSpeakerPicker returns a dialog that adds a speech that nobody
// recorded during the given agenda item. It asks for the speaker, the topic,
// and what was said.
func unrecordedSpeechSpeakerPicker(c *ui.Context, item meeting.ID) dialog.Dialog {
	form := func(chosen meeting.NewSpeech) dialog.Dialog {
		title, questions := c.T(text.LateSpeechAdd.Label), speechQuestions(c, chosen.Speaker, "")
		return ui.EventForm(c, title, questions, speechAnswers{}, func(a speechAnswers) (meeting.Body, error) {
			n := meeting.NewSpeech{
				ID: chosen.ID, Unit: memberForSpeaker(c, chosen, a.speaker), Speaker: a.speaker, Topic: a.topic,
			}
			return meeting.SpeechAdded{NewSpeech: n, Item: item}, nil
		}, openSpeechNoteRequest(chosen.ID))
	}
	return speakerPicker(c, c.T(text.LateSpeechWho), func(chosen meeting.NewSpeech) request.Request {
		return ui.BuildDialog(func() dialog.Dialog { return form(chosen) })
	})
}

// openSpeechNoteRequest returns a request that opens the note of a speech.
func openSpeechNoteRequest(speech meeting.ID) request.Request {
	return ui.WithContext(func(c *ui.Context) request.Request {
		at := slices.IndexFunc(c.Meeting.Speeches, func(s *meeting.Speech) bool { return s.ID == speech })
		if at < 0 {
			return nil
		}
		return ui.OpenDialog{Dialog: NoteDialog(c, c.Meeting.Speeches[at])}
	})
}
