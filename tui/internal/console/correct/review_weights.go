package correct

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// unweighedLines warns of the split cards and typed totals that stay as they were, although the
// correction changes the votes behind them.
func unweighedLines(c *ui.Context, after *meeting.Meeting) (lines []widget.Span) {
	warn := func(warning lang.Text, args ...any) {
		lines = append(lines, widget.Warning.Span("! "+c.T(warning, args...)))
	}
	for _, now := range after.Rounds {
		was := c.Meeting.Round(now.ID)
		if was == nil || (!now.Rule.Weighted && len(was.Holdings)+len(now.Holdings) == 0) {
			continue
		}
		heading := text.PlainTextOnOneLine(roomview.VoteHeading(c.Frame, now))
		if hasTypedTotals(now) && !slices.EqualFunc(was.Cards, now.Cards, hasSameVotes) {
			warn(text.ReviewKeepsTotals, heading)
		}
		for _, card := range now.Cards {
			if !hasSameVotes(ui.OrZero(was.Card(card.Number)), card) && isCastInParts(now, card) {
				votes := text.DescribeVotes(c, now.Weighting, card.Votes)
				warn(text.ReviewKeepsCard, int(card.Number), after.CardHolderName(card), votes, heading)
			}
		}
	}
	return lines
}

func hasSameVotes(a, b meeting.Card) bool { return a.Votes == b.Votes && a.Instructed == b.Instructed }

// hasTypedTotals reports whether any votes in r were entered without their cards.
func hasTypedTotals(r *meeting.Round) bool {
	return r.Totals != nil || slices.ContainsFunc(r.Poll, func(l meeting.PollLine) bool { return l.Totals != nil }) ||
		slices.ContainsFunc(r.Papers, func(p meeting.Paper) bool { return p.Card == 0 && p.Votes > 0 })
}

// isCastInParts reports whether the votes entered for card in r are not its holder's choice of one side.
func isCastInParts(r *meeting.Round, card meeting.Card) bool {
	for _, line := range r.Poll {
		cast, isEntered := line.Cards[card.Number]
		isWhole := func(side tally.Mark) bool { return cast == card.VotesIfHolderChooses(side) }
		if isEntered && !slices.ContainsFunc([]tally.Mark{tally.Agree, tally.Disagree, tally.None}, isWhole) {
			return true
		}
	}
	return slices.ContainsFunc(r.Papers, func(p meeting.Paper) bool {
		return p.Card == card.Number && len(p.Amounts) > 0
	})
}
