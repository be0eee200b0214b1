package openfile

import (
	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// ChooseResolution returns a request that lets the user paste a congress's resolution or choose its
// file, and adds it to the minutes. showEditor is handled once she has answered.
func ChooseResolution(c Context, showEditor request.Request) request.Request {
	then := func(include func(*ui.Context, string) request.Request) func(string) request.Request {
		return func(answer string) request.Request {
			add := func(c *ui.Context) request.Request { return include(c, answer) }
			return request.Batch{showEditor, ui.WithContext(add)}
		}
	}

	return request.Await(func() tea.Msg {
		paths := listFiles(c.Files, ui.ReportFile)
		return reply(c, nil, func(c Context) request.Request {
			title := text.ResolutionPick
			picker := ui.FilePicker(c.Context, title, title, paths, then(c.Editor.IncludeResolution))
			return ui.OpenDialog{Dialog: picker.OnText(then(c.Editor.PasteResolution))}
		})
	})
}
