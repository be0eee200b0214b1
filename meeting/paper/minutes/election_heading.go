package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/markup"
)

// In concise minutes, the subheading of an election is a passage of its own, so that the
// secretary's text can stand between it and the result.

func electionHeadingKey(r *meeting.Round) meeting.EntryKey {
	return meeting.EntryKey(entrykey.ElectionHeading + "/" + r.ID)
}

// PassagesOfElection returns the keys of the passages that move to another section together with the
// subheading or result with the given key: those of its round and of any later rounds. The minutes may
// lack some of them. It returns nil for any other passage.
func PassagesOfElection(m *meeting.Meeting, key meeting.EntryKey) (keys []meeting.EntryKey) {
	r, _ := SubjectOf(m, key)
	if r == nil || r.IsMotion() {
		return nil
	}

	rounds := m.RoundsOn(m.Election(r.Election))
	for _, x := range rounds[max(0, slices.Index(rounds, r)):] {
		keys = append(keys,
			electionHeadingKey(x), meeting.MotionKey(x.ID), meeting.BallotKey(x.ID), meeting.VoteKey(x.ID))
	}
	if !slices.Contains(keys, key) { // a line in a list of decisions, for example
		return nil
	}
	return keys
}

// minutesEntriesForElectionHeading returns the passage with the subheading of the vote r. It
// returns nil if r has none, or if the secretary's edit of the vote took the subheading in.
func (w *writer) minutesEntriesForElectionHeading(r *meeting.Round) []Entry {
	key := electionHeadingKey(r)
	tookItIn := slices.ContainsFunc([]meeting.EntryKey{meeting.MotionKey(r.ID), meeting.VoteKey(r.ID)},
		func(k meeting.EntryKey) bool {
			wording := w.M.Wording(k)
			return wording.Omit || (len(wording.Lines) > 0 && slices.ContainsFunc(wording.Was, markup.IsHeading))
		})
	isKept := w.M.SectionOf(key) != "" || w.M.Wording(key).Omit || w.isTypedOver(key)
	isApart := w.concise && !tookItIn && w.M.Signing.IsZero()
	if r.IsMotion() || (!isKept && !isApart) {
		return nil
	}
	w.headingsApart[r.ID] = true
	source := entrySource{at: r.Opened}
	return withoutEmptyEntries([]Entry{w.newMinutesEntry(key, source, func() { w.votes.WriteSubheading(r) })})
}

// HasHeadingAbove implements [thuky/meeting/paper/votes.Minutes].
func (w *writer) HasHeadingAbove(r *meeting.Round) bool { return w.headingsApart[r.ID] }

// placeElectionHeadings puts each subheading directly before the nominations and vote of its election,
// unless the secretary has placed it in the section of that vote, or in a confidential one. It passes her
// text and the tellers between those, but no other business.
func (w *writer) placeElectionHeadings(sections []Section) {
	for _, r := range w.M.Rounds {
		key := electionHeadingKey(r)
		if !w.headingsApart[r.ID] {
			continue
		}
		from, found := FindEntry(sections, key)
		in, _ := FindEntry(sections, meeting.VoteKey(r.ID))
		if found == nil || in == nil {
			continue
		}
		isConfidential := w.M.OutermostConfidentialItem(from.ID.AgendaItemID()) != nil
		if w.M.SectionOf(key) != "" && (from.ID == in.ID || isConfidential) {
			continue
		}

		heading := *found
		from.Entries = slices.DeleteFunc(from.Entries, func(e Entry) bool { return e.Key == key })
		at := slices.IndexFunc(in.Entries, func(e Entry) bool { return e.Key == meeting.VoteKey(r.ID) })
		nominations := string(nominationsEntryKey(w.M.Election(r.Election))) + "/"
		for i, e := range slices.Backward(in.Entries[:at]) {
			isOpening := e.Key == meeting.MotionKey(r.ID) || e.Key == meeting.BallotKey(r.ID)
			if isOpening || strings.HasPrefix(string(e.Key)+"/", nominations) {
				at = i
			} else if e.Kind != TextEntry && e.Generated != nil && e.Key != entrykey.TellerNames {
				break
			}
		}
		in.Entries = slices.Insert(in.Entries, at, heading)
	}
}
