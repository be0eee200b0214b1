package importer

import (
	"cmp"
	"slices"

	"thuky/meeting/roster"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// votesMeaning marks the column that gives each member's number of votes.
const votesMeaning roster.Meaning = "votes"

func mayGiveVotes(c roster.LeftColumn) bool {
	return c.Why == roster.RivalStakes || c.Why == roster.PossibleStakes
}

// doubtsVotes reports whether the user has yet to say which column gives the votes.
func (v *preview) doubtsVotes() bool {
	return !v.votesSettled && slices.ContainsFunc(v.plan.LeftOut, mayGiveVotes)
}

// votesPicker returns a dialog that asks which column gives the votes. It starts with the
// present reading, and returns to the preview, which shows the new sum.
func (v *preview) votesPicker(f widget.Frame) dialog.Dialog {
	settled := v.importFile
	settled.votesSettled = true
	options := []dialog.Option{{Label: f.T(text.RosterNoVotes), Result: v.refresh(settled)}}
	for _, c := range v.plan.Roster.Columns {
		choose := func(*ui.Context) request.Request {
			updated, err := settled.withColumnMeaning(c, votesMeaning)
			if err != nil {
				return request.Error{Err: err}
			}
			return v.refresh(updated)
		}
		option := dialog.Option{Label: cmp.Or(c.Title, roster.ColumnName(c.At+1)), Result: ui.WithContext(choose)}
		isRival := func(left roster.LeftColumn) bool { return left.At == c.At && mayGiveVotes(left) }
		if c.Field == roster.Stake {
			options[0] = option
		} else if slices.ContainsFunc(v.plan.LeftOut, isRival) {
			options = append(options, option)
		}
	}
	return dialog.NewPick(f.T(text.RosterWhichVotes), options, nil)
}
