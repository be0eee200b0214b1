package speakers

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// NotePayload returns the event payload that saves the secretary's note of what
// was said in a speech. The minutes print the note as typed, with its
// formatting.
func NotePayload(speech meeting.ID, note string) meeting.SpeechNoted {
	return meeting.SpeechNoted{Speech: speech, Note: note, Markup: note != ""}
}

// SpeechToNote returns the speech that is running or paused, if this device may take
// a note on it. It returns nil otherwise, and for directions, which are typed in the minutes.
func SpeechToNote(c *ui.Context) *meeting.Speech {
	if sp := c.Meeting.Speaking(); sp != nil && canEditFunc(c, sp)() == nil && !isTypedInMinutes(c, sp) {
		return sp
	}
	return nil
}

// isTypedInMinutes reports whether this device types the speech sp in the minutes, and not in a note.
func isTypedInMinutes(c *ui.Context, sp *meeting.Speech) bool {
	return c.Meeting.GivesDirections(sp) && sp.Item == ui.OrZero(c.Meeting.RunningItem()).ID && canAppendToItem(c, sp)
}

// canEditFunc returns a function that checks whether this device may change sp.
func canEditFunc(c *ui.Context, sp *meeting.Speech) func() error {
	return c.CheckFunc(meeting.SpeechNoted{Speech: sp.ID, Note: sp.Note + "."})
}

// NoteDialog returns a dialog that edits the note of the speech sp. If someone else
// edits the note meanwhile, both texts are kept.
func NoteDialog(c *ui.Context, sp *meeting.Speech) *editor.NoteDialog {
	note := noteOf(c, sp)
	note.Draft = c.AutosavedNoteDraft(sp.ID, sp.Note)
	return editor.NewNoteDialog(note)
}

// noteOf describes the recorded note of the speech sp, without any draft.
func noteOf(c *ui.Context, sp *meeting.Speech) editor.Note {
	id, original := sp.ID, sp.Note
	submit := func(typed string, then request.Request) (request.Request, error) {
		if _, private := editor.CutPrivateLines(typed, sp.Note); private != nil && (c.Device != "" || c.IsPast) {
			return nil, dialog.ErrNoPrivateNotes
		}

		_, records := then.(ui.Record)
		typed, then = MoveLabelledLines(c, sp, typed, then)
		if typed == original && records { // that event deletes the draft
			return then, nil
		}
		if typed == original {
			return request.Batch{ui.SaveDraft{Key: ui.NoteDraftKey(id)}, then}, nil
		}

		payload := func(m *meeting.Meeting) (meeting.Body, error) {
			at := slices.IndexFunc(m.Speeches, func(x *meeting.Speech) bool { return x.ID == id && x.Note != original })
			if at < 0 {
				return NotePayload(id, typed), nil
			}
			return NotePayload(id, mergeNotes(original, m.Speeches[at].Note, typed)), nil
		}

		body, _ := payload(c.Meeting)
		if _, err := c.CheckedRecord(body); err != nil {
			return nil, err
		}
		return ui.Record{Bodies: []meeting.Body{body}, Rebuild: payload, Then: then}, nil
	}

	return editor.Note{
		Title: sp.Speaker, Recorded: original, Submit: submit, VisibleToRoom: c.VisibleToRoom,
		DraftKey: ui.NoteDraftKey(id), EndSpeech: endIfDue(c, sp), Reopen: reopenNoteFunc(c, sp),
	}
}

// reopenNoteFunc returns the [editor.Note.Reopen] of the speech sp. The note stays closed once the floor
// has passed to someone else, whose words would go to the wrong speaker. It returns nil on an
// assistant's device, in a correction, and for directions, which move to the minutes when they are saved.
func reopenNoteFunc(c *ui.Context, sp *meeting.Speech) func(*editor.NoteDialog) request.Request {
	if c.Device != "" || c.IsPast || isTypedInMinutes(c, sp) {
		return nil
	}

	id, speaking := sp.ID, ui.OrZero(c.Meeting.Speaking()).ID
	return func(old *editor.NoteDialog) request.Request {
		return ui.WithContext(func(c *ui.Context) request.Request {
			m := c.Meeting
			at := slices.IndexFunc(m.Speeches, func(x *meeting.Speech) bool { return x.ID == id })
			if at < 0 || ui.OrZero(m.Speaking()).ID != speaking {
				return nil
			}
			return ui.BuildDialog(func() dialog.Dialog {
				return editor.NewNoteDialog(noteOf(c, m.Speeches[at])).Continue(old)
			})
		})
	}
}

// typeToNoteAction returns the action with which a typed letter starts a paragraph in the note
// of the speech sp.
func typeToNoteAction(c *ui.Context, sp *meeting.Speech) ui.Action {
	open := func() request.Request { return ui.OpenDialog{Dialog: NoteDialog(c, sp).StartParagraph()} }
	return ui.Action{
		Keys: []string{ui.AnyLetter, ui.PrivateNoteKey}, Command: text.ItemNote, HideFromHelp: true, Do: open,
		DoKey: func(key string) request.Request {
			letter := tea.KeyPressMsg{Code: tea.KeyExtended, Text: ui.TypedLetter(key)}
			return request.Batch{open(), request.ForwardKey{Key: letter}}
		},
	}
}

// endIfDue returns the request that ends the speech sp, or nil unless that is the
// secretary's next step.
func endIfDue(c *ui.Context, sp *meeting.Speech) request.Request {
	if step := due.Steps(c.Meeting)[0]; c.Device != "" || step.Duty != due.EndSpeech || step.Speech.ID != sp.ID {
		return nil
	}
	return ui.RecordOf(meeting.SpeechEnded{Speech: sp.ID})
}

// MoveLabelledLines returns typed, a new note of the speech sp, without its new actions
// and private notes. The returned request moves those to the minutes, and then
// handles the given request. Actions stay if the minutes cannot take them.
func MoveLabelledLines(
	c *ui.Context, sp *meeting.Speech, typed string, then request.Request,
) (note string, _ request.Request) {
	areDirections := isTypedInMinutes(c, sp) && sp == c.Meeting.Speaking() && sp.Note == ""
	if said, actions := cutActions(typed, sp.Note, areDirections); actions != "" && canAppendToItem(c, sp) {
		typed, then = said, ui.AppendToMinutes{Section: meeting.ItemSection(sp.Item), Text: actions, Then: then}
	}
	return setPrivateLinesAside(c, sp, typed, then)
}

// canAppendToItem reports whether text can move from the speech sp to the minutes of its agenda
// item. It cannot if that would publish a speech that was moved to a confidential item.
func canAppendToItem(c *ui.Context, sp *meeting.Speech) bool {
	m := c.Meeting
	if c.Device != "" || c.IsPast || m.Item(sp.Item) == nil {
		return false
	}
	isPublic := slices.ContainsFunc(m.Public().Speeches, func(x *meeting.Speech) bool { return x.ID == sp.ID })
	return isPublic || m.OutermostConfidentialItem(sp.Item) != nil
}

// cutActions separates the actions in typed from the speaker's words. Lines that are already
// in recorded stay. So do labelled decisions, because a speaker's conclusion is not the meeting's.
// If areDirections is true, every line but a private note is cut, to become a paragraph of the address.
func cutActions(typed, recorded string, areDirections bool) (said, actions string) {
	var kept, cut []string
	stored := strings.Split(recorded, "\n")
	for line := range strings.SplitSeq(typed, "\n") {
		read := label.Read(line)
		isAction := (read.Kind == label.Action && read.Words != "") || (areDirections && !label.IsPrivate(line))
		if isAction && !slices.Contains(stored, line) {
			cut = append(cut, line)
		} else {
			kept = append(kept, line)
		}
	}
	return strings.TrimSpace(strings.Join(kept, "\n")), strings.Join(cut, "\n")
}

// setPrivateLinesAside returns typed, a new note of the speech sp, without its
// private notes. The returned request moves those to the minutes, and then handles
// the given request. An assistant's device has no private notes.
func setPrivateLinesAside(
	c *ui.Context, sp *meeting.Speech, typed string, then request.Request,
) (note string, _ request.Request) {
	note, private := editor.CutPrivateLines(typed, sp.Note)
	if private == nil || c.Device != "" {
		return typed, then
	}
	keep := ui.KeepPrivateNotes{Below: meeting.SpeechKey(sp.ID), Lines: private}
	if c.VisibleToRoom {
		return note, request.Batch{keep, then}
	}
	return note, request.Batch{keep, ui.Notify{Text: c.T(text.PrivateNotesMoved)}, then}
}

// mergeNotes combines two versions of a note that were edited at the same time
// from original. It returns theirs, followed by the text that only mine adds.
func mergeNotes(original, theirs, mine string) string {
	if added, extends := strings.CutPrefix(mine, original); extends && strings.IndexAny(added, " \n") == 0 {
		mine = strings.TrimSpace(added)
	}
	known := strings.Split(original+"\n"+theirs, "\n")
	own := slices.DeleteFunc(strings.Split(mine, "\n"), func(line string) bool { return slices.Contains(known, line) })
	return strings.TrimSpace(theirs + "\n" + strings.Join(own, "\n"))
}

// AppendToNote returns the request that adds a paragraph to the note of the speech sp, and saves it.
func AppendToNote(c *ui.Context, sp *meeting.Speech, paragraph string) request.Request {
	d := NoteDialog(c, sp).StartParagraph()
	d.Update(c.Frame, tea.PasteMsg{Content: paragraph})
	if saved, result := d.Save(nil); saved {
		return result
	}
	return ui.OpenDialog{Dialog: d} // it shows why the note was refused
}
