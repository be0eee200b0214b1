package exporter

import (
	"path/filepath"
	"strings"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// HandOver makes the file for the next secretary, and says where it is; the program goes on meanwhile.
func (x *Export) HandOver(c *ui.Context) request.Request {
	if x.under {
		return nil
	}
	x.begin()
	id := c.MeetingID
	write := func() tea.Msg {
		path, err := x.files.HandOver(id, x.count)
		return ui.WithContext(func(c *ui.Context) request.Request {
			x.under = false
			lines := []string{path}
			if err != nil { // all else is in the file, where there is one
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
			ask := dialog.NewConfirm(c.Clock, c.T(text.HandedOver), append(lines, "", c.T(text.HandedOverHow)),
				c.T(text.OpenFolder), show)
			return ui.Report{Line: c.T(text.HandedOver) + ": " + path, IsError: err != nil, Dialog: ask}
		})
	}
	return request.Batch{request.Background(write), request.Background(x.look())}
}
