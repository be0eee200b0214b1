package polling

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/tally"
)

// This file prints ballot papers for voters who have different numbers of votes.
// Each such paper belongs to one voting card, and so has a page of its own.

// ballotPagesForVotingCards returns printable ballot papers: one for each
// voting card that has votes, and one blank spare. A voting card is a numbered
// card that shows how many votes its holder may cast. Each page has the card's
// number and votes, the given content, and a line for a signature.
//
// The cards are those of the vote r. Before the vote opens, pass nil to use
// [meeting.Meeting.VotingCardsToPrepare].
func ballotPagesForVotingCards(
	m *meeting.Meeting, r *meeting.Round, rule tally.Rule, content []document.Block,
) (body []document.Block) {
	cards := m.VotingCardsToPrepare()
	if r != nil {
		cards = r.Cards
	}
	w := newWriter(m)
	signature := w.Localise(lang.Text{"Người bỏ phiếu ký tên: %s", "Voter's signature: %s"}, strings.Repeat(blank, 3))
	content = append(slices.Clip(content), document.Text(signature))
	for _, c := range cards {
		if c.Votes > 0 {
			body = append(body, slices.Concat(w.votingCardBallotHeading(&c, rule), content,
				[]document.Block{document.Break{}})...)
		}
	}
	return slices.Concat(body, w.votingCardBallotHeading(nil, rule), content)
}

// votingCardBallotHeading returns the lines at the top of the ballot paper for
// the voting card c: the card's number, its holder and how many votes they may
// cast. If c is nil, the lines have blanks to fill in by hand.
func (w *writer) votingCardBallotHeading(c *meeting.Card, rule tally.Rule) []document.Block {
	number, holder, votes, total := blank, blank+blank, blank, blank
	if c != nil {
		number, holder = strconv.Itoa(int(c.Number)), prose.TextOrBlankField(w.M.CardHolderName(*c))
		votes = w.M.Weighting.FormatVotes(w.Lang(), c.Votes)
		total = w.M.Weighting.FormatVotes(w.Lang(), rule.CumulativeVotesAllowed(tally.Paper{Votes: c.Votes}))
	}
	weight := w.Localise(lang.Text{"Số phiếu biểu quyết: %s", "Votes: %s"}, votes)
	if rule.Paper == tally.Cumulative {
		weight = w.Localise(lang.Text{
			"Tổng số phiếu bầu: %s phiếu biểu quyết × %d vị trí = %s", "Votes to give: %s × %d seat(s) = %s",
		}, votes, rule.Quota, total)
	}
	return []document.Block{
		prose.Centred(document.Run{Text: w.Localise(lang.Text{"Thẻ số %s: %s", "Card %s: %s"}, number, holder)}),
		prose.Centred(document.Run{Text: weight, Bold: true}),
		prose.Centred(document.Run{Text: w.Localise(notSecretNotice), Italic: true}),
	}
}

var notSecretNotice = lang.Text{
	"Người kiểm phiếu biết được phiếu này là của ai.", "The tellers can see whose ballot paper this is.",
}
