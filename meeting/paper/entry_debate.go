package paper

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// MoveMotionResultBelowDebate returns the event payload that moves a motion's result
// below its debate in the minutes. The debate is the text that the secretary
// typed below the motion before the vote. A new entry with only the motion's
// wording stays above the debate. It reports false if no text follows the
// motion in its section.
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

// minutesEntriesForDebatedMotion returns the passage of the minutes that quotes
// the motion r above the notes of its debate. It returns nil unless the
// motion's result has been moved below those notes; see
// [MoveMotionResultBelowDebate].
func (w *writer) minutesEntriesForDebatedMotion(r *meeting.Round) []Entry {
	key := meeting.MotionKey(r.ID)
	if w.m.SectionOf(key) == "" {
		return nil
	}
	lead := w.localise(lang.Text{"Nội dung đưa ra thảo luận:", "Motion:"})
	return []Entry{w.newEntry(key, entrySource{at: r.Opened}, func() { w.writeMarkup(lead, r.AsMoved) })}
}
