package minutes

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/paper/votes"
)

// An edit is a copy of a passage, which later events do not reach. If they change its facts, the
// minutes print the present passage below it. The two are never merged, because the secretary's
// "unanimously" could then survive a recount.

// presentPrefix starts the key of the present passage that follows an outdated edit.
const presentPrefix = meeting.PresentPassagePrefix

// A factReader returns the facts that one passage reports in m, in a form that serves only for
// comparison. It leaves out names, terms and honorifics, which are no news.
type factReader func(m *meeting.Meeting) string

// markOutdatedEdits marks each generated entry or annex whose text and facts have both changed since
// the secretary reworded or deleted it. It replays the meeting only if there may be one.
func (w *writer) markOutdatedEdits(sections []Section) {
	if w.forDisputes || w.isEarlier {
		return
	}

	editedAt := map[uint64][]*Entry{}
	for _, s := range append(slices.Clip(sections), Section{Entries: w.annexes}) {
		for i := range s.Entries {
			if seq, ok := w.editThatMayBeOutdated(s.Entries[i]); ok {
				editedAt[seq] = append(editedAt[seq], &s.Entries[i])
			}
		}
	}
	delete(editedAt, w.M.Head().Seq) // nothing has happened since
	if len(editedAt) == 0 {
		return
	}

	now := w.M
	if now.IsRedacted() { // the earlier states are not
		now = now.AsOf(now.Head().Seq)
	}
	for then := range now.StatesAfter(maps.Keys(editedAt)) {
		for _, e := range editedAt[then.Head().Seq] {
			facts := w.factReaderOf(*e)
			isNeverWanted := w.M.Wording(e.Key).Omit && then.Phase() == meeting.Planned
			e.isOutdated = !isNeverWanted && facts(then) != facts(now)
			if w.M.IsRedacted() { // a second passage would hint at what a closed session did
				e.isOutdated = e.isOutdated && facts(then.Public()) != facts(w.M)
			}
		}
	}
	w.attachAnnexesToPresentPassages(sections)
}

// attachAnnexesToPresentPassages gives the annexes of each outdated deletion to its present passage,
// which refers to them. They would otherwise be left out with the deleted passage.
func (w *writer) attachAnnexesToPresentPassages(sections []Section) {
	for i, annex := range w.annexes {
		if _, e := FindEntry(sections, annex.annexOf); e != nil && e.isOutdated && w.M.Wording(e.Key).Omit {
			w.annexes[i].annexOf = presentPrefix + e.Key
		}
	}
}

// editThatMayBeOutdated returns the last event that the secretary's edit of the generated entry e
// takes into account. ok is false if there is no edit, or if it cannot be outdated.
func (w *writer) editThatMayBeOutdated(e Entry) (seq uint64, ok bool) {
	wording := w.M.Wording(e.Key)
	isOnlyReport := (e.round != nil && !e.repeats) || e.Key == entrykey.Attendance
	switch {
	case !wording.Omit && len(wording.Lines) == 0, wording.Omit && !isOnlyReport:
		return 0, false
	case e.Generated == nil, wording.Fact != meeting.Fact{}, w.factReaderOf(e) == nil:
		return 0, false
	case wording.Omit:
		return w.deletionOf(e.Key), true
	}

	seq, seen := w.rewordingOf(e.Key)
	e.GeneratedLines = e.generatedLines()
	if e.generatedWordsMatch(wording.Lines) { // the record has caught up
		return 0, false
	}
	return seq, !e.generatedWordsMatch(seen)
}

// deletionOf returns the event that left out the passage with the given key.
func (w *writer) deletionOf(key meeting.EntryKey) (seq uint64) {
	for _, v := range slices.Backward(w.M.WordingHistory(key)) {
		if !v.Omit {
			break
		}
		seq = v.Event.Seq
	}
	return seq
}

// rewordingOf returns the last event that the rewording of a passage takes into account, and the
// generated text that the secretary saw. It stays as old until she has both edited and confirmed it.
func (w *writer) rewordingOf(key meeting.EntryKey) (seq uint64, seen []string) {
	wording, trail := w.M.Wording(key), w.M.Trail()
	for _, v := range w.M.WordingHistory(key) {
		hasSameBasis := len(v.Lines) > 0 && slices.Equal(v.Was, wording.Was)
		if !hasSameBasis && !slices.Equal(v.Lines, wording.Lines) {
			continue
		}

		seq = v.Event.Seq - 1
		// The secretary may have been typing while other devices recorded events.
		for hasSameBasis && seq > 1 && trail[seq-1].Event.Seat != v.Event.Seat {
			seq--
		}
		return seq, v.Was
	}
	return 0, nil
}

// factReaderOf returns the reader of the facts behind the generated entry e. It returns nil unless
// e reports the attendance, a decision or a vote that has ended.
func (w *writer) factReaderOf(e Entry) factReader {
	motion := motionFacts
	if w.wasKeptBesidePresentText(e) {
		motion = moverFacts
	}

	switch r, d := SubjectOf(w.M, e.Key); {
	case ReportsAttendance(cmp.Or(e.annexOf, e.Key)), e.Key == entrykey.Remarks:
		return attendanceFacts
	case e.Key == entrykey.Guests, e.Key == entrykey.Groups:
		return guestFacts
	case e.annexOf != "" && r != nil:
		return voteFactReader([]*meeting.Round{r}, motion)
	case ListsResults(e.Key):
		return voteFactReader(w.M.Rounds, motion)
	case e.round != nil && e.round.State != meeting.Open:
		return voteFactReader(slices.Concat([]*meeting.Round{e.round}, w.M.AmendmentsTo(e.round),
			w.votes.AwardVotesReportedInSameTable(e.round)), motion)
	case e.round == nil && r != nil && e.Key == meeting.MotionKey(r.ID):
		return func(m *meeting.Meeting) string { return motion(m, m.Round(r.ID)) }
	case r == nil && d != nil:
		return func(m *meeting.Meeting) string { return decisionFacts(m.Decision(d.ID)) }
	}
	return nil
}

// wasKeptBesidePresentText reports whether the secretary chose to keep her words for e after she
// could compare them with its present text. That settles the wording of a motion, but no other fact.
func (w *writer) wasKeptBesidePresentText(e Entry) bool {
	wording := w.M.Wording(e.Key)
	if !wording.Confirmed || wording.Omit {
		return false
	}

	e.GeneratedLines = e.generatedLines()
	return e.generatedWordsMatch(wording.Was)
}

func attendanceFacts(m *meeting.Meeting) string {
	moves := map[meeting.ID][]meeting.Move{}
	for _, u := range m.Units {
		moves[u.ID] = u.Moves
	}

	isWithdrawn := map[meeting.ID]bool{}
	for _, h := range m.Holdings {
		isWithdrawn[h.ID] = !h.Withdrawn.IsZero()
	}
	return fmt.Sprint(moves, isWithdrawn, m.HeadCounts)
}

func guestFacts(m *meeting.Meeting) string {
	attends := map[meeting.ID]bool{}
	for _, g := range m.GuestsAttending() {
		attends[g.ID] = true
	}
	return fmt.Sprint(attends)
}

// voteFactReader returns the reader of the facts of the given votes and their decisions. motion
// returns the facts of a vote's motion.
func voteFactReader(rounds []*meeting.Round, motion func(*meeting.Meeting, *meeting.Round) string) factReader {
	return func(m *meeting.Meeting) (facts string) {
		for _, x := range rounds {
			if r := m.Round(x.ID); r != nil {
				facts += fmt.Sprintln(resultFacts(m, r), motion(m, r), decisionFacts(m.Decision(r.ID)))
			}
		}
		return facts
	}
}

func resultFacts(m *meeting.Meeting, r *meeting.Round) string {
	changes := slices.DeleteFunc(m.NetChangesTo(r), meeting.ResultChange.KeepsResult)
	facts := fmt.Sprintln(r.State, r.Reversed, r.Until, r.OwnWords(), r.Rule.Quota, r.Settlement != nil,
		len(changes), len(r.CountCorrections), len(r.Declined), len(r.Withdrawals), len(r.LevelDecisions))
	for _, n := range r.Verdict.Names {
		facts += fmt.Sprintln(n.Agree, n.Disagree, n.None, n.Elected)
	}
	return facts
}

// motionFacts returns the words of the motion r, and its [moverFacts]. It returns "" if r is nil or
// an election.
func motionFacts(m *meeting.Meeting, r *meeting.Round) string {
	if r == nil || !r.IsMotion() {
		return ""
	}
	if proposal, _, isProposed := m.CutProposal(r); isProposed { // the rest are names
		return moverFacts(m, r) + fmt.Sprintln(proposal, votes.NotedRewordings(m, r))
	}
	return moverFacts(m, r) + fmt.Sprintln(r.AsMoved, r.Subject)
}

// moverFacts returns the corrections of the movers of r, which may be nil.
func moverFacts(m *meeting.Meeting, r *meeting.Round) (facts string) {
	for _, s := range m.InForce() {
		if b, ok := s.Body.(meeting.MoversCorrected); ok && r != nil && b.Round == r.ID {
			facts += fmt.Sprintln(s.Event.Seq)
		}
	}
	return facts
}

// decisionFacts returns the words and standing of d, which may be nil.
func decisionFacts(d *meeting.Decision) string {
	if d == nil {
		return ""
	}
	return d.Text + d.Struck
}

// withPresentPassages returns entries with the present passage, locked, after each outdated edit.
func (w *writer) withPresentPassages(entries []Entry) []Entry {
	for i, e := range slices.Backward(entries) {
		if !e.isOutdated || (!e.Omit && !e.isReworded()) {
			continue
		}

		blocks := e.Generated
		if e.annexOf != "" { // the edited annex has the title
			blocks = blocks[1:]
		}

		present := w.newMinutesEntry(presentPrefix+e.Key, e.entrySource, func() {
			w.WriteParagraph(w.Localise(lang.Text{"Theo hồ sơ hiện nay:", "The record now says:"}))
			w.WriteBlocks(blocks...)
		})
		present.Locked, present.repeats, present.hidden = true, true, e.hidden
		entries = slices.Insert(entries, i+1, present)
	}
	return entries
}
