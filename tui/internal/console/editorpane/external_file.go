package editorpane

import (
	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
	"thuky/tui/internal/widget/terminal"
)

// EditExternally is the usual [ExternalEditor]. It returns a request that opens content in the user's
// own editor, and then calls done with the edited text.
func EditExternally(content string, done func(edited string, err error) request.Request) request.Request {
	return request.Background(terminal.EditExternally(content, func(file terminal.EditedFile, err error) tea.Msg {
		if err != nil {
			return ui.WithContext(func(*ui.Context) request.Request { return done("", err) })
		}
		return collectEditedFile(file, done)
	}))
}

// collectEditedFile returns a request that reads file and passes its text to done.
// While the file is unchanged, it asks the user to save it or to cancel.
func collectEditedFile(file terminal.EditedFile, done func(string, error) request.Request) request.Request {
	return request.Background(func() tea.Msg {
		edited, pending, err := file.Collect()
		return ui.WithContext(func(c *ui.Context) request.Request {
			if !pending {
				return done(edited, err)
			}
			discard := request.Background(func() tea.Msg { file.Discard(); return nil })
			confirm := dialog.NewConfirm(c.T(text.ExternalWaiting), []string{c.T(text.ExternalWaitingHint)},
				c.T(text.ExternalCollect), collectEditedFile(file, done))
			return ui.OpenDialog{Dialog: confirm.OnCancel(discard)}
		})
	})
}
