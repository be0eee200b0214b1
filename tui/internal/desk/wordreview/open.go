// Package wordreview is the dialog in which the secretary reviews a Word file of
// the minutes that has come back with changes and comments.
//
// Package worddiff does the comparing. Accepted changes go through the minutes editor,
// so they are saved and undone like typing.
package wordreview

import (
	"path/filepath"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/returned"
	"thuky/tui/internal/console/editorpane"
	"thuky/tui/internal/editor/worddiff"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Files reads the files that may have come back. It is a subset of
// tui.Backend.
type Files interface {
	ReadReturned(m *meeting.Meeting, path string) (returned.Copy, error)
}

// Review returns a request that compares the file at path with a snapshot of the
// meeting, in the background, and shows the result.
func Review(c *ui.Context, files Files, editor *editorpane.Editor, path string) request.Request {
	var events []meeting.Event
	for _, s := range c.Meeting.Trail() {
		events = append(events, s.Event)
	}
	id, busy := c.MeetingID, c.T(text.CorrectionsReading)
	compare := func() tea.Msg {
		d := &Dialog{editor: editor, fileName: name.Normalize(filepath.Base(strings.Trim(path, `'" `)))}
		err := d.load(files, events, path)
		return ui.Reply{MeetingID: id, Do: func(c *ui.Context) request.Request {
			return request.Batch{ui.ClearNotification{Text: busy}, d.showLoaded(c, err)}
		}}
	}
	return request.Batch{ui.Notify{Text: busy}, request.Await(compare)}
}

// load reads the file at path, and compares it with the meeting that events form.
func (d *Dialog) load(files Files, events []meeting.Event, path string) error {
	m, err := meeting.Fold(events)
	if err != nil {
		return err
	}
	file, err := files.ReadReturned(m, path)
	if err != nil {
		return err
	}
	d.review = worddiff.Compare(m, file)
	d.savedBy, d.guessed, d.hasUnread = file.SavedBy, file.Guessed, file.HasUnread
	d.dismissed = make([]bool, len(d.review.Changes))
	return nil
}

// showLoaded returns a request that opens d, or says why there is nothing to review.
// err is the result of load.
func (d *Dialog) showLoaded(c *ui.Context, err error) request.Request {
	switch {
	case err != nil:
		return ui.OpenDialog{Dialog: dialog.NewMessage(c.T(text.CorrectionsFailed), c.Explain(err))}
	case len(d.review.Changes) == 0:
		message := c.T(text.CorrectionsNone, d.fileName)
		if d.hasUnread {
			message = c.T(text.CorrectionsUnread)
		}
		return ui.OpenDialog{Dialog: dialog.NewMessage(c.T(text.CorrectionsName), message)}
	}
	// Only a screen with the editor lets Ctrl+Z undo a change after the review has closed.
	return request.Batch{ui.GoTo{Screen: ui.MinutesScreen, UnlessEditing: true}, ui.WithContext(d.open)}
}
