package polling

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
)

// VotingCards returns the cards that members and proxy holders raise to vote.
// Each shows the card's number and its holder's votes in large type. It returns
// nil if the meeting gives every member one vote, or if nobody has any.
func VotingCards(m *meeting.Meeting) []document.Document {
	if !m.IsWeighted() {
		return nil
	}
	w := newWriter(m)
	for _, c := range m.VotingCardsToPrepare() {
		if c.Votes > 0 && c.Holder != (meeting.Party{}) {
			w.writeVotingCard(c)
		}
	}
	if len(w.Body) == 0 {
		return nil
	}
	return []document.Document{w.NewCutOuts(w.Localise(lang.Text{"Thẻ biểu quyết", "Voting cards"}), w.Body)}
}

// writeVotingCard writes the card c, which a voter raises to vote. The page is
// meant to be folded, so that both the voter and the tellers (vote counters)
// can read it.
func (w *writer) writeVotingCard(c meeting.Card) {
	const maxNamed = 2 // more would not fit
	holder := w.memberLabel(c.Holder)
	var principals []string
	named := map[meeting.Party]bool{} // a member may have given a proxy for each of several items
	for _, h := range c.Holdings {
		if !named[h.Principal] {
			principals, named[h.Principal] = append(principals, w.memberLabel(h.Principal)), true
		}
	}
	if len(principals) > maxNamed {
		principals = []string{w.FormatMemberCount(len(principals))}
	}
	if len(principals) > 0 {
		holder = w.Localise(lang.Text{"%s, biểu quyết thay %s", "%s, proxy for %s"}, holder,
			strings.Join(principals, "; "))
	}

	below := []string{holder, w.M.Info.Organisation, w.Date(w.M.Info.Start)}
	if w.M.Info.LacksOrganisation() {
		below = []string{holder, w.Date(w.M.Info.Start)}
	}

	format := lang.Text{"Số %d: %s phiếu", "No. %d: %s vote(s)"}
	always, most := w.votesOnCard(c)
	if most > always {
		format = lang.Text{"Số %d: tối đa %s phiếu", "No. %d: up to %s vote(s)"}
	}
	w.WriteBlocks(document.Plate{
		Name:  w.Localise(format, int(c.Number), w.FormatVotes(most)),
		Below: strings.Join(below, " – "),
	})
}

// votesOnCard returns the votes that the card c carries throughout the meeting,
// and the most that it carries under any agenda item. They differ if a proxy
// covers only one item or vote.
func (w *writer) votesOnCard(c meeting.Card) (always, most meeting.Votes) {
	always = c.Votes
	byItem, extra := map[meeting.ID]meeting.Votes{}, meeting.Votes(0)
	for _, h := range c.Holdings {
		item := h.Item
		if r := w.M.Round(h.Round); r != nil {
			item = r.Item
		} else if item == "" {
			continue
		}
		always -= h.Votes
		byItem[item] += h.Votes
		extra = max(extra, byItem[item])
	}
	return always, always + extra
}

// memberLabel returns the name of the person or organisation p. If p is a
// person on the member list, their job title or apartment (in a residents'
// meeting) follows the name.
func (w *writer) memberLabel(p meeting.Party) string {
	if u := w.M.Unit(p.Unit); u != nil {
		return u.Label()
	}
	return p.Name
}
