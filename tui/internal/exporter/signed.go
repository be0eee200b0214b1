package exporter

import (
	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// keep offers files that may be a copy of the signed minutes, keeps the one chosen beside the papers, and its hash in the record. No
// key does anything until that has ended.
func (x *Export) keep(c *ui.Context) tea.Msg {
	id, m, files := c.MeetingID, c.Meeting, x.files
	notice := dialog.NewWorking(c.T(text.SignedPick), c.T(text.SignedKeeping))
	take := func(path string) tea.Msg {
		copied := func() tea.Msg {
			kept, err := files.KeepSigned(m, path)
			return ui.Reply{MeetingID: id, Dialog: notice, Do: func(c *ui.Context) tea.Msg {
				if err != nil {
					return []tea.Msg{ui.CloseDialog{Dialog: notice}, err}
				}
				return []tea.Msg{
					ui.CloseDialog{Dialog: notice},
					ui.Record{Body: kept, Then: ui.Notify{Text: c.T(text.SignedKept, kept.File)}},
				}
			}}
		}
		return []tea.Msg{ui.OpenDialog{Dialog: notice}, tea.Cmd(copied)}
	}
	return tea.Cmd(func() tea.Msg {
		paths := files.SignedFiles()
		return ui.Reply{MeetingID: id, Do: func(c *ui.Context) tea.Msg {
			return ui.OpenDialog{Dialog: ui.FilePicker(c, text.SignedPick, text.SignedPickNone, paths, take)}
		}}
	})
}
