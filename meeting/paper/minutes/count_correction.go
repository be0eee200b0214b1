package minutes

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/paper/votes"
)

// withHiddenCountCorrections returns entries with a further passage after each
// vote whose rewording leaves out a correction to its count. That passage
// discloses the correction, so the secretary's words need not change. If they
// are older than the correction, it marks them as outdated instead.
func (w *writer) withHiddenCountCorrections(entries []Entry) (all []Entry) {
	if w.forDisputes { // the generated passage precedes each rewording
		return entries
	}

	all = slices.Grow(all, len(entries))
	for _, e := range entries {
		hides := w.rewordingHidesCorrection(e)
		agrees := hides && w.lacksOnlyNotes(e)
		if agrees {
			e.isOutdated, e.otherWordings = false, append(e.otherWordings, w.M.Wording(e.Key).Lines)
		} else if hides && w.predatesCorrection(e.Key, e.round) {
			e.isOutdated = true
		}
		all = append(all, e)
		if !hides || e.isOutdated {
			continue
		}

		r, source := e.round, e.entrySource
		source.repeats = true
		all = append(all, w.newMinutesEntry(meeting.EntryKey(entrykey.CorrectedCount+"/"+r.ID), source, func() {
			// The passage may be printed apart from the motion. A note on a changed result quotes that itself.
			if r.IsMotion() && (!agrees || len(w.M.NetChangesTo(r)) == 0) {
				w.WriteMarkup(w.Localise(lang.Text{"Nội dung biểu quyết:", "Motion:"}), r.Subject)
			}
			w.votes.WriteCountCorrections(r)
		}))
		isChanged := slices.ContainsFunc(append(w.M.AmendmentsTo(r), r), func(x *meeting.Round) bool {
			return len(w.M.NetChangesTo(x))+len(votes.NotedRewordings(w.M, x)) > 0
		})
		all[len(all)-1].Locked = isChanged && w.lacksCountCorrections(w.M.Wording(e.Key).Lines, r)
	}
	return all
}

// lacksOnlyNotes reports whether the secretary's words for the vote e are those that the record now
// gives, without its notes on corrections.
func (w *writer) lacksOnlyNotes(e Entry) bool {
	notes := BlocksToMarkup(w.CaptureBlocks(func() { w.votes.WriteCountCorrections(e.round) }))
	withoutNotes := func(lines []string) []string {
		isNote := func(line string) bool { return line == "" || slices.Contains(notes, line) }
		return slices.DeleteFunc(slices.Clone(lines), isNote)
	}

	e.GeneratedLines = withoutNotes(e.generatedLines())
	return e.generatedWordsMatch(withoutNotes(w.M.Wording(e.Key).Lines))
}

// predatesCorrection reports whether the secretary's own words for the passage with the given key
// are older than a correction of the vote r. They are until she has both edited and confirmed them.
func (w *writer) predatesCorrection(key meeting.EntryKey, r *meeting.Round) bool {
	wording := w.M.Wording(key)
	if len(wording.Lines) == 0 || w.wasOnlyRenamed(r) {
		return false
	}
	var typed uint64
	for _, v := range slices.Backward(w.M.WordingHistory(key)) {
		if slices.Equal(v.Lines, wording.Lines) {
			typed = v.Event.Seq
		}
	}
	isLater := func(c meeting.ResultChange) bool { return c.Seq > typed }
	return w.lacksCountCorrections(wording.Was, r) || slices.ContainsFunc(w.M.NetChangesTo(r), isLater)
}

// wasOnlyRenamed reports whether no correction of the election r changed more than a name. The
// note on that name then says all that the secretary's words lack.
func (w *writer) wasOnlyRenamed(r *meeting.Round) bool {
	changesMore := func(c meeting.ResultChange) bool { return !c.KeepsResult() }
	return !r.IsMotion() && len(r.CountCorrections) == 0 && !slices.ContainsFunc(w.M.NetChangesTo(r), changesMore)
}

// minutesEntriesForUnreportedChanges returns an entry for each change to a result that the
// minutes do not report, because it was removed or omitted. Only those on a struck vote can be omitted.
func (w *writer) minutesEntriesForUnreportedChanges() (entries []Entry) {
	changes := slices.DeleteFunc(votes.ChangesToRemovedResults(w.M), w.votes.IsUnnotedSlip)
	for _, c := range w.M.NetResultChanges() {
		r := w.M.Round(c.Vote().ID)
		if r == nil || len(r.Verdict.Names) == 0 || !w.votes.NotesChange(c) {
			continue
		}
		id := cmp.Or(r.Amends, r.ID)
		isListedOnly := w.usesShortMinutes() && w.M.Wording(meeting.DecisionListEntryKey(id)).Omit
		if isListedOnly || w.M.Wording(meeting.VoteKey(id)).Omit || w.M.Wording(meeting.VoteKey(r.ID)).Omit {
			changes = append(changes, c)
		}
	}

	for _, c := range changes {
		e := w.newEntryWithFixedPosition(c.Key(), func() { w.votes.WriteResultChange(c) })
		e.Locked = !w.votes.MayOmitChange(c)
		entries = append(entries, e)
	}
	return entries
}

// hideRepeatedChanges hides each note on a changed result that a present passage prints too. It
// also hides the heading of the corrections, if none is printed.
func (w *writer) hideRepeatedChanges(sections []Section) {
	printed := linesOfPresentPassages(sections)
	isNews := func(line string) bool { return line != "" && !slices.Contains(printed, line) }
	needsHeading := false
	for _, c := range w.minutesEntriesForCorrections() {
		if _, e := FindEntry(sections, c.Key); e != nil && c.Key != entrykey.Corrections {
			e.hidden = e.hidden || !slices.ContainsFunc(BlocksToMarkup(e.Generated), isNews)
			needsHeading = needsHeading || (!e.hidden && !e.Omit)
		}
	}

	if _, heading := FindEntry(sections, entrykey.Corrections); heading != nil && !needsHeading {
		heading.hidden = !heading.isReworded()
	}
}

// linesOfPresentPassages returns the lines of markup that the minutes print below outdated edits.
func linesOfPresentPassages(sections []Section) (lines []string) {
	for _, s := range sections {
		for _, e := range s.Entries {
			if strings.HasPrefix(string(e.Key), presentPrefix) && e.isPrinted() {
				lines = append(lines, BlocksToMarkup(e.Generated)...)
			}
		}
	}
	return lines
}

// rewordingHidesCorrection reports whether e is the report of a vote that the
// secretary has reworded without the disclosure of a corrected count.
func (w *writer) rewordingHidesCorrection(e Entry) bool {
	if e.round == nil || e.repeats {
		return false
	}
	wording := w.M.Wording(e.Key)
	if len(wording.Lines) == 0 || wording.Omit {
		return false
	}
	return w.lacksCountCorrections(wording.Lines, e.round) || w.predatesRenaming(wording, e.round)
}

// predatesRenaming reports whether the secretary reworded the election r before it had its note on a
// corrected name. Her wording then lacks a note that she did not delete.
func (w *writer) predatesRenaming(wording meeting.EntryWording, r *meeting.Round) bool {
	if r.IsMotion() {
		return false
	}

	seen, notes := slices.Concat(wording.Was, wording.Lines), WordingNotes(w.M, r)
	hasNote := len(w.CaptureBlocks(func() { w.votes.WriteWordingNotes(r) })) > 0
	return hasNote && !slices.ContainsFunc(notes, func(note string) bool { return slices.Contains(seen, note) })
}

// ResultChangeNote returns the markup with which the full record of m discloses the change c. It returns
// "" if the meeting only changed the number of seats, and the outcome stands.
func ResultChangeNote(m *meeting.Meeting, c meeting.ResultChange) string {
	w := newWriter(m)
	lines := BlocksToMarkup(w.CaptureBlocks(func() { w.votes.WriteResultChange(c) }))
	return strings.Join(lines, " ")
}

// AllWordingNotes returns the notes that the minutes of m print on the corrected words of any vote.
// Their text is markup.
func AllWordingNotes(m *meeting.Meeting) (notes []votes.WordingNote) {
	w := newMinutesWriter(m, m.MinutesStyle())
	for _, r := range m.Rounds {
		for _, n := range w.votes.WordingNotes(r) {
			n.Text = strings.Join(BlocksToMarkup(w.CaptureBlocks(func() { w.WriteParagraph(n.Text) })), " ")
			notes = append(notes, n)
		}
	}
	return notes
}

// WordingNotes returns the lines of markup that say that the words of r were corrected after the vote,
// in either style of minutes.
func WordingNotes(m *meeting.Meeting, r *meeting.Round) (lines []string) {
	for _, w := range []*writer{newWriter(m), newMinutesWriter(m, meeting.ConciseMinutes)} {
		lines = append(lines, BlocksToMarkup(w.CaptureBlocks(func() { w.votes.WriteWordingNotes(r) }))...)
	}
	return slices.Compact(lines)
}

// lacksCountCorrections reports whether the lines of markup fail to disclose a
// correction to the count of r. The note of either style of minutes is enough. The
// secretary may delete the note on a wording or a name, since she may only have corrected a slip.
func (w *writer) lacksCountCorrections(lines []string, r *meeting.Round) bool {
	lines = slices.Concat(lines, WordingNotes(w.M, r))

	lacksNoteOf := func(style *votes.Writer) bool {
		disclosure := BlocksToMarkup(w.CaptureBlocks(func() { style.WriteCountCorrections(r) }))
		return slices.ContainsFunc(disclosure, func(line string) bool {
			return line != "" && !slices.Contains(lines, line)
		})
	}
	return lacksNoteOf(w.votes) && lacksNoteOf(votes.NewWriter(w.Writer, votes.Options{Minutes: w}))
}
