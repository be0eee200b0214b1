package input

import (
	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/widget/request"
)

// A Clipboard is the system's clipboard, with a fallback for computers on which it
// cannot be used.
type Clipboard struct {
	read   func() (string, error) // may be nil
	write  func(string) error     // may be nil
	copied string                 // the text that was last copied here, unless the system has it
}

// NewClipboard returns a Clipboard that uses the given functions of the system. Either may be nil.
func NewClipboard(read func() (string, error), write func(string) error) Clipboard {
	return Clipboard{read: read, write: write}
}

// Copy returns a command that copies content to the system's clipboard. If that
// fails, the command asks the terminal to set the clipboard.
func (c *Clipboard) Copy(content string) tea.Cmd {
	write := c.write
	c.copied = content
	return func() tea.Msg {
		if write != nil && write(content) == nil {
			return request.Call(func() { c.forget(content) })
		}
		return tea.SetClipboard(content)()
	}
}

// forget drops the fallback copy of content, which the system's clipboard now has.
// Reading a clipboard without text fails, so a paste after copying a picture would
// otherwise bring content back.
func (c *Clipboard) forget(content string) {
	if c.copied == content {
		c.copied = ""
	}
}

// Paste returns a request that reads the clipboard and passes its text to receive,
// if there is any. If the clipboard cannot be read, it passes the fallback copy.
func (c *Clipboard) Paste(receive func(tea.Msg)) request.Await {
	read, content := c.read, c.copied
	return func() tea.Msg {
		if read != nil {
			if text, err := read(); err == nil {
				content = text
			}
		}
		if content == "" {
			return nil
		}
		return request.Call(func() { receive(tea.PasteMsg{Content: content}) })
	}
}
