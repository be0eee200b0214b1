package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/markup"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// This file gives the printed text of English minutes one look, whether it was
// typed or generated. It changes no words. The record says which entries are
// decisions, actions and details; their text shows only where a label ends.

// styleEntries sets the roles, bold labels and indents of the printed text in s.
func (w *writer) styleEntries(s *Section) {
	if w.IsVietnamese() {
		return
	}

	var above []document.Block // the last block that was printed, if any
	for i := range s.Entries {
		e := &s.Entries[i]
		if len(e.Printed) == 0 || e.Kind == HeadingEntry {
			continue
		}

		e.Printed = slices.Clone(e.Printed) // it may share its blocks with Generated
		role, isDetail := w.roleOfEntry(e), e.Key.Detail() != "" && !e.Key.Detail().IsSentence()
		if e.Key.Detail().IsAttendance() && e.States.IsEmpty() && !w.canGiveWay(e.Key) { // such as a committee's roll
			isDetail = false
		}
		if generated := w.blocksOfRewordedElection(e); len(generated) == len(e.Printed) {
			copyRoles(e.Printed, generated)
		} else {
			prose.SetRole(e.Printed, role)
		}
		boldLabels(e.Printed, isDetail || (s.ID == meeting.HeadSection && len(e.Lines) > 0))

		switch {
		case above == nil:
		case (role != document.NoRole || isDetail) && isLabelOfList(above[0], e.Printed[0]):
			prose.SetRole(above, role)
			boldLabels(above, true)
		case e.round != nil, role != document.NoRole && e.action == nil:
			keepIndent(e.Printed, above[0])
		case e.Kind == TextEntry && endsWithColon(above[0]):
			prose.SetRole(leadingClauses(e.Printed), document.RoleOf(above[0]))
		}
		above = e.Printed[len(e.Printed)-1:]
	}
}

// blocksOfRewordedElection returns the generated blocks of e, or nil unless it is a reworded election. If
// fewer blocks are printed, it leaves out the notes that the secretary may delete.
func (w *writer) blocksOfRewordedElection(e *Entry) []document.Block {
	switch {
	case e.round == nil || e.round.IsMotion() || !e.isReworded():
		return nil
	case len(e.Printed) >= len(e.Generated):
		return e.Generated
	}

	notes := WordingNotes(w.M, e.round)
	return slices.DeleteFunc(slices.Clone(e.Generated), func(b document.Block) bool {
		lines := BlocksToMarkup([]document.Block{b})
		return len(lines) == 1 && slices.Contains(notes, lines[0])
	})
}

// copyRoles sets the role of each block to that of its counterpart in generated, which must be as long.
func copyRoles(blocks, generated []document.Block) {
	for i, b := range generated {
		prose.SetRole(blocks[i:i+1], document.RoleOf(b))
	}
}

// roleOfEntry returns the role of all the text of e. The generated report of a
// vote has none, because only its result is a decision.
func (w *writer) roleOfEntry(e *Entry) document.Role {
	switch d := w.M.Decision(e.Key.DecisionID()); {
	case e.Key.ActionID() != "":
		return document.ActionRole
	case d != nil && d.Struck == "" && !w.isMotionNotCarried(d):
		return document.DecisionRole
	case e.round != nil && e.Key == meeting.VoteKey(e.round.ID) && e.isReworded():
		return w.votes.RoleOfResult(e.round)
	}
	if r, _ := SubjectOf(w.M, e.Key); r != nil && e.Key == meeting.MotionKey(r.ID) {
		return w.votes.RoleOfOpening(r)
	}
	return document.NoRole
}

// boldLabels makes the label bold in each block that starts a decision or an
// action. If everywhere is true, it does so in all blocks.
func boldLabels(blocks []document.Block, everywhere bool) {
	previous := document.NoRole
	for i, b := range blocks {
		role := document.RoleOf(b)
		if everywhere || role == document.ActionRole || (role == document.DecisionRole && role != previous) {
			prose.ReplaceRuns(blocks[i:i+1], withBoldLabel)
		}
		previous = role
	}
}

// withBoldLabel returns runs with their label in bold, if they start with a few
// unformatted words and a colon. The label "Action:" may also follow a sentence.
func withBoldLabel(runs []document.Run) []document.Run {
	const maxWords = 4
	if len(runs) == 0 || runs[0] != (document.Run{Text: runs[0].Text}) {
		return runs
	}

	label, _, found := strings.Cut(runs[0].Text+" ", ": ")
	hasOpenBracket := strings.Count(label, "(") != strings.Count(label, ")")
	isLabel := found && !hasOpenBracket && len(strings.Fields(label)) <= maxWords
	if !isLabel || closingActionPattern().MatchString(label+":") {
		return withBoldClosingLabel(runs)
	}

	styled := []document.Run{{Text: label + ":", Bold: true}}
	if rest := runs[0].Text[len(label)+1:]; rest != "" {
		styled = append(styled, withBoldClosingLabel([]document.Run{{Text: rest}})...)
	}
	return append(styled, runs[1:]...)
}

// closingActionPattern splits a text such as "It leaks. Action: Clerk" before its last label.
var closingActionPattern = lazy.Regexp(`(?i)^(.*[.?!…] )(action:[^:]*)$`)

// withBoldClosingLabel returns runs with the label "Action:" in bold, if it follows a sentence of the first run.
func withBoldClosingLabel(runs []document.Run) []document.Run {
	parts := closingActionPattern().FindStringSubmatch(runs[0].Text)
	if parts == nil {
		return runs
	}

	fromLabel := append([]document.Run{{Text: parts[2]}}, runs[1:]...)
	return append([]document.Run{{Text: parts[1]}}, withBoldLabel(fromLabel)...)
}

func endsWithColon(b document.Block) bool {
	return strings.HasSuffix(document.RunsText(document.RunsOf(b)), ":")
}

// isLabelOfList reports whether b is a line such as "Actions:", and next is a list item.
func isLabelOfList(b, next document.Block) bool {
	_, isItem := next.(document.Item)
	return isItem && endsWithColon(b)
}

// leadingClauses returns the list items and quotations at the start of blocks.
func leadingClauses(blocks []document.Block) []document.Block {
	for i, b := range blocks {
		p, _ := b.(document.Paragraph)
		if _, isItem := b.(document.Item); !isItem && !p.Quote {
			return blocks[:i]
		}
	}
	return blocks
}

// keepIndent indents blocks, up to any heading, like the text of the block above.
// It does so below a numbered point, which is business of its own, but not below
// a mere bullet or another decision's clause.
func keepIndent(blocks []document.Block, above document.Block) {
	level := 0
	switch above := above.(type) {
	case document.Paragraph:
		level = above.Level
	case document.Item:
		if above.Role == document.NoRole && above.Marker != "" && !markup.Marker(above.Marker).IsBullet() {
			level = max(1, above.Level)
		}
	}
	if level == 0 || !prose.StartsWithParagraph(blocks) {
		return
	}
	if end := slices.IndexFunc(blocks, isHeadingBlock); end >= 0 {
		blocks = blocks[:end]
	}
	prose.EditBlocks(blocks, func(p *document.Paragraph) { p.Level = level })
	prose.EditBlocks(blocks, func(item *document.Item) { item.Level = min(max(1, item.Level)+level, markup.MaxLevel) })
}
