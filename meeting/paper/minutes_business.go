package paper

import (
	"slices"
	"strconv"
	"time"

	"thuky/meeting"
)

// businessEntries returns the entries for what happened under an item. One that
// never began can have only a note, and speeches that were added afterwards.
func (w *writer) businessEntries(it *meeting.Item) []Entry {
	if len(it.Spans) > 0 {
		return w.contentEntries(it.ID)
	}
	return append(w.noteEntries(it, nil), w.speechEntries(it.ID)...)
}

// contentEntries returns everything that happened during item in time order,
// followed by the pledge. An empty item stands for the time outside any item.
func (w *writer) contentEntries(item meeting.ID) []Entry {
	it, outcomes := w.m.Item(item), w.outcomeEntries(item)
	entries := slices.Concat(w.noteEntries(it, outcomes), w.speechEntries(item), outcomes)
	slices.SortStableFunc(entries, func(a, b Entry) int { return a.at.Compare(b.at) })
	if it != nil {
		entries = slices.Concat(entries, w.unfilledOfficesEntries(item, happening),
			w.unvotedMotionEntries(it, happening))
	}
	return append(entries, withBlocks([]Entry{
		w.newEntry("tellers/names", source{}, func() { w.writeTellersIfUnnamed(item, entries) }),
		w.newEntry("pledge/commitments", source{}, func() { w.writeCommitments(item) }),
		w.newEntry("pledge/signers", source{}, func() { w.writePledgeSigners(item) }),
	})...)
}

// withBlocks returns the entries that have generated text, modifying the slice.
// Entries whose key does not name an item need it, so that only one item has the
// key.
func withBlocks(entries []Entry) []Entry {
	return slices.DeleteFunc(entries, func(e Entry) bool { return e.Generated == nil })
}

// noteEntries returns the entry for the note of the item, if there is one. The
// note introduces the item's outcomes, although it is often typed after them.
func (w *writer) noteEntries(it *meeting.Item, outcomes []Entry) []Entry {
	if it == nil || asClause(it.Note) == "" {
		return nil
	}
	at := it.Noted
	for _, e := range outcomes {
		if e.at.Before(at) {
			at = e.at
		}
	}
	return []Entry{w.newEntry(meeting.NoteKey(it.ID), source{at: at}, func() { w.writeNote(it.Note) })}
}

// unfilledOfficesEntries returns the entry for the offices that were not filled,
// if it belongs under item.
func (w *writer) unfilledOfficesEntries(item meeting.ID, role role) []Entry {
	return withBlocks([]Entry{
		w.newEntry("offices/unfilled", source{role: role}, func() { w.writeUnfilledOffices(item) }),
	})
}

// sentenceEntry returns an entry of one paragraph, for something that happened at
// the given time.
func (w *writer) sentenceEntry(key meeting.EntryKey, at time.Time, text string) Entry {
	return w.newEntry(key, source{at: at}, func() { w.writeParagraph(text) })
}

// indexedKey returns the key of a fact that has no ID, but an index in a list of
// the meeting.
func indexedKey(list meeting.EntryKey, index int) meeting.EntryKey {
	return list + meeting.EntryKey("/"+strconv.Itoa(index))
}

// outcomeEntries returns the entries for everything in item except its speeches
// and note.
func (w *writer) outcomeEntries(item meeting.ID) []Entry {
	entries := slices.Concat(w.chairHandoverEntries(item), w.untimedEntries(item), w.membershipEntries(item),
		w.interestEntries(item), w.nominationChangeEntries(item), w.voteEntries(item))
	gathered := w.gathersConclusions()
	for _, d := range w.m.Decisions {
		if d.Round == "" && w.m.DecidedUnder(d) == item && (!gathered || w.onlyApprovesMinutes(d)) {
			entries = append(entries,
				w.newEntry(meeting.DecisionKey(d.ID), source{at: d.At}, func() { w.writeUnvotedDecision(d) }))
		}
	}
	if gathered {
		return entries
	}
	return append(entries, w.actionEntries(item)...)
}

// untimedEntries returns the roll call, earlier meetings' actions, scores and
// nominations that belong under item. They have no time, so they sort before the
// votes, decisions and actions.
func (w *writer) untimedEntries(item meeting.ID) []Entry {
	entries := []Entry{
		w.newEntry("roll-call/result", source{}, func() { w.writeRollCallResult(item) }),
		w.newEntry("actions/earlier", source{}, func() { w.writeEarlierActions(item) }),
	}
	if !w.forReading {
		entries = append(entries, w.newEntry("scores/ranking", source{}, func() { w.writeScoreRanking(item) }))
		entries = append(entries, w.nominationEntries(item)...)
	}
	return withBlocks(entries)
}

// voteEntries returns the entries for the votes under item. An amendment is part
// of the entry of its motion.
func (w *writer) voteEntries(item meeting.ID) (entries []Entry) {
	for _, r := range w.m.Rounds {
		if r.Amends == "" && w.m.VotedUnder(r) == item && !w.isListedInConclusions(r) {
			entries = append(entries,
				w.newEntry(meeting.VoteKey(r.ID), source{at: r.Opened, round: r}, func() { w.writeVote(r) }))
		}
	}
	return entries
}

// actionEntries returns the entries for the actions under item. Until the
// secretary types in the item or orders it, consecutive actions from the same
// person stay together, even if a vote came between them.
func (w *writer) actionEntries(item meeting.ID) (entries []Entry) {
	ordered := w.m.IsOrdered(meeting.ItemSection(item))
	if item == "" {
		ordered = w.m.IsOrdered(meeting.OtherSection)
	}
	for _, group := range w.actionsByAssigner(func(d *meeting.Directive) bool { return w.itemForAction(d) == item }) {
		for _, d := range group {
			timed := group[0]
			if ordered {
				timed = d
			}
			at := timed.At
			if timed.Item != item { // the action was recorded during another item
				at = w.m.Head().At
			}
			entries = append(entries, w.actionEntry(d, at))
		}
	}
	return entries
}

// itemForAction returns the agenda item under which the action d appears.
// Vietnamese minutes gather actions under the senior guest's address. An action
// agreed by an English meeting or a congress stays in the item where it was
// recorded.
func (w *writer) itemForAction(d *meeting.Directive) meeting.ID {
	if w.isVietnamese() && !w.isCongressOwnAction(d) {
		return w.m.Belongs(d.Item, meeting.Directing)
	}
	return d.Item
}

// ToldUnder returns the agenda item under which the minutes show the decision
// d. It may differ from the item during which d was recorded.
func ToldUnder(m *meeting.Meeting, d *meeting.Decision) meeting.ID { return m.DecidedUnder(d) }
