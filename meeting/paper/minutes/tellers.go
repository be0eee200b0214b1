package minutes

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/votes"
)

// minutesEntriesForTellers returns the entry with the tellers' names. There is none if the entries
// and typed text of the agenda item name them all, or if the minutes are read aloud.
func (w *writer) minutesEntriesForTellers(item meeting.ID, entries []Entry) []Entry {
	text := w.wordsUnder(item, entries)
	isUnnamed := func(o meeting.Officer) bool {
		teller := cmp.Or(o.Person.Name, prose.RepresentedName(o.Person.Office))
		return !strings.Contains(text, prose.SpacedWords(teller))
	}
	if !slices.ContainsFunc(w.M.With(meeting.HeadTeller, meeting.Teller), isUnnamed) || w.forReading {
		return nil
	}
	write := func() { w.writeNameList(w.Phrase("minutes.tellers"), w.tellersBelowHead()) }
	return []Entry{w.newMinutesEntry(entrykey.TellerNames, entrySource{}, write)}
}

// tellersBelowHead returns the tellers' names, without any office that the head has given.
func (w *writer) tellersBelowHead() []string {
	names := w.TellerNames()
	for _, o := range w.M.With(meeting.HeadTeller, meeting.Teller) {
		p := w.PersonForDocument(o.Person)
		for i := 0; i < len(names) && w.isNamedInHead(p.Name); i++ {
			names[i] = strings.Replace(names[i], p.Name+", "+p.Office, p.Name, 1)
		}
	}
	return names
}

// wordsUnder returns the [prose.SpacedWords] of entries, and of the typed text of an agenda item.
func (w *writer) wordsUnder(item meeting.ID, entries []Entry) string {
	var written strings.Builder
	for _, e := range entries {
		for _, b := range e.Generated {
			if p, ok := b.(document.Paragraph); ok {
				written.WriteString(document.RunsText(p.Runs) + " ")
			}
		}
	}
	for _, typed := range w.M.TypedTextsInSection(meeting.ItemSection(item)) {
		if !typed.Key.IsReport() {
			written.WriteString(strings.Join(typed.Lines, " ") + " ")
		}
	}
	return prose.SpacedWords(written.String())
}

// putsTellersUnderAgendaItem reports whether concise minutes name the tellers
// (vote counters) under the agenda item in which they began their work, instead
// of at the top.
func (w *writer) putsTellersUnderAgendaItem() bool {
	hasPlace := w.itemAbout(meeting.Tellers) != "" || w.firstBallot() != nil
	staysInHead := !w.IsVietnamese() && w.isEdited(entrykey.Tellers)
	return w.concise && hasPlace && !staysInHead
}

// isEdited reports whether the secretary has reworded or left out the passage with the given key.
func (w *writer) isEdited(key meeting.EntryKey) bool {
	return w.isTypedOver(key) || w.M.Wording(key).Omit
}

// firstBallot returns the first secret ballot that is reported under its item, or nil if there is none.
// If the secretary has edited the tellers' names, a show of hands also counts, so that her words keep their place.
func (w *writer) firstBallot() *meeting.Round {
	isSecret := func(r *meeting.Round) bool { return r.Method.Secret() && !w.isPrintedOutsideItsItem(r) }
	isCounted := func(r *meeting.Round) bool { return votes.IsElectionOrAwardWithTally(r) || isSecret(r) }

	at := slices.IndexFunc(w.M.Rounds, func(r *meeting.Round) bool { return isSecret(r) && r.State != meeting.Void })
	if at < 0 && w.isEdited(entrykey.TellerNames) {
		at = slices.IndexFunc(w.M.Rounds, isCounted)
	}
	if at < 0 {
		return nil
	}
	return cmp.Or(w.M.Round(w.M.Rounds[at].Amends), w.M.Rounds[at])
}

// withTellersBeforeFirstBallot returns entries, the minutes of one agenda
// item, with the names of the tellers (vote counters) inserted before the
// meeting's first ballot. It returns entries unchanged if that ballot is
// not among them, or if the minutes name the tellers elsewhere.
func (w *writer) withTellersBeforeFirstBallot(item meeting.ID, entries []Entry) []Entry {
	if !w.putsTellersUnderAgendaItem() || w.itemAbout(meeting.Tellers) != "" {
		return entries
	}
	first := w.firstBallot()
	at := slices.IndexFunc(entries, func(e Entry) bool {
		return e.Key == votes.RuleKey(first) || e.Key == meeting.MotionKey(first.ID) ||
			e.Key == meeting.VoteKey(first.ID)
	})
	if at < 0 {
		return entries
	}
	return slices.Insert(entries, at, w.minutesEntriesForTellers(item, entries)...)
}

// writeEnglishTellers names the tellers, unless they had nothing to count or an
// agenda item names them.
func (w *writer) writeEnglishTellers() {
	closedWithoutVotes := w.M.Phase() == meeting.Ended && len(w.M.Rounds) == 0
	isUnderItem := w.itemAbout(meeting.Tellers) != "" || w.putsTellersUnderAgendaItem()
	if tellers := w.TellerNames(); len(tellers) > 0 && !closedWithoutVotes && !isUnderItem {
		w.writeNameList(w.Phrase("minutes.tellers"), tellers)
	}
}
