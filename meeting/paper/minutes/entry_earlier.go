package minutes

import (
	"cmp"
	"iter"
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
		alone := sync.OnceValue(func() []Section { return w.generateAlone(s.ID.AgendaItemID(), true) })
		for i := range s.Entries {
			p := rewordedPassage{Entry: &s.Entries[i]}
			hasBasis := p.isReworded() && p.Generated != nil && len(p.wording.Was) > 0
			if !hasBasis || p.generatedWordsMatch(p.wording.Was) || p.warnsOnlyOfStyle() {
				continue
			}

			// A passage may depend on other items, as on the one that describes a combined ballot paper.
			if e := generatedEntry(alone(), p.Key); e != nil && slices.Equal(e.GeneratedLines, p.GeneratedLines) {
				p.item = s.ID.AgendaItemID()
			}
			if seq := w.firstEditBasedOn(p.Key, p.wording.Was); seq > 0 {
				rewordedBy[seq] = append(rewordedBy[seq], p)
			}
		}
	}

	accept := func(p rewordedPassage) { p.otherWordings = append(p.otherWordings, p.wording.Was) }
	readAfter := map[uint64][]rewordedPassage{}
	for earlier, p := range w.earlierMinutesOf(rewordedBy) {
		switch then := earlier.entry(p); {
		case then == nil:
		case then.generatedWordsMatch(p.GeneratedLines):
			seq := w.beforeLastChange(earlier.w.M.Head().Seq)
			readAfter[seq] = append(readAfter[seq], p)
		case p.generatedWordsMatch(w.respelt(then.GeneratedLines, earlier.w.M.Units, p.Lines)):
			accept(p)
		}
	}

	// Another device may have changed the record while the secretary typed.
	for earlier, p := range w.earlierMinutesOf(readAfter) {
		if read := earlier.entry(p); read == nil || !read.generatedWordsMatch(p.wording.Was) {
			accept(p)
		}
	}
}

// warnsOnlyOfStyle reports whether the earlier minutes cannot affect the warning about the reworded passage e,
// because [StyleChanged] takes precedence. It returns false if the rewording only adds emphasis or honorifics.
func (e *Entry) warnsOnlyOfStyle() bool {
	return e.wasRewordedBeforeMinutesStyleChanged() &&
		!isSameButForAddedHonorifics(e.wordsWithoutMarkup(e.Lines), e.wordsWithoutMarkup(e.wording.Was))
}

// beforeLastChange finds the last event up to seq that is not an edit of the minutes. It returns the number of
// the event before that one.
func (w *writer) beforeLastChange(seq uint64) uint64 {
	for seq > 1 && isEdit(w.M.Trail()[seq-1]) {
		seq--
	}
	return seq - 1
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

// earlierMinutesOf yields each of the passages, with the minutes after the event under whose number it is listed.
func (w *writer) earlierMinutesOf(passages map[uint64][]rewordedPassage) iter.Seq2[earlierMinutes, rewordedPassage] {
	mode := w.mode
	mode.isEarlier = true

	return func(yield func(earlierMinutes, rewordedPassage) bool) {
		for state := range w.M.StatesAfter(maps.Keys(passages)) {
			then := *state
			then.HouseStyle.Terms = w.M.HouseStyle.Terms
			earlier := newWriterInMode(&then, mode)
			whole := sync.OnceValue(earlier.buildSections)

			for _, p := range passages[then.Head().Seq] {
				if !yield(earlierMinutes{earlier, whole}, p) {
					return
				}
			}
		}
	}
}

// entry returns the earlier form of p, or nil if there was none. It builds the whole minutes only if
// it must, because a new term may affect every reworded passage.
func (h earlierMinutes) entry(p rewordedPassage) *Entry {
	if h.w.M.Head().Seq == 0 {
		return nil
	}
	if e := generatedEntry(h.w.generateAlone(p.item, p.Kind == HeadingEntry), p.Key); e != nil {
		return e
	}
	return generatedEntry(h.whole(), p.Key)
}

// generateAlone returns the generated section of an agenda item, as if the minutes had nothing else.
// It returns nil if item is empty. Unless withHeading is set, it omits the heading, whose number is slow to
// find. If it does number the items, w keeps the result.
func (w *writer) generateAlone(item meeting.ID, withHeading bool) []Section {
	if item == "" {
		return nil
	}

	alone := newWriterInMode(w.M, w.mode)
	alone.numberedView, alone.omitsHeadings = w.numberedView, !withHeading
	sections := alone.agendaItemSections(func(it *meeting.Item) bool { return it.ID == item })
	w.numberedView = alone.numberedView
	return sections
}

// generatedEntry returns the entry of sections with the given key, with its GeneratedLines, or nil if there is none.
func generatedEntry(sections []Section, key meeting.EntryKey) *Entry {
	_, e := FindEntry(sections, key)
	if e != nil {
		e.GeneratedLines = e.generatedLines()
	}
	return e
}
