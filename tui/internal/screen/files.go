package screen

import (
	"path/filepath"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
)

// PickFile offers files by their names; any other is found by its path. none is the title where there are none to offer.
func PickFile(c *Context, title, none lang.Text, paths []string, out func(path string) tea.Msg) dialog.Dialog {
	var options []dialog.Option
	for _, path := range paths {
		options = append(options, dialog.Option{
			Label: name.Normalize(filepath.Base(path)), Detail: name.Normalize(filepath.Dir(path)), Out: out(path),
		})
	}
	if len(options) == 0 {
		title = none
	}
	return dialog.NewPick(c.T(title), options, out)
}
