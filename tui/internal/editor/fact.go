package editor

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/label"
)

// isFact reports whether e states an action or a decision.
func (e *entry) isFact() bool { return e.fact.Text != "" || e.fact.Removed }

// onlyRepeats reports whether e is the unedited copy of a decision in the list of decisions.
// It must not restate the decision, because the decision's own entry may have changed.
func (e *entry) onlyRepeats() bool { return e.repeats && e.origin == generated }

// kind returns label.Action, label.Decision or label.Private if e is one of those,
// and otherwise label.Text.
func (e *entry) kind() label.Kind {
	switch {
	case e.private:
		return label.Private
	case !e.isFact():
		return label.Text
	case e.key.ActionID() != "":
		return label.Action
	}
	return label.Decision
}

// A statement is the action or decision that the lines of an entry now state.
type statement struct {
	meeting.Fact
	lines []string // to print as typed; nil if the minutes still generate the wording
	// basis holds the words that Owner and Due go with. They must be checked
	// against the present words if reread is set.
	basis  string
	reread bool
}

// statement returns the fact of e, as stated by lines, the texts of its rows.
func (e *entry) statement(lines []string) statement {
	s := statement{Fact: e.fact}
	switch {
	case e.origin == generated:
		return s
	case slices.Equal(lines, e.factLines):
		s.lines = lines
		return s
	}
	settled := e.factLines
	if e.origin == reworded && settled == nil {
		if text, ok := e.correctedText(lines); ok {
			return e.statementOf(text)
		}
		settled = e.read.GeneratedLines
	}
	s = e.statementOf(e.wordsOf(lines))
	if isListed := e.key == meeting.DecisionListEntryKey(e.key.DecisionID()); !s.Removed && !isListed {
		s.lines, s.basis, s.reread = lines, e.wordsOf(settled), e.kind() == label.Action
	}
	return s
}

// statementOf returns the fact of e with another text. An empty text removes it.
func (e *entry) statementOf(text string) statement {
	s := statement{Fact: e.fact}
	s.Text = name.NormalizeText(text)
	if s.Text == "" {
		s.Fact = meeting.Fact{Removed: true}
	}
	return s
}

// A frame is the wording that the minutes put around the text of an action or
// decision from a form, such as its number, owner and due date.
type frame struct{ before, text, after string }

// frame splits the generated lines of e. ok is false if they do not contain the
// text of its fact.
func (e *entry) frame() (_ frame, ok bool) {
	all := strings.Join(e.read.GeneratedLines, "\n")
	found := queryPattern(withoutFinalStop(e.read.Reports.Text)).FindAllStringIndex(all, -1)
	if len(found) != 1 {
		return frame{}, false
	}
	from, to := found[0][0], found[0][1]
	return frame{all[:from], all[from:to], all[to:]}, true
}

func withoutFinalStop(text string) string { return strings.TrimRight(text, ".; ") }

// correctedText returns the text of the fact from a form that e reports, after an
// edit of its generated lines. ok is false if the edit changed the frame too.
func (e *entry) correctedText(lines []string) (text string, ok bool) {
	old := e.read.Reports.Text
	if slices.Equal(lines, e.read.GeneratedLines) {
		return old, true
	}
	f, hasFrame := e.frame()
	text, hasBefore := strings.CutPrefix(strings.Join(lines, "\n"), f.before)
	text, hasAfter := strings.CutSuffix(text, f.after)
	if !hasFrame || !hasBefore || !hasAfter || strings.TrimSpace(text) == "" {
		return "", false
	}
	if startsWithMarkup(text) && !startsWithMarkup(old) { // it belongs to the line, not to the fact
		return "", false
	}
	// The frame may have changed the case of the first letter.
	shown, _ := utf8.DecodeRuneInString(f.text)
	if rest, same := strings.CutPrefix(text, string(shown)); same {
		first, _ := utf8.DecodeRuneInString(old)
		text = string(first) + rest
	}
	return text + old[len(withoutFinalStop(old)):], true
}

// startsWithMarkup reports whether text starts with a label, a list marker or the
// mark of a heading.
func startsWithMarkup(text string) bool {
	first, _, _ := strings.Cut(text, "\n")
	return label.CutLabel(first) != name.Normalize(first)
}

// wordsOf returns the lines of e as the text of its fact: without the list marker
// and label, and without any sentence that the minutes added.
func (e *entry) wordsOf(lines []string) string {
	text := strings.Join(lines, "\n")
	if e.origin == reworded {
		text = e.withoutAddedSentences(text)
	}
	first, rest, _ := strings.Cut(strings.TrimSpace(text), "\n")
	return strings.TrimSpace(label.CutLabel(first) + "\n" + rest)
}

// withoutAddedSentences returns text without the line that introduces a list of
// actions, or the sentence that assigns a decision, if they are as generated.
func (e *entry) withoutAddedSentences(text string) string {
	generatedLines := e.read.GeneratedLines
	if e.kind() == label.Action && len(generatedLines) > 1 && !label.IsListItem(generatedLines[0]) {
		return strings.TrimPrefix(text, generatedLines[0])
	}
	if f, _ := e.frame(); e.kind() == label.Decision && strings.ContainsFunc(f.after, unicode.IsLetter) {
		return strings.TrimSuffix(text, f.after)
	}
	return text
}

// FactAtCursor returns the kind of the cursor's line: label.Action,
// label.Decision, label.Private or label.Text. For an action or a decision of the
// meeting m, it also returns the fact. It counts a line that is not finished yet.
func (b *Buffer) FactAtCursor(m *meeting.Meeting) (label.Kind, meeting.Fact) {
	r := b.cursorRow()
	kind, s := b.kindOfRow(b.cursor.row), statement{}
	switch {
	case r.isFact():
		s = r.statement(b.CursorEntryLines())
	case kind.IsFact():
		s = statement{Text: label.CutLabel(r.text), reread: kind == label.Action}
	}
	if s.reread {
		return kind, NewActionReader(m).Revise(s.Fact, s.basis)
	}
	return kind, s.Fact
}

// ActionAboveBlankLine returns the action of m that is directly above the cursor, if
// the cursor's line has no words yet.
func (b *Buffer) ActionAboveBlankLine(m *meeting.Meeting) (_ meeting.Fact, found bool) {
	if r := b.cursorRow(); b.cursor.row == 0 || strings.TrimSpace(r.text) != string(r.marker) {
		return meeting.Fact{}, false
	}
	kind, fact := b.atRowAbove().FactAtCursor(m)
	return fact, kind == label.Action
}

// EntryAboveCursor is like [Buffer.MinutesEntryAtCursor], for the row above the cursor if there is one.
func (b *Buffer) EntryAboveCursor() EntryInfo { return b.atRowAbove().MinutesEntryAtCursor() }

// atRowAbove returns a copy of b whose cursor is one row higher. The caller must not edit it.
func (b *Buffer) atRowAbove() *Buffer {
	above := *b
	above.cursor = position{row: max(0, b.cursor.row-1)}
	return &above
}

// AssignAction sets the owner and due date of the action of m that is at the cursor, or
// above its blank line. It does nothing on any other entry.
func (b *Buffer) AssignAction(m *meeting.Meeting, owner, due string) {
	at := b.cursor.row
	if _, found := b.ActionAboveBlankLine(m); found && b.cursorRow().kind() != label.Action {
		at--
	}
	b.assignActionAt(m, at, owner, due)
}

// SetOwner makes owner the owner of the action of m with the given key, if the minutes have it.
func (b *Buffer) SetOwner(m *meeting.Meeting, key meeting.EntryKey, owner string) {
	if at := b.firstRowOfEntry(key); at >= 0 {
		b.assignActionAt(m, at, owner, m.Fact(key).Due)
	}
}

// UnmarkAction makes ordinary text of the action with the given key, if the minutes have it.
func (b *Buffer) UnmarkAction(key meeting.EntryKey) {
	from := b.firstRowOfEntry(key)
	if from < 0 {
		return
	}

	b.editWithUndo(separate, func() {
		e := *b.rows[from].entry
		if e.origin == typed {
			b.makeText(from)
			return
		}

		// An action from a form is removed only if its passage is left empty.
		_, to := b.rowRangeOfEntry(from)
		lines := rowTexts(b.rows[from:to])
		if e.origin == generated {
			lines = strings.Split(e.fact.Text, "\n")
		}
		e.origin = reworded
		rows := append([]row{{entry: &e}}, rowsFromLines(b.newEntryForTypedText(e.section), lines)...)
		b.rows = slices.Replace(b.rows, from, to, rows...)
		if b.cursor.row >= from {
			b.placeCursor(b.endOfRow(max(b.cursor.row, to-1) + len(rows) - (to - from)))
		}
	})
}

// assignActionAt is like [Buffer.AssignAction] for the entry that has the row at the index at.
func (b *Buffer) assignActionAt(m *meeting.Meeting, at int, owner, due string) {
	e := *b.rows[at].entry
	if e.kind() != label.Action {
		return
	}
	from, to := b.rowRangeOfEntry(at)
	lines := rowTexts(b.rows[from:to])
	if s := e.statement(lines); s.lines != nil {
		e.fact, e.factLines = s.Fact, lines
	}
	e.fact.Owner, e.fact.Due = owner, due
	actions := NewActionReader(m)
	ownerInText, dueInText := actions.detailsIn(e.fact.Text)
	e.fact = actions.withoutLabelledDetails(withMentions(e.fact, ownerInText, dueInText))
	b.editWithUndo(separate, func() { b.moveRemainingRowsToEntry(from, &e) })
}
