package minutes

import (
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// factCountLine states how many decisions of substance and actions the meeting has. A zero
// shows the secretary that she has labelled no line.
func factCountLine(c *ui.Context) string {
	decisions, actions := 0, 0
	for _, d := range c.Meeting.Decisions {
		if d.Number > 0 && d.Struck == "" && !c.Meeting.Procedural(d) {
			decisions++
		}
	}
	for _, a := range c.Meeting.Actions {
		if a.Origin == "" && !a.Pledge {
			actions++
		}
	}
	return c.T(text.FactCounts, decisions, actions)
}

// labelledTextReminderLines returns a line that counts the lines of the minutes that
// have the label of a decision or an action but are ordinary text, or nil if there are
// none. It quotes the first, unless the audience can see the screen.
func labelledTextReminderLines(c *ui.Context) []string {
	var found []string
	for _, s := range c.Entries() {
		for _, e := range s.Entries {
			if s.ID == meeting.AnnexSection || !e.Key.IsTypedText() {
				continue
			}
			for i, line := range label.ReadAll(e.Lines) {
				if line.IsFact() {
					found = append(found, e.Lines[i])
				}
			}
		}
	}
	if found == nil {
		return nil
	}
	const quotedWidth = 30
	example := widget.Truncate(found[0], quotedWidth)
	if c.VisibleToRoom {
		example = c.T(text.LabelAction)
	}
	return []string{c.T(text.LabelledTextsLeft, len(found), example)}
}

// privateNoteReminderLines returns a line that counts the private notes in the
// minutes. It returns nil if there are none, or if the audience can see the screen.
func privateNoteReminderLines(c *ui.Context) []string {
	notes := editor.DecodePrivateNotes(c.Draft(ui.PrivateNotesDraftKey))
	if len(notes) == 0 || c.VisibleToRoom {
		return nil
	}
	return []string{c.T(text.PrivateNotesLeft, len(notes))}
}

// typistLines returns a line that names the other computers that have text for the minutes, but have
// not recorded it. It returns nil if there are none.
func typistLines(c *ui.Context) []string {
	if len(c.Typists) == 0 {
		return nil
	}
	return []string{c.T(text.OthersStillTyping, strings.Join(c.Typists, ", "))}
}
