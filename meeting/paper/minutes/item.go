package minutes

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// agendaItemSections returns a section of the minutes for each wanted agenda item, in
// the order in which they were taken. hideUnreachedItems later decides which of
// them are printed.
func (w *writer) agendaItemSections(isWanted func(*meeting.Item) bool) (sections []Section) {
	highestTaken := map[*meeting.Item]int{} // by parent: the highest agenda number so far
	for _, it := range itemsInOrderBegun(w.M, nil) {
		parent := w.M.Parent(it)
		highest := highestTaken[parent]
		if !w.M.ItemFirstStartTime(it).IsZero() {
			highestTaken[parent] = max(highest, agendaNumber(it))
		}
		if !isWanted(it) {
			continue
		}

		s := Section{ID: meeting.ItemSection(it.ID), Item: it}
		if !w.omitsHeadings {
			title := w.NormaliseProse(w.numbered().Item(it.ID).Heading())
			s.Entries = []Entry{headingEntry(s.ID, document.Heading{Level: w.headingLevel(s), Text: title})}
		}
		s.Entries = slices.Concat(s.Entries, w.minutesEntriesForItemTiming(it, highest),
			w.minutesEntriesForPresenter(it), w.minutesEntriesForItem(it))
		if it.Skipped && len(it.Spans) > 0 { // the sentence follows any discussion
			s.Entries = append(s.Entries, w.newMinutesEntry(skippedItemEntryKey(it), entrySource{}, func() {
				w.WriteParagraph(w.SkippedItemSentence(it))
			}))
		}
		sections = append(sections, s)
	}
	return sections
}

// itemsInOrderBegun returns the agenda items below the given parent, or all
// items if the parent is nil. Each item precedes its sub-items, and siblings
// are sorted by when they began. An item that never began, or whose turn is
// unknown, stays after its predecessor on the agenda. While the meeting runs, an
// item that is still to come follows every item that is above it on the agenda.
func itemsInOrderBegun(m *meeting.Meeting, parent *meeting.Item) (items []*meeting.Item) {
	siblings, begun := m.SubItems(parent), map[*meeting.Item]time.Time{}
	var last, latest time.Time
	for _, it := range siblings {
		if began := m.ItemFirstStartTime(it); !began.IsZero() {
			last = began
		} else if m.Phase() == meeting.Running && it.State() == meeting.ItemPending && !it.Written {
			last = latest
		}
		if last.After(latest) {
			latest = last
		}
		begun[it] = last
	}

	slices.SortStableFunc(siblings, func(a, b *meeting.Item) int { return begun[a].Compare(begun[b]) })
	for _, it := range siblings {
		items = append(append(items, it), itemsInOrderBegun(m, it)...)
	}
	return items
}

// lostItsElections reports whether an item for nominations is passed over because its
// elections were postponed. Older records leave such an item out.
func (w *writer) lostItsElections(it *meeting.Item) bool {
	onlyNominates := w.M.StoresPlan() && w.M.ItemHas(it, meeting.Nomination) && !w.M.ItemHas(it, meeting.Balloting)
	return onlyNominates && it.State() == meeting.ItemPending && !w.M.IsWaiting(it) && !w.M.IsOmittedFromMinutes(it)
}

func skippedItemEntryKey(it *meeting.Item) meeting.EntryKey {
	return meeting.EntryKey(entrykey.Skipped + "/" + it.ID)
}

func itemTimesEntryKey(it *meeting.Item) meeting.EntryKey {
	return meeting.EntryKey(entrykey.ItemTimes + "/" + it.ID)
}

// minutesEntriesForItemTiming returns the entries that say whether, when and in
// which order an agenda item was taken. highestTaken is the highest agenda
// number among its siblings that were taken before it.
func (w *writer) minutesEntriesForItemTiming(it *meeting.Item, highestTaken int) (entries []Entry) {
	add := func(key meeting.EntryKey, write func()) {
		entries = append(entries, w.newMinutesEntry(key, entrySource{placement: placeWithHeading}, write))
	}
	isSkipped := (it.Skipped && len(it.Spans) == 0) || w.lostItsElections(it)
	if parent := w.M.Parent(it); isSkipped && (parent == nil || !parent.Skipped) {
		add(skippedItemEntryKey(it), func() {
			if w.M.IsOmittedFromMinutes(it) { // otherwise it would seem to be about the previous item
				w.WriteLabelled(prose.AsClause(it.Name), w.SkippedItemSentence(it))
			} else {
				w.WriteParagraph(w.SkippedItemSentence(it))
			}
		})
	}
	hasTimes := w.IsVietnamese() && !w.usesShortMinutes() && !w.forReading && !w.concise
	if _, confidential := w.M.ClosedSession(it.ID); len(it.Spans) > 0 && hasTimes && !confidential {
		if s := w.itemTimesSentence(it); s != "" {
			add(itemTimesEntryKey(it), func() { w.WriteItalic(s) })
		}
	}
	key := meeting.EntryKey(entrykey.ItemOrder + "/" + it.ID)
	isNoted := it.Inserted || !w.concise || w.isTypedOver(key)
	if !w.M.ItemFirstStartTime(it).IsZero() && !it.Written && isNoted {
		add(key, func() { w.writeAgendaOrderChange(it, highestTaken) })
	}
	return entries
}

// otherBusinessSection returns the section of the minutes for business outside
// any agenda item, followed by the business that was left undone.
// hideUnreachedItems fills in the items that were not reached.
func (w *writer) otherBusinessSection() Section {
	entries := []Entry{headingEntry(meeting.OtherSection, document.Heading{Level: 2, Text: w.Phrase("minutes.other")})}
	if w.M.Phase() != meeting.Planned {
		entries = append(entries, w.minutesEntriesInTimeOrder("")...)
	}
	entries = append(entries,
		w.newMinutesEntry(entrykey.NotReached, entrySource{placement: placeAsPostscript}, func() {}))
	for _, it := range w.M.Items {
		if len(it.Spans) == 0 {
			entries = append(entries, w.minutesEntriesForUnvotedMotions(it, placeAsPostscript)...)
		}
	}
	entries = append(entries, w.minutesEntriesForUnfilledOffices("", placeAsPostscript)...)
	return Section{ID: meeting.OtherSection, Entries: entries}
}

// hideUnreachedItems hides the entries of the agenda items that the minutes do
// not print, and lists the items that were not reached. An item is printed,
// with its parents, if it began, was skipped or has content.
func (w *writer) hideUnreachedItems(sections []Section) {
	var notReached []string
	byItem := make(map[*meeting.Item]Section, len(sections))
	for _, s := range sections {
		byItem[s.Item] = s
	}
	for _, s := range sections {
		it := s.Item
		if it == nil {
			continue
		}
		printed := slices.ContainsFunc(w.M.ItemWithSubItems(it), func(part *meeting.Item) bool {
			return w.isPrintedRegardlessOfSubItems(byItem[part])
		})
		unused := w.isUnusedProposal(s)
		w.hideItemEntries(s, printed)
		neverBegun := w.M.IsWaiting(it) && w.M.EarliestStartOfItemOrSubItems(it).IsZero()
		if !printed && !unused && neverBegun && !w.wasDoneUnderAnotherItem(w.M.TypesOfItem(it)[0]) {
			notReached = append(notReached, it.Name)
		}
	}
	// In a write-up, an item that was not entered may still have taken place.
	if len(notReached) > 0 && w.M.Phase() == meeting.Ended && !w.M.IsEnteredAfterMeeting() && !w.printsAsTyped() {
		_, e := FindEntry(sections, entrykey.NotReached)
		e.Generated = w.CaptureBlocks(func() {
			w.WritePhrase("minutes.left", "nội dung", prose.JoinSemicolons(notReached))
		})
	}
}

// isPrintedRegardlessOfSubItems reports whether the agenda item of s would be
// printed even if none of its sub-items were. Minutes for reading aloud leave
// out an empty item.
func (w *writer) isPrintedRegardlessOfSubItems(s Section) bool {
	switch {
	case w.isUnusedProposal(s), w.M.IsOnlyInProgramme(s.Item) && !s.hasSecretaryEdits():
		return false
	case w.M.WasTakenWithParent(s.Item): // its heading says what the vote decided
		return true
	case len(s.Item.Spans) > 0:
		return !w.forReading || s.needsHeading()
	case w.M.PrintsAsTyped() && w.M.Phase() != meeting.Planned && w.wasTypedAsHeading(s.Item):
		return true
	}
	return s.Item.Skipped || w.lostItsElections(s.Item) || s.hasSecretaryEdits()
}

// wasTypedAsHeading reports whether the secretary typed or retyped the item's heading.
func (w *writer) wasTypedAsHeading(it *meeting.Item) bool {
	return slices.ContainsFunc(w.M.Trail(), func(s meeting.Step) bool {
		edit, _ := s.Body.(meeting.MinutesEdited)
		return slices.ContainsFunc(edit.Headings, func(h meeting.HeadingEdit) bool { return h.Item == it.ID })
	})
}

// isProposedItem reports whether the agenda item is still only a proposal.
func (w *writer) isProposedItem(it *meeting.Item) bool {
	return w.M.Footing(meeting.DefaultAgenda, it.ID) == meeting.OnlyProposed
}

// isUnusedProposal reports whether the agenda item of s was only proposed, and the
// secretary neither changed nor used it. Beginning an item uses it, unless it is a
// heading of a meeting without an agenda or was only passed in a write-up. So does
// skipping it with a reason, or choosing what the minutes say about it.
func (w *writer) isUnusedProposal(s Section) bool {
	it := s.Item
	if !w.isProposedItem(it) {
		return false
	}
	isTaken := (len(it.Spans) > 0 && !it.Written && !w.isPassedProposal(it)) || it.Reason != ""
	isTaken = isTaken || it.Disposal != "" || w.lostItsElections(it)
	hasNominees := w.M.ItemHas(it, meeting.Balloting) &&
		slices.ContainsFunc(w.M.Elections, func(e *meeting.Election) bool {
			return len(e.Nominees) > 0 && (!w.M.StoresPlan() || w.M.ItemForElection(e.ID) == it.ID)
		})
	hasBusiness := len(it.Submissions) > 0 || hasNominees
	return !isTaken && !hasBusiness && !s.needsHeading() && !s.hasSecretaryEdits()
}

// isPassedProposal reports whether a write-up has moved past an item that was only
// proposed. Stepping through the agenda does not say that the item took place.
func (w *writer) isPassedProposal(it *meeting.Item) bool {
	return w.M.IsEnteredAfterMeeting() && it.State() == meeting.ItemDone && w.isProposedItem(it)
}

// hasSecretaryEdits reports whether the secretary has typed or moved anything
// into s, the section of an agenda item. An unedited note does not count,
// because it may have been prepared for an item that was then not reached.
func (s Section) hasSecretaryEdits() bool {
	return slices.ContainsFunc(s.Entries, func(e Entry) bool {
		isGeneratedFrame := (e.Kind == HeadingEntry || e.placement == placeWithHeading) && !e.isReworded()
		return e.isPrinted() && !e.isUneditedNote() && !isGeneratedFrame
	})
}

// hideItemEntries marks the entries of an agenda item's section that the
// minutes must not print. The printed flag says whether the item itself is
// printed.
func (w *writer) hideItemEntries(s Section, printed bool) {
	it, heading := s.Item, &s.Entries[0]
	hasContent := s.hasSecretaryEdits()
	noteIsPrepared := w.M.EarliestStartOfItemOrSubItems(it).IsZero() && !hasContent
	endedEmpty := it.State() >= meeting.ItemDone && !s.needsHeading()
	heading.hidden = !printed || it.Untitled
	for i := range s.EntriesAfterHeading() {
		switch e := &s.EntriesAfterHeading()[i]; {
		case e.Key == itemTimesEntryKey(it) && endedEmpty && !e.Omit:
			e.Generated = nil
		case e.Key == skippedItemEntryKey(it) && hasContent:
		case e.placement == placeWithHeading && !e.isReworded() && heading.Omit && !e.Omit:
			e.Generated = nil // so that the editor does not show it either
		case e.placement == placeWithHeading && !e.isReworded():
			e.hidden = !heading.isPrinted()
		case e.Key == meeting.NoteKey(it.ID) && e.isUneditedNote():
			e.hidden = noteIsPrepared
		}
	}
}

// writeAgendaOrderChange writes that an item was added to the agenda, or was
// taken before earlier items with the same parent. It does not name items
// numbered up to highestTaken, because an earlier remark covers them.
func (w *writer) writeAgendaOrderChange(it *meeting.Item, highestTaken int) {
	if it.Inserted {
		w.WriteItalic(w.Localise(lang.Text{
			"Nội dung được bổ sung tại Hội nghị.", "Added to the agenda at the meeting.",
		}))
		return
	}
	var later []string
	for _, x := range w.M.SubItems(w.M.Parent(it)) {
		overtaken := agendaNumber(x) > highestTaken && agendaNumber(x) < agendaNumber(it)
		if overtaken && w.M.ItemFirstStartTime(x).After(w.M.ItemFirstStartTime(it)) &&
			!w.M.IsOmittedFromMinutes(x) && !w.M.IsOnlyInProgramme(x) {
			later = append(later, w.itemNumber(x))
		}
	}
	if len(later) > 0 {
		w.WriteItalic(w.Localise(lang.Text{"Được đưa lên trước nội dung %s.", "Taken before item %s."},
			prose.JoinSemicolons(later)))
	}
}

// agendaNumber returns the item's position in the adopted agenda, or 0 if it was
// added later.
func agendaNumber(it *meeting.Item) int {
	n, _ := strconv.Atoi(it.Number)
	return n
}

// wasDoneUnderAnotherItem reports whether business of the given type was
// recorded, although the agenda item for it never began. Listing that item as
// not reached would contradict the minutes.
func (w *writer) wasDoneUnderAnotherItem(itemType meeting.ItemType) bool {
	switch itemType {
	case meeting.Directing:
		if w.listsDecisionsAtEnd() && len(w.M.Decisions) > 0 {
			return true
		}
		return slices.ContainsFunc(w.M.Actions, func(a *meeting.Action) bool { return a.Own() })
	case meeting.Pledging:
		return w.M.Signed() > 0
	case meeting.NewHeads:
		return w.M.Heads != nil
	}
	return slices.ContainsFunc(w.M.Decisions, func(d *meeting.Decision) bool { return w.M.Procedure(d) == itemType })
}

// itemTimesSentence returns the Vietnamese sentence that says when the item ran
// and who led it. It returns "" if neither is known. A leader whom the meeting type
// only proposed is not known.
func (w *writer) itemTimesSentence(it *meeting.Item) string {
	var parts []string
	for _, s := range it.Spans {
		if span := w.formatTimeSpan(s, lang.Same("kết thúc lúc %s")); span != "" {
			parts = append(parts, span)
		}
	}
	s := strings.Join(parts, "; tiếp tục ")
	if who := prose.AsClause(it.Who); who != "" && !w.isProposedItem(it) {
		s = strings.TrimPrefix(s+"; phụ trách: "+who, "; ")
	}
	return prose.AsSentence(prose.UpperFirst(s))
}

// formatTimeSpan formats the ends of s that are known, as in "from 7.30 pm to 8.00 pm". onlyEnd is
// the format if the start is unknown. It returns "" if neither end is known.
func (w *writer) formatTimeSpan(s meeting.Span, onlyEnd lang.Text) string {
	knowsStart, knowsEnd := !s.From.IsZero() && w.IsTimeOfDayKnown(s.From), !s.To.IsZero() && w.IsTimeOfDayKnown(s.To)
	switch from, to := w.FormatTime(s.From), w.FormatTime(s.To); {
	case !knowsStart && !knowsEnd:
		return ""
	case !knowsStart:
		return w.Localise(onlyEnd, to)
	case !knowsEnd:
		return w.Localise(lang.Text{"từ %s", "from %s"}, from)
	case from == to:
		return w.Localise(lang.Text{"lúc %s", "at %s"}, from)
	default:
		return w.Localise(lang.Text{"từ %s đến %s", "from %s to %s"}, from, to)
	}
}
