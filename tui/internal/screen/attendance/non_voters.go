package attendance

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/parse/line"
)

// This file finds the rows of a list that may be guests or others without a vote.

// MarkedNonVoters returns the [label.NonVoterMark] of each member whom plan adds to m, by line number. The mark
// may be in the member's row, on a heading above it, or head a column in which the row is ticked. A listed
// member counts only if the mark is their new position. The secretary must say whether they all vote.
func MarkedNonVoters(m *meeting.Meeting, plan roster.Plan) map[int]string {
	marks := map[int]string{}
	if m.IsWeighted() {
		return marks
	}

	known := markCache{}
	inCells, inHeadings := known.inCells(plan), marksOfHeadings(plan)
	for _, e := range plan.Entries {
		mark := ""
		if e.State == roster.New {
			mark = cmp.Or(inHeadings[e.Line], inCells[e.Line],
				known.of(e.Representative.Office), known.of(e.Remark), known.of(afterName(e.Unit)))
		} else if slices.ContainsFunc(e.Changes, func(c roster.Change) bool { return c.Field == roster.Office }) {
			mark = known.of(e.Representative.Office)
		}
		if mark == "" && e.State != roster.Refused && e.HasRemarkInOffice && !e.NoVote {
			mark = known.of(e.Remark)
		}

		if mark != "" {
			marks[e.Line] = mark
		}
	}
	return marks
}

// LikelyNonVoters is like [MarkedNonVoters], but adds the people who only have a [roster.NonVoterPhrase] among
// other words. That is enough for a question, but not for refusing a list.
func LikelyNonVoters(m *meeting.Meeting, plan roster.Plan) map[int]string {
	phrases := MarkedNonVoters(m, plan)
	if m.IsWeighted() || !m.Info.Settings.Persons {
		return phrases
	}

	ticked := map[int]string{}
	for _, c := range plan.Roster.Columns {
		for _, l := range plan.Roster.Lines() {
			if c.At < len(l.Cells) && isTick(l.Cells[c.At]) {
				ticked[l.Number] += ", " + c.Title
			}
		}
	}

	for _, e := range plan.Entries {
		phrase := roster.NonVoterPhrase(e.Representative.Office + ", " + e.Note + ", " + e.Remark + ticked[e.Line])
		if phrase != "" && e.State == roster.New {
			phrases[e.Line] = phrase
		}
	}
	return phrases
}

// afterName returns the text after the first comma, bracket or dash in member, or "". "Di Frost, Guest" is
// a guest, but "Guest, Di" and "Di Frost-Guest" are not.
func afterName(member string) string {
	const marks = ",([–—"
	rest := strings.TrimLeftFunc(strings.ReplaceAll(member, " - ", "–"), func(r rune) bool {
		return !strings.ContainsRune(marks, r)
	})
	return strings.TrimLeft(rest, marks)
}

func isTick(cell string) bool { return cell == "x" || cell == "X" || cell == "✓" }

// A markCache remembers the results of [label.NonVoterMark], because a long list repeats its cells.
type markCache map[string]string

func (known markCache) of(cell string) string {
	mark, found := known[cell]
	if !found {
		mark = label.NonVoterMark(cell)
		known[cell] = mark
	}
	return mark
}

// inCells returns the first mark among the positions and skipped cells of each line, by line number.
func (known markCache) inCells(plan roster.Plan) map[int]string {
	marks := map[int]string{}
	for _, c := range plan.Roster.Columns {
		if c.Field != roster.Ignored && c.Field != roster.Office {
			continue
		}
		for _, l := range plan.Roster.Lines() {
			switch {
			case c.At >= len(l.Cells), marks[l.Number] != "":
			case isTick(l.Cells[c.At]):
				marks[l.Number] = known.of(c.Title)
			case line.HasWord(l.Cells[c.At]):
				marks[l.Number] = known.of(l.Cells[c.At])
			}
		}
	}
	return marks
}

// marksOfHeadings returns the mark of the nearest heading above each entry of plan, by line number. A file's
// heading, such as "Guests:", may have been read as a member. It then belongs to its own group.
func marksOfHeadings(plan roster.Plan) map[int]string {
	marks, left, current := map[int]string{}, plan.Roster.Left, ""
	for _, e := range plan.Entries {
		for ; len(left) > 0 && left[0].Line < e.Line; left = left[1:] {
			switch l := left[0]; {
			case l.Why == roster.Hidden:
			case l.Why == roster.Heading, IsGroupHeading(l), l.Why == roster.Unnumbered && !roster.IsPersonName(l.Text):
				current = label.NonVoterMark(l.Text)
			default:
				current = cmp.Or(label.WholeNonVoterMark(name.Bare(l.Text)), current)
			}
		}

		if strings.HasSuffix(e.Unit, ":") {
			current = label.NonVoterMark(e.Unit)
		} else if e.Representative.IsZero() {
			current = cmp.Or(label.WholeNonVoterMark(name.Bare(e.Unit)), current)
		}
		marks[e.Line] = current
	}
	return marks
}
