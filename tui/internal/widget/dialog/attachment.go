package dialog

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui/internal/widget/request"
)

const attachKey = "ctrl+o"

// Attachment lets a form accept a long text, such as an agenda, besides its
// fields. The user pastes the text or chooses a file with Ctrl+O. The form
// stays open meanwhile.
type Attachment struct {
	Label   lang.Text                            // describes Ctrl+O
	Choose  request.Request                      // the result of Ctrl+O
	OnPaste func(content string) request.Request // receives a paste of three or more lines
}

// AcceptPastedOrLoadedText lets the user paste a long text into the form, or
// load it from a file, as described by the Attachment a. It returns fm.
func (fm *Form) AcceptPastedOrLoadedText(a Attachment) *Form {
	fm.attachment = &a
	return fm
}

// acceptsPaste reports whether the pasted text should go to the form's
// attachment a, instead of the focused field. The text must have at least three
// lines, because two are more likely a wrapped title or address. It returns
// false if a is nil.
func (a *Attachment) acceptsPaste(pasted string) bool {
	return a != nil && strings.Count(strings.TrimSpace(cleanPaste(pasted)), "\n") > 1
}

// requestToAttachFileOrPastedText handles the two ways in which a user can attach
// a long text, such as an agenda, to a form. If msg is Ctrl+O, it returns the
// request to choose a file. If msg is a paste of three or more lines, it
// returns the request to use the pasted text. It returns nil for other input,
// or if the receiver is nil.
func (a *Attachment) requestToAttachFileOrPastedText(msg tea.Msg) request.Request {
	switch msg := msg.(type) {
	case tea.PasteMsg:
		if a.acceptsPaste(msg.Content) {
			return a.OnPaste(msg.Content)
		}
	case tea.KeyPressMsg:
		if a != nil && msg.String() == attachKey {
			return a.Choose
		}
	}
	return nil
}
