package exporter

import (
	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/dialog"
	"thuky/tui/internal/screen"
	"thuky/tui/internal/text"
)

// keep offers files that may be a copy of the signed minutes, keeps the one chosen beside the papers, and its hash in the record. No
// key does anything until that has ended.
func (x *Export) keep(c *screen.Context) tea.Msg {
	id, m, files := c.ID, c.M, x.files
	notice := dialog.NewWorking(c.T(text.SignedPick), c.T(text.SignedKeeping))
	take := func(path string) tea.Msg {
		copied := func() tea.Msg {
			kept, err := files.KeepSigned(m, path)
			return screen.Reply{Meeting: id, Over: notice, Do: func(c *screen.Context) tea.Msg {
				if err != nil {
					return []tea.Msg{screen.Close{Dialog: notice}, err}
				}
				return []tea.Msg{
					screen.Close{Dialog: notice},
					screen.Record{Body: kept, Then: screen.Tell{Text: c.T(text.SignedKept, kept.File)}},
				}
			}}
		}
		return []tea.Msg{screen.Open{Dialog: notice}, tea.Cmd(copied)}
	}
	return tea.Cmd(func() tea.Msg {
		paths := files.SignedFiles()
		return screen.Reply{Meeting: id, Do: func(c *screen.Context) tea.Msg {
			return screen.Open{Dialog: screen.PickFile(c, text.SignedPick, text.SignedPickNone, paths, take)}
		}}
	})
}
