package vote

import (
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/votes"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// pollPage returns the page for the poll r, a vote counted by voting cards. It
// lists the cards below the running totals.
func (v *Screen) pollPage(c *ui.Context, r *meeting.Round) widget.Page {
	p := &v.poll
	page := widget.Page{
		Summary: p.runningTotalsSummary(c, r),
		Intro:   []widget.Passage{subjectPassage(c, r)},
		Detail:  []widget.Passage{p.proxyDetailsOfSelectedCard(c, r), rulePassage(c, r)},
		Remarks: []widget.Span{p.typedCardNumberOrHint(c, r)},
	}
	if r.TakesOneAnswer() {
		page.Intro = append(page.Intro, widget.NewPassage(widget.Plain.Span(rivalsLine(c, r))))
	}
	if !r.IsMotion() && !callsCardsForRival(r) {
		candidate := candidateSwitchLabel(c, r.Candidates[p.candidate])
		page.Intro = append(page.Intro, widget.NewPassage(widget.Strong.Span(candidate)))
	}
	if r.Demand != nil {
		hands := votes.ReplacedShowOfHandsSentence(c, *r.Demand, strconv.Itoa)
		page.Intro = append(page.Intro, widget.NewPassage(widget.Faint.Span(hands)))
	}
	if r.Poll[p.candidate].Totals == nil {
		page.List = p.cardTable(c, r)
	}
	return page
}

// runningTotalsSummary returns the votes for, against and abstaining so far in
// the poll r, and how many are still to come.
func (p *votingCardCursor) runningTotalsSummary(c *ui.Context, r *meeting.Round) widget.Summary {
	known, rest := r.KnownAndRemainingPollVotes(p.candidate)
	if side := r.Poll[p.candidate].Rest; side != tally.None {
		known = known.WithVotesAdded(side, rest)
	}
	s := widget.Summary{Text: name.Capitalise(c.T(text.Methods[meeting.Poll]))}
	if known.Sum() > 0 && !r.TakesOneAnswer() {
		s.Text = votes.DescribeVoteSplit(c, r.Weighting, known)
	}
	if waiting := r.CountCardsYetToVote(p.candidate); waiting > 0 {
		s.Extra = c.T(text.PollRemaining, waiting, r.Weighting.FormatVotes(c.Lang, rest))
	}
	return s
}

// typedCardNumberOrHint returns the voting card number that is being typed, or else a
// hint about the keys.
func (p *votingCardCursor) typedCardNumberOrHint(c *ui.Context, r *meeting.Round) widget.Span {
	switch {
	case r.Poll[p.candidate].Totals != nil:
		return widget.Plain.Span(c.T(text.PollTotalledHint))
	case callsCardsForRival(r) && rivalNamed(r, p.typed) != noRival:
		return widget.Strong.Span("› " + numberedRival(r, p.candidate))
	case callsCardsForRival(r), p.typed == "" && r.ByName:
		return widget.Faint.Span(c.T(pollHint(r)))
	case p.typed == "":
		return widget.Faint.Span(c.T(pollHint(r)) + " " + c.T(text.PollShortcutsHint))
	case p.checkTypedCardExists(r) != nil:
		return widget.Warning.Span("? " + c.T(text.PollCardTyped, p.typed))
	}
	return widget.Strong.Span("› " + c.T(text.PollCardTyped, p.typed))
}

// pollHint returns the text that says how to enter a card in the poll r.
func pollHint(r *meeting.Round) lang.Text {
	switch {
	case callsCardsForRival(r):
		return text.RivalNumberHint
	case r.TakesOneAnswer():
		return text.RivalCardsHint
	}
	return text.PollHint
}

// cardTable returns a table with a row for each voting card in the vote r. A
// row shows the card's number, its holder, its number of votes and how it voted
// on the selected candidate.
func (p *votingCardCursor) cardTable(c *ui.Context, r *meeting.Round) widget.Table {
	const numberWidth, answerWidth = 4, 36
	votesTitle := c.T(text.PollVotesColumn)
	votesWidth := max(widget.Width(votesTitle),
		len(r.Weighting.FormatVotes(c.Lang, r.InVotes.Voters))+r.Weighting.Decimals)
	return widget.Table{
		Columns: []widget.Column{
			{Header: c.T(text.PollCardColumn), Width: numberWidth, AlignRight: true},
			{Header: c.T(text.PollHolderColumn)},
			{Header: votesTitle, Width: votesWidth, AlignRight: true},
			{Header: c.T(text.PollAnswerColumn), Width: answerWidth},
		},
		Len:    len(r.Cards),
		Cursor: p.Index,
		Row: func(i int) widget.Row {
			card := r.Cards[i]
			answer := cardVoteLabel(c, r, p.candidate, card)
			return widget.Row{Cells: []string{
				strconv.Itoa(int(card.Number)), c.Meeting.CardHolderName(card),
				r.Weighting.FormatVotes(c.Lang, card.Votes),
				c.RenderTone(answer.Tone, answer.Text),
			}}
		},
	}
}

// cardVoteLabel returns a label, such as "✓ for", that shows how a voting card
// voted on the candidate at the given index. If no vote was entered, the label
// gives one of three reasons. The holder is a proxy whose votes are all fixed
// by instructions, or one answer was entered for all remaining cards, or the
// holder has yet to vote.
func cardVoteLabel(c *ui.Context, r *meeting.Round, candidate int, card meeting.Card) widget.Span {
	if label := rivalsOfCardLabel(c, r, card); r.TakesOneAnswer() && label.Text != "" {
		return label
	}

	s, entered := r.CardVotes(candidate, card)
	answer := widget.Plain.Span("/ " + votes.DescribeVoteSplit(c, r.Weighting, s))
	switch card.Votes {
	case s.For:
		answer = widget.Good.Span("✓ " + c.T(text.PollSides[tally.Agree]))
	case s.Against:
		answer = widget.Bad.Span("✗ " + c.T(text.PollSides[tally.Disagree]))
	case s.Abstain:
		answer = widget.Plain.Span("– " + c.T(text.PollSides[tally.None]))
	}
	switch {
	case card.Votes == 0:
		return widget.Faint.Span("– " + c.T(text.PollNoVotes))
	case entered && s.Sum() == 0:
		return widget.Plain.Span("○ " + c.T(text.PollNotVoted))
	case entered:
		return answer
	case card.UninstructedVotes() == 0:
		return widget.Faint.Span(c.T(text.PollAsInstructed, answer.Text))
	case r.Poll[candidate].Rest != tally.None:
		return widget.Faint.Span(c.T(text.PollCalculated, answer.Text))
	}
	return widget.Faint.Span("· " + c.T(text.PollWaiting))
}

// proxyDetailsOfSelectedCard returns lines of text about the selected voting card.
// They name the absent members whose votes the card carries, and give those
// members' voting instructions.
func (p *votingCardCursor) proxyDetailsOfSelectedCard(c *ui.Context, r *meeting.Round) (passage widget.Passage) {
	if len(r.Cards) == 0 || r.Poll[p.candidate].Totals != nil {
		return passage
	}
	const maxNames = 6
	card := r.Cards[p.Index]
	var principals []string
	for _, h := range card.Holdings {
		if name := c.Meeting.ProxyGiverOrHolderName(h.Principal); name != "" {
			principals = append(principals, name)
		}
	}
	if more := len(principals) - maxNames; more > 0 {
		principals = append(principals[:maxNames], c.T(text.OtherUnits, more))
	}
	if card.Instructed.Sum() > 0 {
		instructed := c.T(text.PollInstructed, votes.DescribeVoteSplit(c, r.Weighting, card.Instructed))
		passage.Lines = append(passage.Lines, widget.Plain.Span(instructed))
	}
	if len(principals) > 0 {
		held := c.T(text.PollHoldsFor, card.Number, strings.Join(principals, ", "))
		passage.Lines = append(passage.Lines, widget.Plain.Span(held))
	}
	return passage
}

// pollControlStrip returns the rows that the secretary sees below the
// audience's slide during r, a vote counted by voting cards. They show the
// selected card. If the secretary types a card number that does not exist, they
// show that number instead.
func (v *Screen) pollControlStrip(c *ui.Context, r *meeting.Round, title string) widget.ControlStrip {
	p := &v.poll
	if callsCardsForRival(r) {
		title = p.typedCardNumberOrHint(c, r).Text
	} else if !r.IsMotion() {
		title = candidateSwitchLabel(c, r.Candidates[p.candidate])
	}
	if r.Poll[p.candidate].Totals != nil || p.checkTypedCardExists(r) != nil {
		prompt := p.typedCardNumberOrHint(c, r)
		return widget.ControlStrip{Title: title, Line: c.RenderTone(prompt.Tone, prompt.Text)}
	}
	return widget.Page{List: p.cardTable(c, r)}.ToControlStrip(c.Frame, title)
}

// describePollTurnout returns a message to show when attendance changes during
// the poll r, a vote counted by voting cards. It says how many votes can now be
// cast, or that the change came too late to count.
func describePollTurnout(f widget.Frame, m *meeting.Meeting, r *meeting.Round) string {
	if added, changed := m.NewAndChangedVotingCards(r); len(added)+len(changed) > 0 {
		return f.T(text.TurnoutPollFixed)
	}
	return f.T(text.TurnoutPoll, r.Weighting.FormatVotes(f.Lang, r.InVotes.Voters))
}
