package meeting

import (
	"slices"

	"thuky/meeting/tally"
)

// A reweighing holds one vote as it was held, and as a correction of shares or proxies leaves it.
type reweighing struct{ held, corrected *Round }

// weighAgain returns b with the votes that its voting cards have in m. It returns nil if b copied
// no card's votes. original is the meeting before the correction.
func (m *Meeting) weighAgain(b Body, original *Meeting) Body {
	in := func(vote ID) reweighing { return reweighing{original.Round(vote), m.Round(vote)} }
	switch b := b.(type) {
	case CardVoted:
		return in(b.Round).cardVote(b)
	case PapersIssued:
		if w := in(b.Round); w.hasPaperForEachCard(b) && int(m.Asked(w.corrected).CountCardsWithVotes()) == b.Issued {
			b.Votes = m.Asked(w.corrected).InVotes.Voters
		}
		return b
	case PaperSealed:
		b.PaperVotes, b.Pile = in(b.Round).paper(b.PaperVotes), in(b.Round).pile(b.Pile)
		return b
	case PaperRecounted:
		b.PaperVotes, b.Pile = in(b.Round).paper(b.PaperVotes), in(b.Round).pile(b.Pile)
		return b
	case PaperMended:
		b.PaperVotes = in(b.Round).paper(b.PaperVotes)
		return b
	case DifferenceSettled:
		b.PaperVotes = in(b.Round).paper(b.PaperVotes)
		return b
	}
	return nil
}

// card returns the card with the given number before and after the correction. It reports false
// if either vote lacks it, or if it has passed to another member.
func (w reweighing) card(number CardNumber) (was, now *Card, found bool) {
	if w.held == nil || w.corrected == nil {
		return nil, nil, false
	}
	was, now = w.held.Card(number), w.corrected.Card(number)
	return was, now, was != nil && now != nil && was.Holder.Unit == now.Holder.Unit
}

// cardVote returns b with the corrected votes of its card, unless its holder split them.
func (w reweighing) cardVote(b CardVoted) CardVoted {
	was, now, found := w.card(b.Card)
	if !found {
		return b
	}
	if was.UninstructedVotes() == 0 && b.Split == was.Instructed { // the holder chose no side
		b.Split = now.Instructed
		return b
	}
	for _, side := range []tally.Mark{tally.Agree, tally.Disagree, tally.None} {
		if b.Split == was.VotesIfHolderChooses(side) {
			b.Split = now.VotesIfHolderChooses(side)
			break
		}
	}
	return b
}

// paper returns v with the corrected votes of its card, if it names one.
func (w reweighing) paper(v PaperVotes) PaperVotes {
	if _, now, found := w.card(v.Card); found {
		v.Votes = now.Votes
	}
	return v
}

func (w reweighing) pile(papers []PaperVotes) (weighed []PaperVotes) {
	for _, v := range papers {
		weighed = append(weighed, w.paper(v))
	}
	return weighed
}

// hasPaperForEachCard reports whether b issued the votes of all cards, and every ballot paper was
// then entered by its card.
func (w reweighing) hasPaperForEachCard(b PapersIssued) bool {
	if w.held == nil || w.corrected == nil || !w.held.Rule.Weighted {
		return false
	}
	lacksCard := func(p Paper) bool { return p.Card == 0 }
	return b.Votes == w.held.InVotes.Voters && w.held.Totals == nil && !slices.ContainsFunc(w.held.Papers, lacksCard)
}
