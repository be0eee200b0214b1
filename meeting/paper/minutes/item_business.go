package minutes

import (
	"slices"
	"time"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/votes"
)

// minutesEntriesForItem returns the entries of the minutes for what happened
// under an agenda item. If the item never began, the entries cover only its
// note, any speeches that the secretary entered afterwards, and the postponement of
// its elections.
func (w *writer) minutesEntriesForItem(it *meeting.Item) []Entry {
	if w.omitsConfidentialItem(it) {
		return w.minutesEntriesForClosedSession(it)
	}
	if len(it.Spans) > 0 {
		return append(w.minutesEntriesForRetiredPassage("opening/"+meeting.EntryKey(it.ID), time.Time{}),
			w.minutesEntriesInTimeOrder(it.ID)...)
	}
	return slices.Concat(w.minutesEntriesForAgendaItemNote(it, nil), w.minutesEntriesForEarlierActions(it.ID),
		w.minutesEntriesForSpeeches(it.ID), w.minutesEntriesForPostponements(it.ID),
		w.minutesEntriesForVacancies(it.ID))
}

// minutesEntriesInTimeOrder returns the passages of the minutes for everything
// that happened during an agenda item, in time order. Any signing of the
// members' pledge comes last. If item is "", it returns what happened outside
// all agenda items.
func (w *writer) minutesEntriesInTimeOrder(item meeting.ID) []Entry {
	it, outcomes := w.M.Item(item), w.entriesForItemExceptSpeechesAndNote(item)
	entries := slices.Concat(w.minutesEntriesForAgendaItemNote(it, outcomes), w.minutesEntriesForSpeeches(item),
		outcomes)
	slices.SortStableFunc(entries, func(a, b Entry) int { return a.at.Compare(b.at) })
	entries = w.withTellersBeforeFirstBallot(item, entries)
	if it != nil {
		entries = slices.Concat(entries, w.minutesEntriesForUnfilledOffices(item, placeAtEnd),
			w.minutesEntriesForUnvotedMotions(it, placeAtEnd))
	}
	if item != "" && w.itemAbout(meeting.Tellers) == item {
		entries = append(entries, w.minutesEntriesForTellers(item, entries)...)
	}
	return append(entries, withoutEmptyEntries([]Entry{
		w.newMinutesEntry(entrykey.PledgeCommitments, entrySource{}, func() { w.writePledgeCommitments(item) }),
		w.newMinutesEntry(entrykey.PledgeSigners, entrySource{}, func() { w.writePledgeSigners(item) }),
	})...)
}

// minutesEntriesForAgendaItemNote returns the passage of the minutes for an
// agenda item's note, or nil if there is no note.
//
// The note should appear before the passages in votesAndDecisions, but the
// secretary often types it last. The note's passage therefore gets the earliest
// time among the note and those passages.
func (w *writer) minutesEntriesForAgendaItemNote(item *meeting.Item, votesAndDecisions []Entry) []Entry {
	if item == nil || prose.AsClause(item.Note) == "" {
		return nil
	}
	at := item.Noted
	for _, e := range votesAndDecisions {
		if e.at.Before(at) {
			at = e.at
		}
	}
	return []Entry{w.newMinutesEntry(meeting.NoteKey(item.ID), entrySource{at: at}, func() { w.WriteNote(item.Note) })}
}

// newParagraphEntry returns a passage of the minutes with a single paragraph,
// which contains the given text. The given time decides where the passage is
// sorted among the others.
func (w *writer) newParagraphEntry(key meeting.EntryKey, at time.Time, text string) Entry {
	return w.newMinutesEntry(key, entrySource{at: at}, func() { w.WriteParagraph(text) })
}

// entriesForItemExceptSpeechesAndNote returns the passages of the minutes that
// report an agenda item's votes, decisions, assigned tasks and other facts. It
// leaves out the speeches and the secretary's note on the item.
func (w *writer) entriesForItemExceptSpeechesAndNote(item meeting.ID) []Entry {
	entries := slices.Concat(w.minutesEntriesForChairHandovers(item), w.minutesEntriesBeforeVotes(item),
		w.minutesEntriesForMembershipChanges(item), w.minutesEntriesForRecounts(item),
		w.minutesEntriesForDeclaredInterests(item), w.minutesEntriesForNomineeChanges(item),
		w.minutesEntriesForPostponements(item), w.minutesEntriesForVacancies(item), w.minutesEntriesForVotes(item))
	gathered := w.listsDecisionsAtEnd()
	for _, d := range w.M.Decisions {
		if d.Round != "" || ToldUnder(w.M, d) != item || w.isTypedLine(meeting.DecisionKey(d.ID)) {
			continue
		}
		if (!gathered || w.onlyApprovesMinutes(d)) && !w.isPrintedOnlyInConclusions(d) {
			entries = append(entries,
				w.newMinutesEntry(meeting.DecisionKey(d.ID), entrySource{at: d.At}, func() {
					w.writeDecisionWithoutVote(d)
				}))
		}
	}
	if gathered {
		return entries
	}
	return append(entries, w.minutesEntriesForActions(item)...)
}

// minutesEntriesBeforeVotes returns the passages that come first under an
// agenda item in the minutes. They cover the roll call, actions assigned at
// earlier meetings, scores and nominations. Only nominations have a time, so
// the others sort before the item's votes, decisions and new actions.
func (w *writer) minutesEntriesBeforeVotes(item meeting.ID) []Entry {
	entries := []Entry{
		w.newMinutesEntry(entrykey.RollCallResult, entrySource{}, func() { w.writeRollCallResult(item) }),
	}
	entries = append(entries, w.minutesEntriesForEarlierActions(item)...)
	if !w.forReading {
		entries = append(entries,
			w.newMinutesEntry(entrykey.Scores, entrySource{}, func() { w.writeScoreRanking(item) }))
		entries = append(entries, w.minutesEntriesForNominations(item)...)
	}
	return withoutEmptyEntries(entries)
}

// votesUnder returns the votes that are reported under an agenda item, in order.
func (w *writer) votesUnder(item meeting.ID) []*meeting.Round {
	if len(w.votesByItem) == 0 {
		for _, r := range w.M.Rounds {
			under := w.votes.ReportedUnder(r)
			w.votesByItem[under] = append(w.votesByItem[under], r)
		}
	}
	return w.votesByItem[item]
}

// minutesEntriesForVotes returns the passages of the minutes that report the
// votes under an agenda item. An amendment is reported in the passage of its
// motion.
func (w *writer) minutesEntriesForVotes(item meeting.ID) (entries []Entry) {
	var latest time.Time // elections keep their order, because one may refer to the rule of another
	for _, r := range w.votesUnder(item) {
		if r.Amends != "" || w.isPrintedOutsideItsItem(r) {
			continue
		}
		entries = append(entries, w.minutesEntriesForElectionHeading(r)...)
		entries = append(entries, w.minutesEntriesForDebatedMotion(r)...)
		entries = append(entries, w.minutesEntriesForRetiredPassage(votes.RuleKey(r), r.Opened)...)
		entries = append(entries, w.minutesEntriesForBallot(r)...)
		vote := w.minutesEntryForVote(r, placeAtEnd)
		if !r.IsMotion() {
			latest = slices.MaxFunc([]time.Time{latest, w.electionTime(r)}, time.Time.Compare)
			vote.at = latest
		}
		entries = append(entries, vote)
	}
	return entries
}

func (w *writer) minutesEntryForVote(r *meeting.Round, place placement) Entry {
	return w.newMinutesEntry(meeting.VoteKey(r.ID), entrySource{placement: place, at: r.Opened, round: r}, func() {
		w.votes.WriteVote(r)
	})
}

// minutesEntriesForActions returns a passage of the minutes for each task
// assigned under an agenda item.
func (w *writer) minutesEntriesForActions(item meeting.ID) (entries []Entry) {
	for _, a := range w.M.Actions {
		if a.Own() && a.Item == item && !w.isTypedLine(meeting.ActionKey(a.ID)) {
			entries = append(entries, w.minutesEntryForAction(a))
		}
	}
	return entries
}

// ToldUnder returns the ID of the agenda item under which the minutes print the
// decision d. For a decision that the secretary typed, this is the item during
// which she typed it. The result of a vote, or a choice of leaders, may be
// printed under a more suitable item, such as "Elections".
func ToldUnder(m *meeting.Meeting, d *meeting.Decision) (agendaItem meeting.ID) {
	if d.Round == "" && !d.Heads {
		return d.Item
	}
	return m.DecidedUnder(d)
}

// minutesEntriesForRetiredPassage returns the passage with the given key if the secretary reworded
// it, although only older releases generated it. Otherwise it returns nil.
func (w *writer) minutesEntriesForRetiredPassage(key meeting.EntryKey, at time.Time) []Entry {
	wording := w.M.Wording(key)
	if len(wording.Lines) == 0 {
		return nil
	}
	return []Entry{w.newMinutesEntry(key, entrySource{at: at}, func() {
		w.WriteBlocks(prose.BlocksFromMarkup(wording.Was)...)
	})}
}
