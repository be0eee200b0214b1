package exporter

import (
	"path/filepath"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// HandOver returns a request that writes the handover file for the next
// secretary in the background and reports its path. It returns nil if an export
// is already running.
func (x *Exporter) HandOver(c *ui.Context) request.Request {
	if x.busy {
		return nil
	}
	x.startProgress()
	id := c.MeetingID
	write := func() tea.Msg {
		path, err := x.files.HandOver(id, x.setProgress)
		return ui.WithContext(func(c *ui.Context) request.Request {
			x.busy = false
			lines := []string{path}
			if err != nil { // If a file was written, it has everything that err does not name.
				lines = append(append(lines, ""), strings.Split(text.ExplainAll(c, err), "\n")...)
			}
			if path == "" {
				return ui.Report{
					Line:    text.Explain(c, err),
					IsError: true,
					Dialog:  dialog.NewMessage(c.T(text.Failed), text.Explain(c, err)),
				}
			}
			show := request.Try(func() error { return x.files.Open(filepath.Dir(path)) })
			confirm := dialog.NewConfirm(c.Clock, c.T(text.HandedOver), append(lines, "", c.T(text.HandedOverHow)),
				c.T(text.OpenFolder), show)
			return ui.Report{Line: c.T(text.HandedOver) + ": " + path, IsError: err != nil, Dialog: confirm}
		})
	}
	return request.Batch{request.Background(write), request.Background(x.scheduleRedraw())}
}
