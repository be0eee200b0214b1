package minutes

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// MoveMotionResultBelowDebate returns an edit to the minutes that moves a
// motion's result below the debate on that motion.
//
// At first, one passage holds both the motion and its result, and the secretary
// types the debate below them. The edit splits that passage, so that the
// minutes read: motion, debate, result. The returned bool is false if no typed
// text follows the motion in its section.
func MoveMotionResultBelowDebate(m *meeting.Meeting, round meeting.ID) (_ meeting.MinutesEdited, split bool) {
	r, vote := m.Round(round), meeting.VoteKey(round)
	section := m.SectionOf(vote)
	if r == nil || r.Title != "" || section == "" || m.SectionOf(meeting.MotionKey(round)) != "" {
		return meeting.MinutesEdited{}, false
	}
	keys := slices.Clone(m.EntryOrderInSection(section))
	at, debateEnd := slices.Index(keys, vote), 0
	for i := at + 1; i < len(keys); i++ {
		if _, exists := m.Text(keys[i]); exists {
			debateEnd = i + 1
		}
	}
	if debateEnd == 0 {
		return meeting.MinutesEdited{}, false
	}
	keys[at] = meeting.MotionKey(round)
	order := meeting.SectionOrder{Section: section, Keys: slices.Insert(keys, debateEnd, vote)}
	return meeting.MinutesEdited{Orders: []meeting.SectionOrder{order}}, true
}

// minutesEntriesForDebatedMotion returns a passage of the minutes that quotes
// the motion r, to go above the notes of its debate.
//
// The passage is needed only if the motion's result was moved below those
// notes, with [MoveMotionResultBelowDebate]. Otherwise the function returns
// nil.
func (w *writer) minutesEntriesForDebatedMotion(r *meeting.Round) []Entry {
	key := meeting.MotionKey(r.ID)
	if w.M.SectionOf(key) == "" {
		return nil
	}
	return []Entry{w.newMinutesEntry(key, entrySource{at: r.Opened}, func() {
		if len(w.M.AmendmentsTo(r)) > 0 {
			w.WriteAndFormatEmphasis(r.AsMoved, func() { w.votes.WriteMotionAsMoved(r) })
		} else {
			w.WriteMarkup(w.Localise(lang.Text{"Nội dung đưa ra thảo luận:", "Motion:"}), r.AsMoved)
		}
	})}
}

// QuotesMotionAboveDebate reports whether the document prints the original text of
// the motion r in a passage of its own, in the same section as its vote.
func (w *writer) QuotesMotionAboveDebate(r *meeting.Round) bool {
	key := meeting.MotionKey(r.ID)
	section := w.M.SectionOf(key)
	isAboveVote := section != "" && section == w.M.SectionOf(meeting.VoteKey(r.ID))
	return isAboveVote && !w.isExtract && !w.M.Wording(key).Omit && !w.isPrintedOutsideItsItem(r)
}
