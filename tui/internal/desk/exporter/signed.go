package exporter

import (
	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// attachSignedMinutes returns a request that lets the user pick a file with the
// signed minutes. It copies the file next to the exported documents and records
// its hash. Input is blocked during the copy.
func (x *Exporter) attachSignedMinutes(c *ui.Context) request.Request {
	id, m, files := c.MeetingID, c.Meeting, x.files
	notice := dialog.NewBusyNotice(c.T(text.SignedPick), c.T(text.SignedSaving))
	save := func(path string) request.Request {
		copyFile := func() tea.Msg {
			event, err := files.KeepSigned(m, path)
			return ui.Reply{MeetingID: id, Dialog: notice, Do: func(c *ui.Context) request.Request {
				if err != nil {
					return request.Batch{ui.CloseDialog{Dialog: notice}, request.Error{Err: err}}
				}
				return request.Batch{
					ui.CloseDialog{Dialog: notice},
					ui.RecordOf(event).AndThen(ui.Notify{Text: c.T(text.SignedSaved, event.File)}),
				}
			}}
		}
		return request.Batch{ui.OpenDialog{Dialog: notice}, request.Background(copyFile)}
	}
	return request.Await(func() tea.Msg {
		paths := files.SignedFiles()
		return ui.Reply{MeetingID: id, Do: func(c *ui.Context) request.Request {
			return ui.OpenDialog{Dialog: ui.FilePicker(c, text.SignedPick, text.SignedPickNone, paths, save)}
		}}
	})
}
