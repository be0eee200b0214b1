package dialog

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui/internal/request"
)

const attachKey = "ctrl+o"

// An Attachment is a long text, such as an agenda, that a form accepts besides
// its fields. The form stays open while the requests are handled.
type Attachment struct {
	Label  lang.Text                            // describes Ctrl+O
	Choose request.Request                      // the result of Ctrl+O
	Paste  func(content string) request.Request // receives a paste of three or more lines
}

// WithAttachment makes the form accept a. It returns fm.
func (fm *Form) WithAttachment(a Attachment) *Form {
	fm.attachment = &a
	return fm
}

// takes reports whether pasted text is meant for a, which may be nil. Two lines
// are more likely a wrapped title or address.
func (a *Attachment) takes(pasted string) bool {
	return a != nil && strings.Count(strings.TrimSpace(cleanPaste(pasted)), "\n") > 1
}

// requestFor returns the request that msg causes, or nil if it is not meant for a.
func (a *Attachment) requestFor(msg tea.Msg) request.Request {
	switch msg := msg.(type) {
	case tea.PasteMsg:
		if a.takes(msg.Content) {
			return a.Paste(msg.Content)
		}
	case tea.KeyPressMsg:
		if a != nil && msg.String() == attachKey {
			return a.Choose
		}
	}
	return nil
}
