package dialog

import (
	"strings"
	"unicode"
	"unicode/utf8"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// A PasteRejected request reports that a dialog did not accept a paste. The
// dialog stays open and unchanged. The application shows Reason in a message
// that must be dismissed, so that the old value is not saved by mistake.
type PasteRejected struct{ Reason error }

// IsRequest implements [request.Request].
func (PasteRejected) IsRequest() {}

// Limits on the contents of a field after a paste. The cost of each later key
// grows with the length of the text. Other fields take [meeting.MaxText]
// characters, the most that an event can store.
const (
	maxListChars = 50_000 // in a list of members, an agenda or a grid
	maxLines     = 5_000  // the text area silently drops lines above 10,000
)

// lineBreakReplacer converts the line breaks of a paste to "\n". Terminals send
// "\r", and clipboards "\r\n" or "\n".
var lineBreakReplacer = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// cleanPaste returns s with "\n" line breaks. It replaces the characters of
// Word's symbol fonts, which no other font has, with bullets.
func cleanPaste(s string) string {
	return strings.Map(func(r rune) rune {
		if r >= '\uf020' && r <= '\uf0ff' {
			return '•'
		}
		return r
	}, lineBreakReplacer.Replace(s))
}

// pasteForText normalises a paste for a field of several lines. It keeps a
// space or the line breaks at each end, because the paste may be the middle of
// a sentence, and a joiner at the start, because it may be the middle of a word.
func pasteForText(s string) string {
	rest := strings.TrimLeftFunc(s, unicode.IsSpace)
	core := strings.TrimRightFunc(rest, unicode.IsSpace)
	leading, trailing := s[:len(s)-len(rest)], rest[len(core):]
	return collapseSpace(leading) + leadingJoiner(core) + name.NormalizeText(core) + collapseSpace(trailing)
}

// leadingJoiner returns the zero-width joiner or non-joiner that starts s, if it
// is alone, as from a key of a Persian keyboard, or precedes a script that uses
// joiners. Otherwise it returns "".
func leadingJoiner(s string) string {
	first, size := utf8.DecodeRuneInString(s)
	next, _ := utf8.DecodeRuneInString(s[size:])
	if name.IsZeroWidthJoinControl(first) && (size == len(s) || name.AllowsZeroWidthJoinerAfter(next)) {
		return s[:size]
	}
	return ""
}

// pasteForLine normalises pasted text for a one-line field. It is like
// pasteForText, but turns line breaks into spaces.
func pasteForLine(s string) string {
	return pasteForText(strings.ReplaceAll(cleanPaste(s), "\n", " "))
}

// collapseSpace returns the line breaks in a run of white space, or one space
// if it has none. It returns "" for an empty run.
func collapseSpace(run string) string {
	if n := strings.Count(run, "\n"); n > 0 || run == "" {
		return strings.Repeat("\n", n)
	}
	return " "
}

// TextForLine returns the text of msg, a key press or a paste, as the editor would take it. It returns
// an error if that text cannot follow the text before, because both would be too long to record.
func TextForLine(f widget.Frame, before string, msg tea.Msg) (string, error) {
	switch msg := repairInput(f, nil, msg).(type) {
	case tea.KeyPressMsg:
		return CleanTypedText(msg.Text), nil
	case tea.PasteMsg:
		if err := checkSize(before+msg.Content, meeting.MaxText); err != nil {
			return "", err
		}
		return ConvertPasteToMarkup(msg.Content), nil
	}
	return "", nil
}

// OnPaste makes fm call do for each paste, even one that the terminal sends as key presses. It returns fm.
func (fm *Form) OnPaste(do func()) *Form {
	fm.onPaste = do
	return fm
}

// PasteOnOneLine returns the words that a field of one line makes of paste, without any space around them.
func PasteOnOneLine(f widget.Frame, paste tea.PasteMsg) string {
	repaired, _ := repairInput(f, nil, paste).(tea.PasteMsg)
	return name.Normalize(pasteForLine(repaired.Content))
}

// checkPaste returns an error if d cannot accept the pasted content.
func checkPaste(d Dialog, content string) error {
	switch d := d.(type) {
	case *Form:
		return d.checkPaste(content)
	case *Grid:
		return checkSize(content, maxListChars)
	}
	if d.Traits().IsEditor() {
		content = d.Describe().Text + content
	}
	return checkSize(content, meeting.MaxText)
}

// checkPaste returns an error if the focused field cannot accept content.
func (fm *Form) checkPaste(content string) error {
	field, in := fm.fields[fm.focus], fm.inputs[fm.focus]
	switch {
	case fm.attachment.acceptsPaste(content):
		return nil
	case in == nil:
		return text.ErrPasteChoice
	}
	limit := meeting.MaxText
	if field.TextBox.Tabular {
		limit = maxListChars
	}
	kept := in.state().value
	if fm.selected {
		kept = ""
	}
	if err := checkSize(kept+content, limit); err != nil {
		return err
	}
	if field.TextBox.Lines <= 1 && !field.TextBox.Markup && fm.selected && exceedsLine(content) {
		return text.ErrPaste
	}
	return nil
}

// checkSize returns an error if content has more than limit characters or more
// than maxLines lines.
func checkSize(content string, limit int) error {
	content = lineBreakReplacer.Replace(content)
	if n := utf8.RuneCountInString(content); n > limit {
		return &meeting.Refusal{Why: text.ErrPasteSize, Details: []any{n, limit}}
	}
	if n := strings.Count(strings.TrimRight(content, "\n"), "\n") + 1; n > maxLines {
		return &meeting.Refusal{Why: text.ErrPasteLines, Details: []any{n, maxLines}}
	}
	return nil
}

// exceedsLine reports whether a paste was probably not meant for a field of one
// line, and so must not replace its value.
func exceedsLine(paste string) bool {
	const maxChars = 200
	paste = strings.TrimSpace(cleanPaste(paste))
	return strings.Contains(paste, "\n") || utf8.RuneCountInString(paste) > maxChars
}

// repairInput replaces letters that only look like Vietnamese ones in a key
// press or paste for the dialog d. It does so only in a Vietnamese meeting.
// Repairing them on input lets the user see the result before saving.
func repairInput(f widget.Frame, d Dialog, msg tea.Msg) tea.Msg {
	locale := f.Locale
	if form, ok := d.(*Form); ok && form.locale != nil {
		locale = *form.locale
	}
	if locale.Lang() != lang.Vietnamese {
		return msg
	}
	switch msg := msg.(type) {
	case tea.PasteMsg:
		return tea.PasteMsg{Content: name.RepairVietnamese(msg.Content)}
	case tea.KeyPressMsg:
		msg.Text = name.RepairVietnamese(msg.Text)
		return msg
	}
	return msg
}

// ConvertPasteToMarkup converts pasted text to the Markdown-like markup of the
// minutes, and makes it safe to store and draw. It keeps a space or the line
// breaks at each end.
func ConvertPasteToMarkup(content string) string {
	// tmux sends each "\r\n" as "\r\r", which would split a table at every row.
	if strings.Contains(content, "\t") && strings.Count(content, "\r") == 2*strings.Count(content, "\r\r") {
		content = strings.ReplaceAll(content, "\r\r", "\r")
	}
	return pasteForText(markup.ConvertPastedText(markup.SeparateTabbedFigures(cleanPaste(content))))
}

// CleanTypedText removes invisible characters from s, the text that a key press
// produced. It keeps Unicode joiners, such as the zero-width joiner.
func CleanTypedText(s string) string { return pasteForLine(s) }
