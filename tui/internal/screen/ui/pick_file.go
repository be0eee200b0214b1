package ui

import (
	"path/filepath"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// FilePicker returns a dialog that lists the given files by name and also
// accepts a typed path. If there are no files, its title is emptyTitle. The
// choose function returns the request to run for the chosen path.
func FilePicker(
	c *Context, title, emptyTitle lang.Text, paths []string, choose func(path string) request.Request,
) *dialog.Pick {
	var options []dialog.Option
	for _, path := range paths {
		options = append(options, dialog.Option{
			Label:  name.Normalize(filepath.Base(path)),
			Detail: name.Normalize(filepath.Dir(path)),
			Result: choose(path),
		})
	}
	if len(options) == 0 {
		title = emptyTitle
	}
	return dialog.NewPick(c.T(title), options, choose)
}
