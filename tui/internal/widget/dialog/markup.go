package dialog

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/markup"
)

const (
	// lineBreakKey starts a new line in a field with Markup, even if Enter would
	// leave the field. It is the only such key that every terminal can send.
	lineBreakKey = "ctrl+j"
	// grownHeight is the height of a one-line field that has become a text area.
	grownHeight = 5
)

// canBecomeTextArea reports whether fd starts as a one-line field but becomes a
// text area if the user adds a line.
func (fd Field) canBecomeTextArea() bool { return fd.TextBox.Markup && fd.TextBox.Lines <= 1 }

// adaptKeyOrPasteForFormattedField returns the message to pass to the focused
// form field in place of msg, a key press or paste. It is for fields that
// accept lists and tables. If msg adds a line, the field first becomes a
// multi-line text area.
//
// Enter adds a line if the text ends with a colon, because a list must follow.
func (fm *Form) adaptKeyOrPasteForFormattedField(msg tea.Msg) tea.Msg {
	state := fm.inputs[fm.focus].state()
	switch msg := msg.(type) {
	case tea.KeyPressMsg:
		atEnd := state.col == len([]rune(state.value)) && !fm.selected
		introducesList := atEnd && strings.HasSuffix(strings.TrimSpace(state.value), ":")
		if key := msg.String(); key == lineBreakKey || (key == "enter" && introducesList) {
			fm.convertFieldToTextArea()
			return tea.KeyPressMsg{Code: 'j', Mod: tea.ModCtrl} // lineBreakKey
		}
	case tea.PasteMsg:
		oneLine := !strings.Contains(strings.TrimSpace(cleanPaste(msg.Content)), "\n")
		if oneLine && fm.fields[fm.focus].canBecomeTextArea() {
			return msg
		}
		fm.convertFieldToTextArea()
		content := ConvertPasteToMarkup(msg.Content)
		if state.col > 0 && !fm.selected && markup.IsTableRow(content) {
			content = "\n" + content
		}
		return tea.PasteMsg{Content: content}
	}
	return msg
}

// convertFieldToTextArea turns the focused field into a text area with the same
// text and cursor, unless it is one already.
func (fm *Form) convertFieldToTextArea() {
	if !fm.fields[fm.focus].canBecomeTextArea() {
		return
	}
	area := newAreaInput("", grownHeight, false)
	area.restore(fm.inputs[fm.focus].state())
	area.setFocus(true)
	fm.inputs[fm.focus], fm.fields[fm.focus].TextBox.Lines = area, grownHeight
}
