package vote

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// Under a weighted rule, the entry of each ballot paper begins with its card number
// or its votes. This file has that step.

// needsVotes reports whether the ballot paper p of r still lacks its card or votes.
func needsVotes(r *meeting.Round, p meeting.Paper) bool {
	return r.Rule.Weighted && p.Votes == 0 && p.Spoiled == ""
}

// hidesMarks reports whether the audience must not see the marks on the ballot papers
// of r. The marks on a weighted paper would show how its holder voted.
func hidesMarks(r *meeting.Round) bool { return r.Sealed || r.Rule.Weighted }

// formatVotes formats a number of votes in r for the screen.
func formatVotes(c *ui.Context, r *meeting.Round, n meeting.Votes) string {
	return r.FormatVotes(c.Lang, int(n))
}

// parseVotes parses a typed number of votes in r. An empty text is 0.
func parseVotes(c *ui.Context, r *meeting.Round, typed string) (meeting.Votes, error) {
	switch {
	case typed == "":
		return 0, nil
	case !r.Rule.Weighted:
		return meeting.Weighting{}.ParseVotes(c.Lang, typed)
	}
	return r.Weighting.ParseVotes(c.Lang, typed)
}

// cardActions returns the actions that take the card number of the new ballot paper
// p. The caller supplies the action for Enter once every paper has been entered.
func (v *Screen) cardActions(c *ui.Context, r *meeting.Round, p meeting.Paper, whenDone ui.Action) []ui.Action {
	const maxCardDigits = 6
	typeDigit := ui.Action{Keys: digitKeys, HideFromHelp: true, DoKey: func(key string) request.Request {
		if len(v.entry.typedCard) < maxCardDigits {
			v.entry.typedCard += key
		}
		return nil
	}}
	erase := ui.Action{Keys: []string{"backspace"}, HideFromHelp: true, Do: func() request.Request {
		v.entry.typedCard = v.entry.typedCard[:max(0, len(v.entry.typedCard)-1)]
		return nil
	}}
	byVotes := v.cardOrVotesAction(c, r, p)
	enter := ui.Action{Keys: []string{"enter"}, Name: text.CardAccept, Do: func() request.Request {
		return v.acceptTypedCard(c, r, p)
	}}
	switch {
	case v.entry.typedCard != "":
	case allPapersEntered(r, p) || allPapersRecounted(r, p):
		enter = whenDone
	default:
		enter.Do = func() request.Request { return ui.Notify{Text: c.T(text.CardPrompt, p.Number)} }
	}
	return slices.Concat([]ui.Action{enter}, pileActions(c, r), []ui.Action{byVotes, typeDigit, erase})
}

// acceptTypedCard returns a request that gives the ballot paper p the card whose
// number was typed. A refusal appears in a dialog, which absorbs any marks that the
// user types ahead. If the card is in the first count, the dialog offers to correct it.
func (v *Screen) acceptTypedCard(c *ui.Context, r *meeting.Round, p meeting.Paper) request.Request {
	votes, err := parseCardOrVotes(c, r, v.entry.typedCard, "")
	v.entry.typedCard = ""
	if err == nil {
		err = r.CheckCards(0, votes)
	}
	switch {
	case err == nil:
		return v.setVotes(c, r, p, votes)
	case errors.Is(err, meeting.ErrCardEntered) && !r.Recounting():
		earlier := 1 + slices.IndexFunc(r.Papers, func(x meeting.Paper) bool { return x.Card == votes.Card })
		correct := request.Call(func() { v.openEarlierPaper(r, earlier) })
		return ui.OpenDialog{Dialog: dialog.NewConfirm(c.Clock, c.T(text.CardNumberLabel), []string{c.Explain(err)},
			c.T(text.PaperCorrect), correct)}
	}
	return ui.OpenDialog{Dialog: dialog.NewMessage(c.T(text.CardNumberLabel), c.Explain(err))}
}

// setVotes returns a request that gives the ballot paper p a card and votes. On a new
// cumulative paper, it then asks how those votes are divided.
func (v *Screen) setVotes(c *ui.Context, r *meeting.Round, p meeting.Paper, votes meeting.PaperVotes) request.Request {
	p.Card, p.Votes = votes.Card, votes.Votes
	save := ui.WithContext(func(c *ui.Context) request.Request { return v.saveMarks(c, r, p) })
	if !r.BallotType().Entry().Amounts || !isUnmarked(p) {
		return save
	}
	return request.Batch{save, ui.BuildDialog(func() dialog.Dialog { return v.amountsForm(c, r, p) })}
}

// cardOrVotesAction returns the action that sets or changes the card or the votes of
// the ballot paper p in a form.
func (v *Screen) cardOrVotesAction(c *ui.Context, r *meeting.Round, p meeting.Paper) ui.Action {
	return ui.DialogAction([]string{"="}, text.CardOrVotes, nil, func() dialog.Dialog {
		v.entry.typedCard = ""
		card := dialog.Field{Label: text.CardNumberLabel, SkipInitialFocus: p.Card == 0}
		votes := dialog.Field{Label: text.CardVotesLabel, Hint: c.T(text.CardVotesHint), SkipInitialFocus: p.Card != 0}
		if p.Card != 0 {
			card.Value = strconv.Itoa(int(p.Card))
		} else if p.Votes != 0 {
			votes.Value = formatVotes(c, r, p.Votes)
		}
		replaced := ui.OrZero(v.entry.earlier).Number
		return dialog.NewForm(c.T(text.PaperNext, p.Number), []dialog.Field{card, votes}, c.Explain,
			func(values []string) (request.Request, error) {
				typed, err := parseCardOrVotes(c, r, values[0], values[1])
				if err != nil {
					return nil, err
				}
				return v.setVotes(c, r, p, typed), r.CheckCards(replaced, typed)
			})
	})
}

// parseCardOrVotes returns the card and votes of a ballot paper of r, given its typed
// card number, its typed votes, or both. It does not check that they fit the vote.
func parseCardOrVotes(c *ui.Context, r *meeting.Round, card, votes string) (v meeting.PaperVotes, err error) {
	if v.Votes, err = parseVotes(c, r, votes); err != nil {
		return v, err
	}
	if card != "" {
		number, err := ui.ParseInt(card)
		if err != nil {
			return v, err
		}
		v.Card = meeting.CardNumber(number)
	}
	if found := r.Card(v.Card); found != nil && v.Votes == 0 {
		v.Votes = found.Votes
	}
	if v.Votes == 0 && (v.Card == 0 || r.Card(v.Card) != nil) {
		return v, &meeting.Refusal{Why: meeting.ErrVotesNeeded}
	}
	return v, nil
}

// typedCardLine returns the card number that is being typed, followed by the holder
// and votes of that card if it is in the vote r.
func (v *Screen) typedCardLine(c *ui.Context, r *meeting.Round) string {
	if v.entry.typedCard == "" {
		return c.Theme.Warn.Render(c.T(text.CardHint))
	}
	line := c.T(text.CardBeingTyped, v.entry.typedCard)
	number, _ := strconv.Atoi(v.entry.typedCard) // it has only a few digits
	if card := r.Card(meeting.CardNumber(number)); card != nil {
		line = ui.JoinParts(line, c.T(text.PaperCarries, formatVotes(c, r, card.Votes)), c.Meeting.CardName(*card))
	}
	return c.Theme.Strong.Render(line)
}

// describeVotes returns the card and votes of a ballot paper of r, or "" if it has none.
func describeVotes(c *ui.Context, r *meeting.Round, v meeting.PaperVotes) string {
	var card, votes string
	if v.Card != 0 {
		card = c.T(text.PaperCard, v.Card)
	}
	if v.Votes != 0 {
		votes = c.T(text.PaperCarries, formatVotes(c, r, v.Votes))
	}
	return ui.JoinParts(card, votes)
}

// weightedIssueForm returns the form for the numbers of ballot papers and votes that
// were issued in the weighted vote r.
func weightedIssueForm(c *ui.Context, r *meeting.Round) dialog.Dialog {
	papers, votes := r.CardsWithVotes(), r.InVotes.Voters
	hint := strings.TrimSpace(c.T(text.IssuedCardsHint, papers, formatVotes(c, r, votes)) + " " +
		traceableWarning(c, r))
	if r.IssuedVotes > 0 {
		papers, votes = tally.Papers(*r.Issued), r.IssuedVotes
	}
	return c.NewForm(c.T(text.IssueEdit), []dialog.Field{
		{Label: text.IssuedLabel, Value: strconv.Itoa(int(papers)), Hint: hint},
		{Label: text.IssuedVotesLabel, Value: formatVotes(c, r, votes), Hint: hint},
	}, func(values []string) (_ meeting.Body, err error) {
		b := meeting.PapersIssued{Round: r.ID}
		if b.Issued, err = ui.ParseInt(values[0]); err != nil {
			return nil, &dialog.FieldError{Field: 0, Err: err}
		}
		if b.Votes, err = parseVotes(c, r, values[1]); err != nil {
			return nil, &dialog.FieldError{Field: 1, Err: err}
		}
		return b, nil
	})
}

// traceableWarning returns a warning that the votes on some ballot papers of r
// identify their voters, or "" if they do not.
func traceableWarning(c *ui.Context, r *meeting.Round) string {
	if n := r.TraceablePapers(); n > 0 {
		return c.T(text.TraceableWarning, n, r.CardsWithVotes())
	}
	return ""
}

// votesBalanceLine returns the votes that were issued and returned according to the
// result v of r, or "" unless r is a weighted secret vote.
func votesBalanceLine(c *ui.Context, r *meeting.Round, v tally.Verdict) string {
	if v.Votes == nil || v.Votes.Issued == nil {
		return ""
	}
	return c.T(text.VotesPileLine,
		formatVotes(c, r, *v.Votes.Issued), formatVotes(c, r, v.Votes.Returned), formatVotes(c, r, v.Votes.Valid))
}
