package tui

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// chooseTextFile returns a request that lets the user choose a document, reads
// it in the background and passes its text to onRead. Any open dialog stays
// open below.
func (a *App) chooseTextFile(onRead ui.ReadTextFile) request.Request {
	id, below, files := a.screenContext().MeetingID, a.dialogs.Top(), a.backend
	read := func(path string) request.Request {
		return request.Background(func() tea.Msg {
			lines, dropped, err := files.ReadOutline(path)
			return ui.Reply{MeetingID: id, Dialog: below, Do: func(c *ui.Context) request.Request {
				var result request.Request
				if err == nil {
					result, err = onRead(strings.Join(lines, "\n"), dropped)
				}
				if err != nil {
					return ui.OpenDialog{Dialog: dialog.NewMessage(c.T(text.TextFileFailed), c.Explain(err))}
				}
				return result
			}}
		})
	}
	return request.Background(func() tea.Msg {
		paths := files.TextFiles()
		return ui.Reply{MeetingID: id, Dialog: below, Do: func(c *ui.Context) request.Request {
			return ui.OpenDialog{Dialog: ui.FilePicker(c, text.IncludePick, text.IncludePickNone, paths, read)}
		}}
	})
}
