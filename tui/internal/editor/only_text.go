package editor

import (
	"thuky/meeting/lang"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/text"
)

// WarningAboutNewLines returns a warning if a line that the secretary has just typed
// or pasted looks like a private note, an action or a decision, but will be ordinary
// text. Call it before [Buffer.FinishLines].
func (b *Buffer) WarningAboutNewLines() (_ lang.Text, found bool) {
	for i := range b.rows {
		switch r := &b.rows[i]; {
		case !r.fresh:
		case !r.private && label.IsPrivate(r.text):
			return text.LineNotPrivate, true
		case !b.readsLabels && r.canBecomeFact() && b.readRows(i, i)[0].Kind.IsFact():
			return text.LineTooEarly, true
		}
	}
	return lang.Text{}, false
}
