package keyhelp

import (
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// TaughtLines returns the taught keys and the key that quits, with their meanings, and a blank line.
func TaughtLines(f widget.Frame) []string {
	var keys []ui.Action
	for _, k := range taughtKeys {
		keys = append(keys, ui.Action{Keys: []string{k.key}, Command: text.AdHoc(k.meaning)})
	}
	const afterMenu = 2 // a small window cuts off the end of the list
	keys = slices.Insert(keys, afterMenu, ui.Action{Keys: []string{"ctrl+q"}, Command: text.QuitName})
	keys = append(keys, ui.Action{Keys: []string{"↑ ↓ ← →", "tab"}, Command: text.TaughtMove})
	return append(keyHelpLines(f, keys), "")
}

// ShortcutsPage returns the page of the help that lists the keys of the current
// screen, and the global ones if there are any.
func (c Context) ShortcutsPage(local, global []ui.Action) dialog.Page {
	return dialog.Page{Title: c.T(text.HelpShortcuts), Build: func(f widget.Frame) []string {
		lines := Section(f, text.HelpHere, local)
		if len(global) > 0 {
			lines = slices.Concat(lines, Section(f, text.HelpEverywhere, global),
				DimLines(f, c.T(text.HelpLine)), DimLines(f, c.T(text.HelpChosen)))
		}
		if c.HasMouse {
			lines = append(lines, DimLines(f, c.T(text.MouseSelect))...)
		}
		return lines
	}}
}

// DimLines wraps s to the width of f, in the faint style.
func DimLines(f widget.Frame, s string) []string {
	return widget.StyleLines(f.Theme.Dim, widget.Wrap(s, f.W))
}

// Section returns a heading, the keys of the actions, and a blank line.
func Section(f widget.Frame, heading lang.Text, actions []ui.Action) []string {
	return slices.Concat([]string{f.Theme.Title.Render(f.T(heading))}, keyHelpLines(f, actions), []string{""})
}

// keyHelpLines formats the enabled actions that have keys as a two-column list.
// The keys get the width that they need, up to half of f, and wrap beyond that.
func keyHelpLines(f widget.Frame, actions []ui.Action) (lines []string) {
	const usualKeyWidth, spacing = 19, 3
	isUnlisted := func(act ui.Action) bool {
		return len(act.Keys) == 0 || act.Label() == lang.Text{} || act.Err() != nil
	}
	actions = slices.DeleteFunc(slices.Clone(actions), isUnlisted)
	keyWidth := usualKeyWidth
	for _, act := range actions {
		keyWidth = max(keyWidth, min(widget.Width(joinKeyNames(act.Keys)), f.W/2))
	}
	for _, act := range actions {
		keys := widget.Wrap(joinKeyNames(act.Keys), keyWidth)
		name := widget.Wrap(name.Capitalise(f.T(act.Label())), f.W-keyWidth-spacing)
		height := max(len(keys), len(name))
		keys, name = append(keys, make([]string, height)...), append(name, make([]string, height)...)
		for i := range height {
			key := f.Theme.Key.Render(widget.Fit(keys[i], keyWidth))
			lines = append(lines, "  "+key+" "+f.Theme.Text.Render(name[i]))
		}
	}
	return lines
}

// OfDialog returns the title and the list of keys that F1 shows for the
// dialog d. The list is nil if F1 does not open the help over d.
func OfDialog(d dialog.Dialog) (lang.Text, []ui.Action) {
	switch t := dialog.TraitsOf(d); {
	case t.IsForm:
		return text.HelpForm, slices.Concat(fieldKeys, formKeys)
	case t.IsList:
		return text.HelpPick, pickKeys
	case t.IsQuestion && !t.StopsTyping: // the help takes sentences too
		return text.HelpQuestion, answerKeys(d)
	}
	return lang.Text{}, nil
}

// answerKeys returns the keys that confirm and cancel question.
func answerKeys(question dialog.Dialog) (keys []ui.Action) {
	_, answers := question.Keys()
	for _, k := range answers {
		keys = append(keys, ui.Action{Keys: []string{k.Name}, Command: text.AdHoc(k.Description)})
	}
	return keys
}

// namesHelp reports whether the footer ends with F1. That of a question keeps the space for its answers.
func (c Context) namesHelp() bool {
	_, keys := OfDialog(c.Dialog)
	return c.Dialog == nil || (keys != nil && !c.Dialog.Traits().IsQuestion)
}

var fieldKeys = []ui.Action{
	{Keys: []string{"tab", "down"}, Command: text.FieldOn},
	{Keys: []string{"shift+tab", "up"}, Command: text.FieldBack},
	{Keys: []string{"a…z"}, Command: text.FieldReplaced},
	{Keys: []string{"left", "right"}, Command: text.FieldChoose},
	{Keys: []string{"ctrl+a"}, Command: text.FieldSelect},
	{Keys: []string{"ctrl+u"}, Command: text.FieldClear},
	{Keys: []string{"ctrl+z", "ctrl+y"}, Command: text.FieldUndo},
}

var formKeys = []ui.Action{
	{Keys: []string{"right"}, Command: text.FieldOffered},
	{Keys: []string{"enter"}, Command: text.FormEnter},
	{Keys: []string{"ctrl+s", "f4"}, Command: text.FormSave},
	{Keys: []string{dialog.SkipKey}, Command: text.FormSkip},
	{Keys: []string{"esc"}, Command: text.FormEsc},
}

var pickKeys = []ui.Action{
	{Keys: []string{"a…z"}, Command: text.PickFind},
	{Keys: []string{"up", "down"}, Command: text.PickMove},
	{Keys: []string{"enter"}, Command: text.PickChoose},
	{Keys: []string{dialog.SkipKey}, Command: text.FormSkip},
	{Keys: []string{"esc"}, Command: text.FormEsc},
}
