package votes

import (
	"slices"

	"thuky/meeting"
)

// This file says under which agenda item a document reports a vote.

// ReportedUnder returns the agenda item under which the document reports the vote r, unless the
// secretary has moved it. Only concise minutes depart from the order of events.
func (w *Writer) ReportedUnder(r *meeting.Round) meeting.ID {
	if w.style() == conciseMinutes {
		return w.M.ItemForResult(r)
	}
	return w.M.VotedUnder(r)
}

// PrintedUnder is like [Writer.ReportedUnder], but in concise minutes it follows a vote that the
// secretary has moved. It returns "" if she moved r out of the agenda items.
func (w *Writer) PrintedUnder(r *meeting.Round) meeting.ID {
	if section := w.M.SectionOf(meeting.VoteKey(r.ID)); section != "" && w.followsMoves() {
		return section.AgendaItemID()
	}
	return w.ReportedUnder(r)
}

// followsMoves reports whether the subheadings of elections suit the places to which the secretary
// has moved them.
func (w *Writer) followsMoves() bool {
	return w.style() == conciseMinutes
}

// sharesHeading reports whether the election r stands under the subheading of another of its rounds.
func (w *Writer) sharesHeading(r *meeting.Round) bool {
	if !w.followsMoves() {
		first := w.FirstRound(w.M.Election(r.Election))
		return first != r && first.Item == r.Item
	}
	above := w.electionAbove(r)
	return above != nil && above.Election == r.Election
}

// electionAbove returns the round of an election or award that last precedes r in its section of the
// minutes, or nil if there is none.
func (w *Writer) electionAbove(r *meeting.Round) (above *meeting.Round) {
	order := w.M.EntryOrderInSection(w.sectionOf(r))
	position := func(x *meeting.Round) int {
		if at := slices.Index(order, meeting.VoteKey(x.ID)); at >= 0 {
			return at
		}
		return len(order) + slices.Index(w.M.Rounds, x)
	}

	for _, x := range w.M.Rounds {
		if x.IsMotion() || w.sectionOf(x) != w.sectionOf(r) || position(x) >= position(r) {
			continue
		}
		if above == nil || position(x) > position(above) {
			above = x
		}
	}
	return above
}

// sectionOf returns the section of the minutes that has the report of the vote r.
func (w *Writer) sectionOf(r *meeting.Round) meeting.SectionID {
	if section := w.M.SectionOf(meeting.VoteKey(r.ID)); section != "" {
		return section
	}
	return meeting.ItemSection(w.ReportedUnder(r))
}

// hasOtherElection reports whether it is the own item of an election, other than that of r, which has
// had a vote under any item. The item's name may then mention both.
func (w *Writer) hasOtherElection(it *meeting.Item, r *meeting.Round) bool {
	return w.followsMoves() && w.M.StoresPlan() && slices.ContainsFunc(w.M.Elections, func(e *meeting.Election) bool {
		return e.ID != r.Election && w.FirstRound(e) != nil && w.M.ItemAboutElection(meeting.Balloting, e) == it.ID
	})
}
