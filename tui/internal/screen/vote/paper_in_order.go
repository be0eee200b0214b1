package vote

import (
	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// This file guards the entry of a ballot paper that takes one key for each line in
// turn. One key too many or too few would shift every later mark to the wrong name.

// eraseLastMarkAction returns the Backspace action for entering the ballot
// paper p. The action moves the cursor back to the line that the user last
// filled in, and clears the mark on that line.
func (v *Screen) eraseLastMarkAction(c *ui.Context, r *meeting.Round, p meeting.Paper) ui.Action {
	atStart := v.entry.Index == 0 && !v.entry.pastLastLine && p.Marks[0] == tally.None // there is nothing to erase
	return ui.Action{Keys: []string{"backspace"}, Name: text.MarkErase, Rare: atStart, Do: func() request.Request {
		line := v.entry.Index
		if !v.entry.pastLastLine {
			line = max(0, line-1)
		}
		v.entry.pastLastLine, v.entry.refusedKey = false, false // Enter asks anyway if a line is now missing
		erase := lineEdit{apply: ballot.HandlerThatSetsMark(tally.None), line: line, next: line}
		return v.editBallotPaperLine(c, r, p, erase)
	}}
}

// lineAfterLastMark returns the index of the line below the last mark on the ballot
// paper p, or 0 if it has no marks.
func lineAfterLastMark(p meeting.Paper) (line int) {
	for i, mark := range p.Marks {
		if mark != tally.None {
			line = i + 1
		}
	}
	return line
}

// isBallotPaperUnfinished reports whether the user, who is entering the ballot
// paper p line by line, has yet to mark or skip its last line.
func (v *Screen) isBallotPaperUnfinished(r *meeting.Round, p meeting.Paper) bool {
	isLastBlank := p.Marks[len(p.Marks)-1] == tally.None
	return r.BallotType().KeysForTypingPaper().InOrder && p.Spoiled == "" && isLastBlank && !v.entry.pastLastLine
}
