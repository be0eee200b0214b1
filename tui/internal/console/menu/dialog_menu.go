package menu

import (
	"thuky/meeting/name"
	"thuky/tui/internal/console/keyhelp"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// OfDialog returns the menu of a dialog's keys that are not taught, such as the one that reads a file in
// another encoding. The footer does not show them. press returns the request that presses one of them.
// The result is nil if there are no keys.
func OfDialog(f widget.Frame, keys []dialog.Key, press func(dialog.Key) request.Request) dialog.Dialog {
	if len(keys) == 0 {
		return nil
	}
	var options []dialog.Option
	var rows []int
	for i, k := range keys {
		rows = append(rows, i)
		options = append(options, dialog.Option{
			Label: name.Capitalise(f.T(k.Description)), Translations: text.AllNames(k.Description),
			Detail: keyhelp.ShortcutLabel(k.Name, nil), Result: press(k),
		})
	}
	return dialog.NewMenu(name.Capitalise(f.T(text.MenuName.Label)), options, rows, nil)
}
