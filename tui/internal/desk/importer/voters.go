package importer

import (
	"slices"

	"charm.land/lipgloss/v2"

	"thuky/meeting/lang"
	"thuky/meeting/roster"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
	"thuky/tui/internal/widget/sheetview"
)

// This file shows who will have a vote, and asks about the groups of a typed list.

// An electorate describes who will have a vote after an import.
type electorate struct {
	voters, members int          // in the whole meeting, including members that the list lacks
	isDoubtful      map[int]bool // the lines with votes that the user should check, by line number
	hasColumn       bool         // false for organisations that all evidently vote, whose scores need the space
}

// findElectorate returns the electorate that the planned import leaves.
func (v *preview) findElectorate() electorate {
	doubts := attendance.VotersToCheck(v.target, v.plan)
	e := electorate{isDoubtful: map[int]bool{}}
	for i, l := range v.lines {
		_, isUnusual := slices.BinarySearch(doubts, l.Number)
		isAnswered := v.isHeading(i) && l.Number <= v.lastGroupAsked
		if isUnusual && !isAnswered && slices.ContainsFunc(v.membersOn(i, i), hasVote) {
			e.isDoubtful[l.Number] = true
		}
	}

	e.voters, e.members = attendance.CountVoters(v.target, v.plan)
	e.hasColumn = v.target.Info.Form.Persons || len(doubts) > 0 || e.voters < e.members
	return e
}

// isDoubtfulVoter reports whether l gives a vote that the user should check.
func (v *preview) isDoubtfulVoter(l roster.Line) bool { return v.electorate.isDoubtful[l.Number] }

// mostDoubtfulVoter returns the index of the line whose vote the user should check first, or -1 if there is
// none. A note such as "on probation" says more about a vote than a job title does.
func (v *preview) mostDoubtfulVoter() int {
	hasNote := func(l roster.Line) bool { return v.isDoubtfulVoter(l) && ui.OrZero(v.members[l.Number]).Note != "" }
	if at := slices.IndexFunc(v.lines, hasNote); at >= 0 {
		return at
	}
	return slices.IndexFunc(v.lines, v.isDoubtfulVoter)
}

// voteWidth returns the width, with its gap, of the column that says who has a vote. It returns 0 if
// there is no such column.
func (v *preview) voteWidth(f widget.Frame) int {
	if !v.electorate.hasColumn {
		return 0
	}
	return max(lipgloss.Width("? "+f.T(text.VoterYes)), lipgloss.Width(f.T(text.HasVoteLabel))) + sheetview.Gap
}

// voteCell returns the cell that says whether the member on the line with the given index has a vote.
func (v *preview) voteCell(f widget.Frame, index int) sheetview.Cell {
	cell := sheetview.Cell{Text: " ", Style: f.Theme.Text}
	if v.isDoubtfulVoter(v.lines[index]) {
		cell = sheetview.Cell{Text: "?", Style: f.Theme.Warn}
	}

	switch e := v.members[v.lines[index].Number]; {
	case e == nil:
	case e.NoVote:
		cell = sheetview.Cell{Text: "× " + f.T(text.VoterNo), Style: f.Theme.Strong}
	default:
		cell.Text += " " + f.T(text.VoterYes)
	}

	if v.Selects(index) {
		cell.Style = f.Theme.Selected
	}
	return cell
}

// votersLine returns the line that counts the voters, and names the key that changes a vote.
func (v *preview) votersLine(f widget.Frame) string {
	parts := []string{f.T(text.VoterCount, v.electorate.voters, v.electorate.members)}
	if len(v.electorate.isDoubtful) > 0 {
		parts = append(parts, f.T(text.VotersDoubtful))
	}
	for _, k := range v.voteKeys() {
		if first, last := v.Selection(); first == last && v.isHeading(first) {
			k.Description = text.VotersBelow.With(k.Description)
		}
		parts = append(parts, k.Name+" "+f.T(k.Description))
	}
	return ui.JoinParts(parts...)
}

// askAboutGroup returns the request that asks whether those below the next heading of a typed list
// have a vote. It returns nil if no such heading remains.
func (v *preview) askAboutGroup(f widget.Frame) request.Request {
	if !v.isTyped {
		return nil
	}

	for i, l := range v.lines {
		heading := v.groupHeadings[l.Number]
		if l.Number <= v.lastGroupAsked || !attendance.IsGroupHeading(heading) {
			continue
		}
		if group := v.membersOn(i, i); slices.ContainsFunc(group, hasVote) {
			return ui.OpenDialog{Dialog: v.groupPicker(f, heading, group)}
		}
	}
	return nil
}

// groupPicker returns the dialog that asks whether the group below heading has a vote.
func (v *preview) groupPicker(f widget.Frame, heading roster.Left, group []*roster.Entry) dialog.Dialog {
	askNext := ui.WithContext(func(c *ui.Context) request.Request { return v.askAboutGroup(c.Frame) })
	option := func(label lang.Text, updated importFile) dialog.Option {
		updated.lastGroupAsked = heading.Line
		return dialog.Option{Label: text.Capitalise(f.T(label)), Result: request.Batch{v.refresh(updated), askNext}}
	}

	options := []dialog.Option{option(text.VoterYes, v.importFile), option(text.VoterNo, v.withVotesSwitched(group))}
	return dialog.NewPick(f.T(text.VotersQuestion, heading.Text), options, nil).Unselected()
}
