package minutes

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/prose"
)

// writeTellersIfUnnamed writes the names of the tellers (vote counters) under
// the agenda item that appoints them. It writes nothing for any other item, or
// if the item's entries and typed text already name them all.
func (w *writer) writeTellersIfUnnamed(item meeting.ID, entries []Entry) {
	if item == "" || w.itemAbout(meeting.Tellers) != item {
		return
	}
	w.writeTellersUnlessNamedIn(item, entries)
}

// writeTellersUnlessNamedIn writes the tellers' names, unless the entries and typed
// text of an agenda item name them all, or the minutes are read aloud.
func (w *writer) writeTellersUnlessNamedIn(item meeting.ID, entries []Entry) {
	var written strings.Builder
	for _, e := range entries {
		for _, b := range e.Generated {
			if p, ok := b.(document.Paragraph); ok {
				written.WriteString(prose.RunsText(p.Runs) + " ")
			}
		}
	}
	for _, typed := range w.M.TypedTextsInSection(meeting.ItemSection(item)) {
		if !typed.Plain { // plain text is an item's note, which entries includes
			written.WriteString(strings.Join(typed.Lines, " ") + " ")
		}
	}
	text := spacedWords(written.String())
	isUnnamed := func(o meeting.Officer) bool {
		teller := cmp.Or(o.Person.Name, prose.RepresentedName(o.Person.Office))
		return !strings.Contains(text, spacedWords(teller))
	}
	if slices.ContainsFunc(w.M.With(meeting.HeadTeller, meeting.Teller), isUnnamed) && !w.forReading {
		w.writeNameList(w.Phrase("minutes.tellers"), w.TellerNames())
	}
}

// spacedWords returns the folded words of text with a space before and after each, so
// that a search for a name finds only whole words.
func spacedWords(text string) string {
	isBreak := func(r rune) bool { return !unicode.In(r, unicode.Letter, unicode.Number, unicode.Mark) }
	return " " + strings.Join(strings.FieldsFunc(name.Fold(text), isBreak), " ") + " "
}

// putsTellersUnderAgendaItem reports whether Vietnamese minutes name the tellers
// (vote counters) under the agenda item in which they began their work, instead
// of at the top.
func (w *writer) putsTellersUnderAgendaItem() bool {
	hasPlace := w.itemAbout(meeting.Tellers) != "" || w.votes.FirstCountedVoteOnCandidates() != nil
	return w.concise && w.IsVietnamese() && hasPlace
}

// withTellerNamesBeforeFirstElection returns entries, the minutes of one agenda
// item, with the names of the tellers (vote counters) inserted before the
// meeting's first election. It returns entries unchanged if that election is
// not among them, or if the minutes name the tellers elsewhere.
func (w *writer) withTellerNamesBeforeFirstElection(item meeting.ID, entries []Entry) []Entry {
	if !w.putsTellersUnderAgendaItem() || w.itemAbout(meeting.Tellers) != "" {
		return entries
	}
	first := w.votes.FirstCountedVoteOnCandidates()
	at := slices.IndexFunc(entries, func(e Entry) bool {
		return e.Key == votingRuleEntryKey(first) || e.Key == meeting.VoteKey(first.ID)
	})
	if at < 0 {
		return entries
	}
	tellers := w.newMinutesEntry(tellersKey, entrySource{}, func() { w.writeTellersUnlessNamedIn(item, entries) })
	return slices.Insert(entries, at, withoutEmptyEntries([]Entry{tellers})...)
}

// writeEnglishTellers names the tellers, unless they had nothing to count or an
// agenda item names them.
func (w *writer) writeEnglishTellers() {
	closedWithoutVotes := w.M.Phase() == meeting.Ended && len(w.M.Rounds) == 0
	hasOwnItem := w.itemAbout(meeting.Tellers) != ""
	if tellers := w.TellerNames(); len(tellers) > 0 && !closedWithoutVotes && !hasOwnItem {
		w.writeNameList(w.Phrase("minutes.tellers"), tellers)
	}
}
