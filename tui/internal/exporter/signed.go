package exporter

import (
	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// keep offers files that may be a copy of the signed minutes, keeps the one chosen beside the papers, and its hash in the record. No
// key does anything until that has ended.
func (x *Export) keep(c *ui.Context) request.Request {
	id, m, files := c.MeetingID, c.Meeting, x.files
	notice := dialog.NewWorking(c.T(text.SignedPick), c.T(text.SignedSaving))
	take := func(path string) request.Request {
		copied := func() tea.Msg {
			kept, err := files.KeepSigned(m, path)
			return ui.Reply{MeetingID: id, Dialog: notice, Do: func(c *ui.Context) request.Request {
				if err != nil {
					return request.Batch{ui.CloseDialog{Dialog: notice}, request.Error{Err: err}}
				}
				return request.Batch{
					ui.CloseDialog{Dialog: notice},
					ui.Record{Body: kept, Then: ui.Notify{Text: c.T(text.SignedSaved, kept.File)}},
				}
			}}
		}
		return request.Batch{ui.OpenDialog{Dialog: notice}, request.Background(copied)}
	}
	return request.Background(func() tea.Msg {
		paths := files.SignedFiles()
		return ui.Reply{MeetingID: id, Do: func(c *ui.Context) request.Request {
			return ui.OpenDialog{Dialog: ui.FilePicker(c, text.SignedPick, text.SignedPickNone, paths, take)}
		}}
	})
}
