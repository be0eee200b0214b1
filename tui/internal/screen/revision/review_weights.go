package revision

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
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
		hasSameVotes := func(a, b meeting.Card) bool { return a.Votes == b.Votes }
		if hasTypedTotals(now) && !slices.EqualFunc(was.Cards, now.Cards, hasSameVotes) {
			warn(text.ReviewKeepsTotals, heading)
		}
		for _, card := range now.Cards {
			if ui.OrZero(was.Card(card.Number)).Votes != card.Votes && keepsFigures(was, now, card.Number) {
				votes := text.DescribeVotes(c, now.Weighting, card.Votes)
				warn(text.ReviewKeepsCard, int(card.Number), after.CardHolderName(card), votes, heading)
			}
		}
	}
	return lines
}

// hasTypedTotals reports whether any votes in r were entered without their cards.
func hasTypedTotals(r *meeting.Round) bool {
	return r.Totals != nil || slices.ContainsFunc(r.Poll, func(l meeting.PollLine) bool { return l.Totals != nil }) ||
		slices.ContainsFunc(r.Papers, func(p meeting.Paper) bool { return p.Card == 0 && p.Votes > 0 })
}

// keepsFigures reports whether the card casts the same numbers of votes in two states of a vote.
func keepsFigures(was, now *meeting.Round, card meeting.CardNumber) bool {
	for i := range min(len(was.Poll), len(now.Poll)) {
		if cast := was.Poll[i].Cards[card]; cast.Sum() > 0 && cast == now.Poll[i].Cards[card] {
			return true
		}
	}
	return slices.ContainsFunc(now.Papers, func(p meeting.Paper) bool { return p.Card == card && len(p.Amounts) > 0 })
}
