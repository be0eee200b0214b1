package history

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// isMinutesEdit reports whether the event payload b edits the text of the
// minutes. The meeting's undo and redo commands skip such events.
func isMinutesEdit(b meeting.Body) bool {
	_, ok := b.(meeting.MinutesEdited)
	return ok
}

// minutesEditDetails describes an edit of the minutes: the operation, such as
// deleting or rewording, and the passage that it changed. It quotes the changed
// lines only if nobody but the secretary will see the description.
func (d describer) minutesEditDetails(b meeting.MinutesEdited) eventDetails {
	var effects, places []string
	add := func(list *[]string, s string) {
		if s != "" && !slices.Contains(*list, s) {
			*list = append(*list, s)
		}
	}
	for _, e := range b.Entries {
		add(&effects, d.T(minutesEditTypeLabel(e)))
		add(&places, d.describeLocationInMinutes(e.Key, b.Orders))
	}
	if len(b.Headings) > 0 {
		add(&effects, d.T(text.EditHeading))
	}
	if len(b.Entries) == 0 && len(b.Orders) > 0 {
		add(&effects, d.T(text.EditMoved))
		for _, o := range b.Orders {
			add(&places, d.sectionName(o.Section))
		}
	}
	return eventDetails{
		qualifier: strings.Join(effects, ", "),
		subject:   strings.Join(places, "; "),
		extra:     func() string { return ui.JoinParts(slice.Map(b.Entries, d.formatChangedLines)...) },
	}
}

// minutesEditTypeLabel returns a label for what the edit e did to a passage of the
// minutes, such as deleting, omitting or rewording it.
func minutesEditTypeLabel(e meeting.EntryEdit) lang.Text {
	switch hasWords := len(e.Lines) > 0; {
	case e.Fact.Removed, e.Key.IsTypedText() && !hasWords:
		return text.EditDeleted
	case e.Omit:
		return text.EditOmitted
	case e.Key.IsTypedText(), e.Fact.Text != "":
		return text.EditTyped
	case hasWords:
		return text.EditReworded
	}
	return text.EditReverted
}

// formatChangedLines returns the lines that the edit e added to the minutes. If
// e added none, it returns the lines that e removed. For privacy, it returns ""
// unless only the secretary can see the output.
func (d describer) formatChangedLines(e meeting.EntryEdit) string {
	if !d.private {
		return ""
	}
	earlier, _ := d.before().Text(e.Key)
	if added := joinLinesNotIn(e.Lines, earlier.Lines); added != "" {
		return added
	}
	return d.formatLabelled(text.EditRemoved, joinLinesNotIn(earlier.Lines, e.Lines))
}

// joinLinesNotIn joins lines with spaces, leaving out any that are in excluded.
func joinLinesNotIn(lines, excluded []string) string {
	known := make(map[string]bool, len(excluded))
	for _, line := range excluded {
		known[line] = true
	}
	return strings.Join(slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return known[line] }), " ")
}

// describeLocationInMinutes returns a name by which the user can find a passage
// of the minutes, given its key. A vote is named by its subject, a speech by
// its speaker, and a decision or action by its text. Any other passage is named
// by its section.
//
// editedSections lists the passages that an edit has placed in each section. It
// may be nil.
func (d describer) describeLocationInMinutes(key meeting.EntryKey, editedSections []meeting.SectionOrder) string {
	first, rest, _ := strings.Cut(string(key), "/")
	switch id := meeting.ID(rest); key {
	case meeting.HeadingKey(meeting.SectionID(rest)):
		return d.sectionName(meeting.SectionID(rest))
	case meeting.VoteKey(id), meeting.MotionKey(id), meeting.BallotKey(id):
		return text.PlainTextOnOneLine(d.roundName(id))
	case meeting.SpeechKey(id):
		return speechByID(d.m, id).Speaker
	case meeting.DecisionKey(id):
		return text.PlainTextOnOneLine(d.decisionText(id))
	case meeting.ActionKey(id):
		if d.inStrip { // see quotesAction
			return ""
		}
		return text.PlainTextOnOneLine(actionByID(d.m, id).Text)
	}
	ordered := findOrZero(editedSections, func(o meeting.SectionOrder) bool { return slices.Contains(o.Keys, key) })
	return cmp.Or(
		d.sectionName(cmp.Or(ordered.Section, d.m.SectionOf(key))),
		ui.OrZero(d.m.Item(key.ItemIDOfNote())).Name,
		d.sectionName(meeting.SectionID(first)), // as in "head/attendance"
	)
}

// sectionName returns the name of a section of the minutes, or "" if there is no
// such section.
func (d describer) sectionName(section meeting.SectionID) string {
	if it := d.m.Item(section.AgendaItemID()); it != nil {
		return it.Name
	}
	return d.T(text.EditedSections[section])
}
