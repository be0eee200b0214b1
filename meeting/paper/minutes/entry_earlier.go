package minutes

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
)

// earlierMinutes generates the minutes of a meeting as they would have been at earlier events.
type earlierMinutes struct {
	m     *meeting.Meeting
	style meeting.MinutesStyle
	built map[uint64]earlierState // by the number of the last event
}

// An earlierState holds the members and the minutes after one event.
type earlierState struct {
	members  []*meeting.Unit
	sections []Section
}

// acceptOldWording stops a rewording of e from seeming outdated if only the program's sentences
// or terms have changed since, or a name that the rewording has right.
func (h earlierMinutes) acceptOldWording(e *Entry) {
	was := e.wording.Was
	if !e.isReworded() || e.Generated == nil || len(was) == 0 || e.generatedWordsMatch(was) {
		return
	}
	var reworded uint64
	for _, v := range slices.Backward(h.m.WordingHistory(e.Key)) {
		if slices.Equal(v.Was, was) {
			reworded = v.Event.Seq
		}
	}
	then := h.entry(reworded, e.Key)
	if then == nil {
		return
	}
	if !then.generatedWordsMatch(e.GeneratedLines) {
		if e.generatedWordsMatch(h.respelt(then.GeneratedLines, reworded, e.Lines)) {
			e.otherWordings = append(e.otherWordings, was)
		}
		return
	}
	// Another device may have changed the record while the secretary typed.
	before := reworded
	for before > 1 && isEdit(h.m.Trail()[before-1]) {
		before--
	}
	if read := h.entry(before-1, e.Key); read == nil || !read.generatedWordsMatch(was) {
		e.otherWordings = append(e.otherWordings, was)
	}
}

// respelt returns lines, which were generated after the event seq, with the present names of the
// members. It keeps an old name that own, the secretary's wording, still has.
func (h earlierMinutes) respelt(lines []string, seq uint64, own []string) []string {
	generated, hers := strings.Join(lines, "\n"), strings.Join(own, "\n")
	for _, was := range h.built[seq].members {
		now := cmp.Or(h.m.Unit(was.ID), was).Name
		if strings.Count(hers, was.Name) <= strings.Count(hers, now)*strings.Count(now, was.Name) {
			generated = strings.ReplaceAll(generated, was.Name, now)
		}
	}
	return strings.Split(generated, "\n")
}

func isEdit(s meeting.Step) bool {
	_, ok := s.Body.(meeting.MinutesEdited)
	return ok
}

// entry returns the entry with the given key after the event seq, or nil if there was none.
func (h earlierMinutes) entry(seq uint64, key meeting.EntryKey) *Entry {
	if seq == 0 {
		return nil
	}
	if h.built[seq].sections == nil {
		then := h.m.AsOf(seq)
		then.HouseStyle.Terms = h.m.HouseStyle.Terms
		w := newMinutesWriter(then, h.style)
		w.isEarlier = true
		h.built[seq] = earlierState{then.Units, w.buildSections()}
	}
	_, e := FindEntry(h.built[seq].sections, key)
	if e != nil {
		e.GeneratedLines = e.generatedLines()
	}
	return e
}
