package minutes

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"sync"

	"thuky/meeting"
)

// A rewordedPassage is a passage whose generated text has changed since the secretary reworded it.
type rewordedPassage struct {
	*Entry
	item meeting.ID // the agenda item that can generate it alone, if any
}

// acceptOldWordings stops each rewording in sections from seeming outdated if only the program's
// sentences or terms have changed since, or a name that the rewording has right.
func (w *writer) acceptOldWordings(sections []Section) {
	rewordedBy := map[uint64][]rewordedPassage{}
	for _, s := range sections {
		alone := sync.OnceValue(func() []Section { return w.generateAlone(s.ID.AgendaItemID()) })
		for i := range s.Entries {
			p := rewordedPassage{Entry: &s.Entries[i]}
			hasBasis := p.isReworded() && p.Generated != nil && len(p.wording.Was) > 0
			if !hasBasis || p.generatedWordsMatch(p.wording.Was) {
				continue
			}

			// A passage may depend on other items, as for the number of its annex.
			if e := generatedEntry(alone(), p.Key); e != nil && slices.Equal(e.GeneratedLines, p.GeneratedLines) {
				p.item = s.ID.AgendaItemID()
			}
			if seq := w.firstEditBasedOn(p.Key, p.wording.Was); seq > 0 {
				rewordedBy[seq] = append(rewordedBy[seq], p)
			}
		}
	}

	for then := range w.M.StatesAfter(maps.Keys(rewordedBy)) {
		earlier := w.newEarlierMinutes(then)
		for _, p := range rewordedBy[then.Head().Seq] {
			if w.isStillTrue(p, earlier) {
				p.otherWordings = append(p.otherWordings, p.wording.Was)
			}
		}
	}
}

// firstEditBasedOn returns the number of the first event that reworded a passage whose generated
// text was seen, or 0 if there is none.
func (w *writer) firstEditBasedOn(key meeting.EntryKey, seen []string) uint64 {
	for _, v := range w.M.WordingHistory(key) {
		if slices.Equal(v.Was, seen) {
			return v.Event.Seq
		}
	}
	return 0
}

// isStillTrue reports whether p has the same facts as in earlier, the minutes when it was reworded.
func (w *writer) isStillTrue(p rewordedPassage, earlier earlierMinutes) bool {
	then := earlier.entry(p)
	switch {
	case then == nil:
		return false
	case !then.generatedWordsMatch(p.GeneratedLines):
		return p.generatedWordsMatch(w.respelt(then.GeneratedLines, earlier.w.M.Units, p.Lines))
	}

	// Another device may have changed the record while the secretary typed.
	edit, trail := earlier.w.M.Head(), w.M.Trail()
	last := edit.Seq
	for last > 1 && isEdit(trail[last-1]) {
		last--
	}
	if last == 1 || trail[last-1].Event.Seat == edit.Seat {
		return true
	}
	read := w.newEarlierMinutes(w.M.AsOf(last - 1)).entry(p)
	return read == nil || !read.generatedWordsMatch(p.wording.Was)
}

// respelt returns lines, which were generated for the given members, with their present names.
// It keeps an old name that own, the secretary's wording, still has.
func (w *writer) respelt(lines []string, members []*meeting.Unit, own []string) []string {
	generated, hers := strings.Join(lines, "\n"), strings.Join(own, "\n")
	for _, was := range members {
		now := cmp.Or(w.M.Unit(was.ID), was).Name
		if now != was.Name && strings.Count(hers, was.Name) <= strings.Count(hers, now)*strings.Count(now, was.Name) {
			generated = strings.ReplaceAll(generated, was.Name, now)
		}
	}
	return strings.Split(generated, "\n")
}

func isEdit(s meeting.Step) bool {
	_, ok := s.Body.(meeting.MinutesEdited)
	return ok
}

// earlierMinutes generates the minutes of an earlier state of a meeting, in its present style and terms.
type earlierMinutes struct {
	w     *writer
	whole func() []Section
}

// newEarlierMinutes returns the minutes of then, an earlier state of the meeting of w.
func (w *writer) newEarlierMinutes(then *meeting.Meeting) earlierMinutes {
	withTerms := *then
	withTerms.HouseStyle.Terms = w.M.HouseStyle.Terms

	mode := w.mode
	mode.isEarlier = true
	earlier := newWriterInMode(&withTerms, mode)
	return earlierMinutes{earlier, sync.OnceValue(earlier.buildSections)}
}

// entry returns the earlier form of p, or nil if there was none. It builds the whole minutes only if
// it must, because a change of style affects every reworded passage.
func (h earlierMinutes) entry(p rewordedPassage) *Entry {
	if e := generatedEntry(h.w.generateAlone(p.item), p.Key); e != nil {
		return e
	}
	return generatedEntry(h.whole(), p.Key)
}

// generateAlone returns the generated section of an agenda item, as if the minutes had nothing else.
// It returns nil if item is empty.
func (w *writer) generateAlone(item meeting.ID) []Section {
	if item == "" {
		return nil
	}

	alone := newWriterInMode(w.M, w.mode)
	alone.numberedView = w.numbered()
	return alone.agendaItemSections(func(it *meeting.Item) bool { return it.ID == item })
}

// generatedEntry returns the entry of sections with the given key, with its GeneratedLines, or nil if there is none.
func generatedEntry(sections []Section, key meeting.EntryKey) *Entry {
	_, e := FindEntry(sections, key)
	if e != nil {
		e.GeneratedLines = e.generatedLines()
	}
	return e
}
