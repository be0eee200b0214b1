package randomtest

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// A pageLine is a line of the minutes that starts with a label and ends with a marker.
type pageLine struct {
	*marker
	label  label.Kind
	isText bool // the line is ordinary text despite its label, as after an undo
}

// lineStarts holds the words before the marker, for each label.
var lineStarts = map[label.Kind]lang.Text{
	label.Action:   {"Phân công: xem ", "Action: see "},
	label.Decision: {"Kết luận: xem ", "Agreed: see "},
	label.Private:  {"// xem ", "// see "},
}

// newLine returns a line with one of the labels, under the given item. It is not in
// the model yet.
func (s *session) newLine(item int, labels ...label.Kind) *pageLine {
	l := &pageLine{marker: s.newMarker(public), label: oneOf(s.dice, labels...)}
	l.item = item
	if l.label == label.Private {
		l.privacy, l.unrecorded = unprinted, true
	}
	return l
}

// newVersion returns a copy of l with another marker. It is not in the model yet.
func (s *session) newVersion(l *pageLine) *pageLine {
	next := s.newLine(l.item, l.label)
	next.isText = l.isText
	return next
}

func (s *session) textOf(l *pageLine) string { return lineStarts[l.label][s.plan.lang] + l.word }

// addLine notes that the page has the line l.
func (m *model) addLine(l *pageLine) {
	l.saved, m.lines = l.label != label.Private, append(m.lines, l)
}

// removeLine notes that the page does not have the line l.
func (m *model) removeLine(l *pageLine) {
	l.saved, l.erased = false, true
	m.lines = slices.DeleteFunc(m.lines, func(other *pageLine) bool { return other == l })
}

// lineMove returns the function of a move that calls change on a random line, with
// the cursor at its end.
func lineMove(change func(*session, *pageLine)) func(*session) bool {
	return func(s *session) bool {
		if s.speaker != "" || len(s.lines) == 0 {
			return false
		}
		l := oneOf(s.dice, s.lines...)
		s.goToLine(l)
		change(s, l)
		s.leaveEditor()
		return true
	}
}

// goToLine opens the editor with the cursor at the end of l.
func (s *session) goToLine(l *pageLine) {
	s.goTo(ui.AgendaScreen)
	s.press("ctrl+f")
	s.paste(l.word)
	s.press("esc")
}

// goToNewLine opens the editor on a new line at the end of an item.
func (s *session) goToNewLine(item int) {
	s.selectItem(item)
	s.press("space")
	if isOpen[*dialog.Confirm](s) { // it proposes to approve the previous minutes
		s.press("enter")
		s.selectItem(item)
		s.press("space")
	}
	s.press("enter")
}

func (s *session) paste(content string) { s.send(input{pasted: content, after: time.Second}) }

// leaveEditor presses Esc or kills the program, and then checks all the lines.
func (s *session) leaveEditor() {
	if s.chance(30) {
		s.restart()
	} else {
		s.press("esc")
		if s.controls().IsInEditor() && s.controls().HasProjector() { // only Enter ends a private note
			s.press("end", "enter", "esc")
		}
	}
	s.checkListedLines()
	s.checkPage()
}

// keepsTyping sometimes undoes the last step in the editor, perhaps after saving it,
// and then sometimes redoes it. It reports whether the step is in force.
func (s *session) keepsTyping() bool {
	if !s.chance(30) {
		return true
	}
	if s.chance(50) {
		s.press("f1") // opening a dialog saves the text
		s.closeDialogs()
	}
	s.mayBeRefused = true
	s.press("ctrl+z")
	s.mayBeRefused = false
	if refused := refusalOn(s.Story); refused != "" { // the undo would restore words that were once confidential
		s.require(refused == s.say(text.UndoWouldPublish), workingKeys, "undo is refused: %s", refused)
		s.press("end")
		return true
	}
	if s.chance(50) {
		return false
	}
	s.press("ctrl+y")
	return true
}

// typeLine types a line under the running item or an earlier one.
func (s *session) typeLine() bool {
	if s.speaker != "" {
		return false
	}
	l := s.newLine(s.randomBegunItem(), label.Action, label.Decision, label.Private)
	s.goToNewLine(l.item)
	s.write("%s", s.textOf(l))
	if s.chance(70) {
		s.press("enter")
		l.isText = l.label.IsFact() && !s.keepsTyping()
	}
	s.addLine(l)
	s.leaveEditor()
	return true
}

func (s *session) randomBegunItem() int { return oneOf(s.dice, s.item, s.IntN(s.item+1)) }

func (s *session) pasteLines() bool {
	if s.speaker != "" {
		return false
	}
	item := s.randomBegunItem()
	s.goToNewLine(item)
	var texts []string
	for range 2 + s.IntN(3) {
		l := s.newLine(item, label.Action, label.Decision, label.Private)
		texts = append(texts, s.textOf(l))
		s.addLine(l)
	}
	s.paste(strings.Join(texts, "\n") + oneOf(s.dice, "", "\n"))
	s.leaveEditor()
	return true
}

// retypeMarker replaces the marker before the cursor with that of l.
func (s *session) retypeMarker(l *pageLine) {
	s.press("ctrl+w")
	s.write("%s", l.word)
}

func (s *session) editLine(l *pageLine) {
	edited := s.newVersion(l)
	s.retypeMarker(edited)
	if !s.keepsTyping() {
		s.removeLine(edited)
		return
	}
	s.removeLine(l)
	s.addLine(edited)
}

func (s *session) deleteLine(l *pageLine) {
	keys := oneOf(s.dice, []string{"ctrl+u"}, []string{"shift+home", "delete"})
	if s.controls().HidesTyping() { // the cursor does not move
		keys = []string{"ctrl+u"}
	}
	s.press(keys...)
	if l.label == label.Private && isOpen[*dialog.Confirm](s) { // deleting a selected note asks first
		s.press(dialog.YesKey)
	}
	if s.keepsTyping() {
		s.removeLine(l)
	}
}

// shiftLine moves l up or down by a few lines, but not out of the items. It declines
// to publish the line.
func (s *session) shiftLine(l *pageLine) {
	key, direction := "ctrl+up", -1
	if s.chance(50) {
		key, direction = "ctrl+down", 1
	}
	for range 1 + s.IntN(4) {
		next := l.item + direction
		if next < 0 || next >= len(s.plan.items) || s.controls().HidesTyping() {
			return
		}
		publishes := l.saved && s.confidential[l.item] && !s.confidential[next]
		s.press(key)
		if isOpen[*dialog.Confirm](s) {
			s.expect(publishes, keptSecrets, "moving %s asks a needless question", l.word)
			s.closeDialogs()
			return
		}
		s.keepsTyping()
		s.press("f1") // opening a dialog saves the text
		s.closeDialogs()
		if !l.saved { // the record does not say where a private note is
			return
		}
		item := s.itemWith(l)
		s.require(item == l.item || item == next, trueActs, "%s jumps to item %d", l.word, item+1)
		s.require(item == l.item || !publishes, keptSecrets, "%s becomes public without a question", l.word)
		l.item = item
	}
}

// itemWith returns the index of the item under which the record has l, or -1.
func (s *session) itemWith(l *pageLine) int {
	hasLine := func(e minutes.Entry) bool { return slices.Contains(e.Lines, s.textOf(l)) }
	for _, section := range paper.MinutesSections(s.record) {
		if section.Item != nil && slices.ContainsFunc(section.Entries, hasLine) {
			return slices.Index(s.record.Items, s.record.Item(section.Item.ID))
		}
	}
	return -1
}

// cutAndPasteLine moves l to the end of any item that has begun. It agrees to publish
// the line.
func (s *session) cutAndPasteLine(l *pageLine) {
	item := s.randomBegunItem()
	if s.controls().HidesTyping() { // nothing can be selected
		return
	}
	s.press("shift+home", "ctrl+x", "esc")
	s.goToNewLine(item)
	if s.confidential[item] {
		l.item = item
	}
	s.paste(s.textOf(l))
	if l.saved && s.confidential[l.item] && !s.confidential[item] {
		s.require(isOpen[*dialog.Confirm](s), keptSecrets, "%s is pasted in public without a question", l.word)
	}
	l.item, l.isText = item, false
	s.confirmIfAsked()
}
