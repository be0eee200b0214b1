package minutes

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// writeChairsInTurn writes who took the chair in turn, if it changed hands. Each item reports its own
// handovers, but a confidential item hides them.
func (w *writer) writeChairsInTurn() {
	if len(w.M.Handovers) == 0 {
		return
	}

	turns := w.turnsInChair()
	if len(turns) == 1 { // the line for the chair says as much
		return
	}

	chairs := prose.TextOrBlankField(prose.JoinSemicolons(w.chairsInOrder(turns)))
	w.WriteLabelled(w.Localise(lang.Text{"Điều hành", "In the chair"}), prose.AsSentence(chairs))
}

// openingChairs returns the chairs who presided from the start. It returns nil if the only chair
// first took the chair during the meeting.
func (w *writer) openingChairs() []meeting.Officer {
	chairs := w.M.OfficersAttending(meeting.Chair)
	if len(chairs) != 1 || len(w.M.Handovers) == 0 || w.isTypedOver(entrykey.Handovers) {
		return chairs
	}

	chair := prose.SpacedWords(cmp.Or(chairs[0].Person.Name, chairs[0].Person.Office))
	if strings.HasSuffix(prose.SpacedWords(w.M.Handovers[0].Who), chair) {
		return nil
	}
	return chairs
}

// turnsInChair returns the handovers, preceded by a turn without a time for the opening chairs, if
// any. That turn has a blank in place of a name if the chair has yet to be named.
func (w *writer) turnsInChair() []meeting.Handover {
	var first []string
	for _, o := range w.openingChairs() {
		first = append(first, w.PersonForDocument(o.Person).Called())
	}
	if first == nil && len(w.M.OfficersAttending(meeting.Chair)) > 0 {
		return w.M.Handovers
	}
	return append([]meeting.Handover{{Who: prose.TextOrBlankField(w.JoinNames(first))}}, w.M.Handovers...)
}

// chairsInOrder returns a clause for each turn, such as "Ada" and "then Cy".
func (w *writer) chairsInOrder(turns []meeting.Handover) []string {
	clauses := []string{w.ShortNameForSentence(turns[0].Who)}
	for _, turn := range turns[1:] {
		clauses = append(clauses, w.Localise(lang.Text{"sau đó là %s", "then %s"}, w.ShortNameForSentence(turn.Who)))
	}
	return clauses
}

// minutesEntriesForChairHandovers returns an entry for each time that another
// person took the chair during an agenda item. A handover that precedes all of
// the item's nominations gets the zero time, so that it sorts before their
// list, which has no time either.
func (w *writer) minutesEntriesForChairHandovers(item meeting.ID) (entries []Entry) {
	var nominated []time.Time
	for _, e := range w.M.Elections {
		if i := slices.IndexFunc(e.ListChanges, func(c meeting.ListChange) bool { return c.Item == item }); i >= 0 {
			nominated = append(nominated, e.ListChanges[i].At)
		}
	}
	for i, h := range w.M.Handovers {
		key := entryKeyWithIndex(entrykey.Handover, i)
		if h.Item != item || (w.hasTypedHandover(h) && !w.isTypedOver(key)) {
			continue
		}
		text := w.FormatTextWithTimeIfKnown(prose.TimedText{
			Timed:   lang.Text{"%s điều hành từ %s.", "%s took the chair at %s."},
			Untimed: lang.Text{"%s nhận điều hành.", "%s took the chair."},
		}, h.At, prose.UpperFirst(w.ShortNameForSentence(h.Who)))
		at := h.At
		if len(nominated) > 0 && !slices.ContainsFunc(nominated, h.At.After) {
			at = time.Time{}
		}
		entries = append(entries, w.newParagraphEntry(key, at, text))
	}
	return entries
}

// hasTypedHandover reports whether concise minutes leave h to a sentence that the secretary typed under
// its item, such as "Cllr Marsh took the chair".
func (w *writer) hasTypedHandover(h meeting.Handover) bool {
	names := strings.Fields(h.Who)
	if !w.concise || len(names) == 0 {
		return false
	}

	sentence := names[len(names)-1] + w.ChooseByLanguage(" nhận điều hành", " took the chair")
	return strings.Contains(w.wordsUnder(h.Item, nil), prose.SpacedWords(sentence))
}
