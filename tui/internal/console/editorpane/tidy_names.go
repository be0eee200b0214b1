package editorpane

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/meeting/paper"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/parse/who"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A shortName is an abbreviated name in one of the secretary's lines.
type shortName struct {
	who.Abbreviation
	key   meeting.EntryKey
	lines []string // of the entry
	line  int
}

// label returns the row of the checklist that n shares with equal abbreviations.
func (n shortName) label() string { return n.lines[n.line][n.Start:n.End] + " → " + n.InFull }

// excerpt returns the abbreviation between its neighbouring words.
func (n shortName) excerpt() string {
	line := n.lines[n.line]
	plain := text.WithoutEmphasis
	return inContext(plain(line[:n.Start]), line[n.Start:n.End], plain(line[n.End:]))
}

// offerToWriteOutNames returns a request that lists the abbreviated names in the minutes, and
// writes out those that the secretary ticks. It returns otherwise if there are none, or if the meeting has
// not closed. showEditor is as for [Editor.OfferToTidyPunctuation].
func (e *Editor) offerToWriteOutNames(
	c *ui.Context, r ui.TidyMinutes, showEditor, otherwise request.Request,
) request.Request {
	names := shortNamesIn(c)
	if names == nil {
		return otherwise
	}

	submit := func(groups []dialog.Group) request.Request {
		g := groups[0]
		isUnticked := func(n shortName) bool { return !g.Checked[slices.Index(g.Items, n.label())] }
		ticked := slices.DeleteFunc(slices.Clone(names), isUnticked)
		if len(ticked) == 0 {
			return request.Batch{ui.Notify{Text: c.T(text.TidyNamesKept)}, r.Answered}
		}
		then := request.Batch{ui.Notify{Text: c.T(text.TidyDone)}, r.Answered}
		return request.Batch{showEditor, e.applyTidying(writeOut(ticked), then)}
	}
	checks := dialog.NewChecks(c.T(text.TidyNames), []dialog.Group{nameCheckboxes(names)}, submit)
	return ui.OpenDialog{Dialog: checks.Private()}
}

// CountShortNames returns the number of places in which tidying would offer to write out a name.
func CountShortNames(c *ui.Context) int { return len(shortNamesIn(c)) }

// shortNamesIn returns the abbreviated names in the secretary's paragraphs and list items, in order. It
// returns nil before the meeting has closed, and once the minutes are signed.
func shortNamesIn(c *ui.Context) (names []shortName) {
	if !c.Meeting.Finishing() || c.CheckMinutesEditable() != nil {
		return nil
	}

	members := label.People(c.Meeting)
	for _, s := range c.Entries() {
		if s.ID == meeting.AnnexSection {
			continue
		}

		for _, e := range s.Entries {
			lines := ownLines(c.Meeting, e)
			for _, b := range markup.Parse(lines) {
				if b.Kind != markup.Paragraph && b.Kind != markup.ListItem {
					continue
				}
				for _, a := range members.Abbreviations(lines[b.Line]) {
					names = append(names, shortName{a, e.Key, lines, b.Line})
				}
			}
		}
	}
	return names
}

// ownLines returns the lines of e if it is typed text, a speech or an action. It returns nil for any
// other entry, for an annexed report, and for a line that states a detail of the meeting.
func ownLines(m *meeting.Meeting, e paper.Entry) []string {
	isSpeech := func(s *meeting.Speech) bool { return meeting.SpeechKey(s.ID) == e.Key }
	isAction := func(d *meeting.Directive) bool { return meeting.ActionKey(d.ID) == e.Key }
	isSpeechOrAction := slices.ContainsFunc(m.Speeches, isSpeech) || slices.ContainsFunc(m.Directives, isAction)

	switch {
	case e.Printed == nil, e.Locked, e.Key.IsAnnexedReport(), e.States.Key != "":
		return nil
	case e.Kind != paper.TextEntry && !isSpeechOrAction:
		return nil
	case len(e.Lines) > 0:
		return e.Lines
	}
	return e.GeneratedLines
}

// nameCheckboxes returns an unticked checkbox for each abbreviation, with its places below it.
func nameCheckboxes(names []shortName) dialog.Group {
	g := dialog.Group{Name: text.TidyNamesGroup, Optional: true}
	for _, n := range names {
		row := slices.Index(g.Items, n.label())
		if row < 0 {
			row = len(g.Items)
			g.Items, g.Checked, g.Details = append(g.Items, n.label()), append(g.Checked, false), append(g.Details, nil)
		}
		g.Details[row] = append(g.Details[row], n.excerpt())
	}
	return g
}

// writeOut returns the changes that write out names, which must be in the order of the minutes.
func writeOut(names []shortName) (changes []paper.Tidying) {
	for _, n := range slices.Backward(names) { // so that no place moves before its turn
		if len(changes) == 0 || changes[len(changes)-1].Key != n.key {
			changes = append(changes, paper.Tidying{Key: n.key, Before: n.lines, After: slices.Clone(n.lines)})
		}
		line := &changes[len(changes)-1].After[n.line]
		*line = (*line)[:n.Start] + n.InFull + (*line)[n.End:]
	}
	return changes
}
