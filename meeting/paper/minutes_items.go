package paper

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// itemSections returns a section for each agenda item, in the order in which they
// were taken. selectItems later decides which of them are printed.
func (w *writer) itemSections() (sections []Section) {
	unnumbered := w.omitsItemNumbers()
	reached := map[*meeting.Item]int{} // by parent: the highest agenda number so far
	for _, it := range itemsAsTaken(w.m, nil) {
		s, title := Section{ID: meeting.ItemSection(it.ID), Item: it}, it.Heading()
		if unnumbered {
			title = it.Name
		}
		s.Entries = []Entry{headingEntry(s.ID, Heading{Level: w.headingLevel(s), Text: w.normaliseProse(title)})}
		if !w.isConclusionsItem(it) {
			parent := w.m.Parent(it)
			s.Entries = append(s.Entries, w.remarkEntries(it, reached[parent])...)
			if !w.m.BranchBegan(it).IsZero() {
				reached[parent] = max(reached[parent], agendaNumber(it))
			}
		}
		s.Entries = append(s.Entries, w.businessEntries(it)...)
		sections = append(sections, s)
	}
	return sections
}

// itemsAsTaken returns the items below parent, or all items if it is nil. Each
// precedes its sub-items, and siblings are sorted by when they began. An item
// that never began stays after its predecessor on the agenda.
func itemsAsTaken(m *meeting.Meeting, parent *meeting.Item) (items []*meeting.Item) {
	siblings, begun := m.SubItems(parent), map[*meeting.Item]time.Time{}
	var last time.Time
	for _, it := range siblings {
		if began := m.BranchBegan(it); !began.IsZero() {
			last = began
		}
		begun[it] = last
	}
	slices.SortStableFunc(siblings, func(a, b *meeting.Item) int { return begun[a].Compare(begun[b]) })
	for _, it := range siblings {
		items = append(append(items, it), itemsAsTaken(m, it)...)
	}
	return items
}

func timesKey(it *meeting.Item) meeting.EntryKey { return meeting.EntryKey("times/" + it.ID) }

// remarkEntries returns the sentences that say whether, when and in which order
// the item was taken. See writeOrderChange for reached.
func (w *writer) remarkEntries(it *meeting.Item, reached int) (entries []Entry) {
	add := func(key meeting.EntryKey, write func()) {
		entries = append(entries, w.newEntry(key, source{role: remark}, write))
	}
	if parent := w.m.Parent(it); it.Skipped && (parent == nil || !parent.Skipped) {
		add(meeting.EntryKey("skipped/"+it.ID), func() { w.writeParagraph(w.skippedSentence(it)) })
	}
	if len(it.Spans) > 0 && w.isVietnamese() && !w.usesShortMinutes() && !w.forReading {
		add(timesKey(it), func() { w.writeItalic(w.itemTimesSentence(it)) })
	}
	if !w.m.BranchBegan(it).IsZero() {
		add(meeting.EntryKey("order/"+it.ID), func() { w.writeOrderChange(it, reached) })
	}
	return entries
}

// notReachedKey identifies the list of the items that were not reached.
const notReachedKey = "other/not-reached"

// otherSection returns the business outside any item, followed by what was left
// undone. selectItems fills in the items that were not reached.
func (w *writer) otherSection() Section {
	entries := []Entry{headingEntry(meeting.OtherSection, Heading{Level: 2, Text: w.phrase("minutes.other")})}
	if w.m.Phase() != meeting.Planned {
		entries = append(entries, w.contentEntries("")...)
	}
	entries = append(entries, w.newEntry(notReachedKey, source{role: afterword}, func() {}))
	for _, it := range w.m.Items {
		if len(it.Spans) == 0 {
			entries = append(entries, w.unvotedMotionEntries(it, afterword)...)
		}
	}
	entries = append(entries, w.unfilledOfficesEntries("", afterword)...)
	return Section{ID: meeting.OtherSection, Entries: entries}
}

// selectItems hides what the minutes do not print of the agenda items in
// sections, and lists the items that were not reached. An item is printed, with
// its parents, if it began, was skipped or has content.
func (w *writer) selectItems(sections []Section) {
	var notReached []string
	for _, s := range sections {
		it := s.Item
		if it == nil {
			continue
		}
		printed := slices.ContainsFunc(w.m.Branch(it), func(part *meeting.Item) bool {
			return w.isPrintedItself(sectionByID(sections, meeting.ItemSection(part.ID)))
		})
		w.hideItemEntries(s, printed)
		if !printed && w.m.IsWaiting(it) && w.m.BranchBegan(it).IsZero() && !w.businessDoneElsewhere(it.Part) {
			notReached = append(notReached, it.Name)
		}
	}
	if len(notReached) > 0 && w.m.Phase() == meeting.Ended {
		_, e := FindEntry(sections, notReachedKey)
		e.Generated = w.capture(func() { w.writePhrase("minutes.left", "nội dung", joinSemicolons(notReached)) })
	}
}

// isPrintedItself reports whether the item of s is printed regardless of its
// sub-items. Minutes for reading aloud leave out an empty item.
func (w *writer) isPrintedItself(s Section) bool {
	if len(s.Item.Spans) > 0 {
		return !w.forReading || s.hasContent()
	}
	return s.Item.Skipped || s.isWrittenUp()
}

// isWrittenUp reports whether the secretary has written or put anything in the
// section of an item. An unedited note does not count, because it may have been
// prepared for an item that was then not reached.
func (s Section) isWrittenUp() bool {
	return slices.ContainsFunc(s.Entries, func(e Entry) bool {
		isGeneratedFrame := (e.Kind == HeadingEntry || e.role == remark) && !e.isReworded()
		return e.prints() && !e.isPlainNote() && !isGeneratedFrame
	})
}

// hideItemEntries hides the entries of the item's section s that are not to be
// printed.
func (w *writer) hideItemEntries(s Section, printed bool) {
	it, heading := s.Item, &s.Entries[0]
	noteIsPrepared := w.m.BranchBegan(it).IsZero() && !s.isWrittenUp()
	endedEmpty := it.State() == meeting.ItemDone && !s.hasContent()
	heading.hidden = !printed || (w.isConclusionsItem(it) && !heading.isReworded())
	for i := range s.body() {
		switch e := &s.body()[i]; {
		case e.Key == timesKey(it) && endedEmpty && !e.Omit:
			e.Generated = nil
		case e.role == remark && !e.isReworded():
			e.hidden = !heading.prints()
		case e.Key == meeting.NoteKey(it.ID) && e.isPlainNote():
			e.hidden = noteIsPrepared
		}
	}
}

// omitsItemNumbers reports whether Vietnamese minutes leave the items of a plain
// agenda unnumbered, because a gap in the numbers would suggest a missing
// section. The full minutes of a conference of organisations keep their numbers.
// So do minutes with items taken out of order, which refer to them by number.
func (w *writer) omitsItemNumbers() bool {
	fullConferenceMinutes := !w.settings.Persons && !w.forReading
	if !w.isVietnamese() || fullConferenceMinutes || w.m.HasOutline() {
		return false
	}
	isOmitted := func(it *meeting.Item) bool {
		unwritten := len(w.m.Order(meeting.ItemSection(it.ID))) == 0
		notRead := w.forReading && len(it.Spans) > 0 && w.hasNoBusiness(it)
		return w.isConclusionsItem(it) || (unwritten && (notRead || w.m.IsWaiting(it)))
	}
	first := slices.IndexFunc(w.m.Items, isOmitted)
	hasGap := first >= 0 && slices.ContainsFunc(w.m.Items[first:], func(it *meeting.Item) bool {
		return !isOmitted(it)
	})
	return hasGap && slices.Equal(itemsAsTaken(w.m, nil), w.m.Items)
}

// hasNoBusiness reports whether the record has nothing to print under an item.
func (w *writer) hasNoBusiness(it *meeting.Item) bool {
	scratch := *w // a combined ballot paper must still be described later
	return len(withBlocks(scratch.businessEntries(it))) == 0
}

// writeOrderChange notes that the item it was added to the agenda, or taken
// before earlier items with the same parent. It does not name items numbered up
// to reached, because an earlier note covers them.
func (w *writer) writeOrderChange(it *meeting.Item, reached int) {
	if it.Inserted {
		w.writeItalic(w.localise(lang.Text{
			"Nội dung được bổ sung tại Hội nghị.", "Added to the agenda at the meeting.",
		}))
		return
	}
	var later []string
	for _, x := range w.m.SubItems(w.m.Parent(it)) {
		overtaken := agendaNumber(x) > reached && agendaNumber(x) < agendaNumber(it)
		if overtaken && w.m.BranchBegan(x).After(w.m.BranchBegan(it)) && !w.m.IsLeftOut(x) {
			later = append(later, w.m.ItemReference(x))
		}
	}
	if len(later) > 0 {
		w.writeItalic(w.localise(lang.Text{"Được đưa lên trước nội dung %s.", "Taken before item %s."},
			joinSemicolons(later)))
	}
}

// agendaNumber returns the item's position in the adopted agenda, or 0 if it was
// added later.
func agendaNumber(it *meeting.Item) int {
	n, _ := strconv.Atoi(it.Number)
	return n
}

// isConclusionsItem reports whether short minutes merge the item into their
// conclusions.
func (w *writer) isConclusionsItem(it *meeting.Item) bool {
	concludes := len(it.Spans) > 0 && (it.Part == meeting.Directing || it.Part == meeting.Closing)
	return concludes && w.gathersConclusions()
}

// businessDoneElsewhere reports whether the business of an item of type part
// was recorded although the item never began. Listing that item as not reached
// would contradict the minutes.
func (w *writer) businessDoneElsewhere(part meeting.Part) bool {
	switch part {
	case meeting.Directing:
		if w.gathersConclusions() && len(w.m.Decisions) > 0 {
			return true
		}
		return slices.ContainsFunc(w.m.Directives, func(d *meeting.Directive) bool { return d.Own() })
	case meeting.Pledging:
		return w.m.Signed() > 0
	case meeting.NewHeads:
		return w.m.Heads != nil
	}
	return slices.ContainsFunc(w.m.Decisions, func(d *meeting.Decision) bool { return w.m.Procedure(d) == part })
}

// skippedSentence returns the sentence that says the item was not taken, and
// why.
func (w *writer) skippedSentence(it *meeting.Item) string {
	if reason := reasonClause(it.Reason); reason != "" {
		return w.phrase("minutes.skipped-why", "lý do", reason)
	}
	return w.phrase("minutes.skipped")
}

// itemTimesSentence returns the Vietnamese sentence that says when the item ran
// and who led it.
func (w *writer) itemTimesSentence(it *meeting.Item) string {
	var parts []string
	for _, s := range it.Spans {
		parts = append(parts, w.formatSpan(s))
	}
	s := upperFirst(strings.Join(parts, "; tiếp tục "))
	if who := asClause(it.Who); who != "" {
		s += "; phụ trách: " + who
	}
	return asSentence(s)
}

func (w *writer) formatSpan(s meeting.Span) string {
	from, to := w.formatTime(s.From), w.formatTime(s.To)
	switch {
	case s.To.IsZero():
		return w.localise(lang.Same("từ %s"), from)
	case from == to:
		return w.localise(lang.Same("lúc %s"), from)
	}
	return w.localise(lang.Same("từ %s đến %s"), from, to)
}
