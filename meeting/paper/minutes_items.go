package paper

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// writeAgendaItems writes the agenda items in the order in which they began,
// followed by other business and the items that were not reached.
func (w *writer) writeAgendaItems() {
	unnumbered := w.omitsItemNumbers()
	writeTitle := func(it *meeting.Item) {
		title := it.Name
		if !unnumbered {
			title = it.Number + ". " + title
		}
		if w.endedEmpty(it) { // a heading with nothing below it looks unfinished
			w.writeParagraph(asSentence(title))
		} else {
			w.writeHeading(2, title)
		}
	}
	var pending []string
	reached := 0 // highest agenda number written so far
	for _, it := range sortedByStart(w.m.Items) {
		if w.isConclusionsItem(it) {
			continue
		}
		switch it.State() {
		case meeting.ItemPending:
			if !w.businessDoneElsewhere(it.Part) {
				pending = append(pending, it.Name)
			}
		case meeting.ItemSkippedOver:
			writeTitle(it)
			w.writeParagraph(w.skippedSentence(it))
		default:
			if w.omitsItem(it) {
				continue
			}
			writeTitle(it)
			if w.isVietnamese() && !w.usesShortMinutes() && !w.forReading && !w.endedEmpty(it) {
				w.writeItalic(w.itemTimesSentence(it))
			}
			w.writeOrderChange(it, reached)
			reached = max(reached, agendaNumber(it))
			w.writeItemContent(it.ID)
		}
	}
	if w.m.Phase() != meeting.Planned {
		start := len(w.body)
		w.writeItemContent("")
		if len(w.body) > start {
			w.body = slices.Insert(w.body, start, Block(Heading{Level: 2, Text: w.phrase("minutes.other")}))
		}
	}
	if len(pending) > 0 && w.m.Phase() == meeting.Ended {
		w.writePhrase("minutes.left", "nội dung", joinSemicolons(pending))
	}
	for _, it := range w.m.Items {
		if len(it.Spans) == 0 {
			w.writeUnvotedMotions(it)
		}
	}
	w.writeUnfilledOffices("")
}

// omitsItemNumbers reports whether Vietnamese minutes leave the items
// unnumbered, because a gap in the numbers would suggest a missing section. The
// full minutes of a conference of organisations keep their numbers. So do
// minutes with items taken out of order, which refer to them by number.
func (w *writer) omitsItemNumbers() bool {
	fullConferenceMinutes := !w.settings.Persons && !w.forReading
	if !w.isVietnamese() || fullConferenceMinutes || !slices.Equal(sortedByStart(w.m.Items), w.m.Items) {
		return false
	}
	isOmitted := func(it *meeting.Item) bool {
		return w.isConclusionsItem(it) || it.State() == meeting.ItemPending || w.omitsItem(it)
	}
	first := slices.IndexFunc(w.m.Items, isOmitted)
	return first >= 0 && slices.ContainsFunc(w.m.Items[first:], func(it *meeting.Item) bool { return !isOmitted(it) })
}

// writeOrderChange notes that the item it was added to the agenda, or taken
// before earlier items. It does not name items numbered up to reached, because
// an earlier note covers them.
func (w *writer) writeOrderChange(it *meeting.Item, reached int) {
	if it.Inserted {
		w.writeItalic(w.localise(lang.Text{
			"Nội dung được bổ sung tại Hội nghị.", "Added to the agenda at the meeting.",
		}))
		return
	}
	var later []string
	for _, x := range w.m.Items {
		overtaken := agendaNumber(x) > reached && agendaNumber(x) < agendaNumber(it)
		if overtaken && len(x.Spans) > 0 && x.Spans[0].From.After(it.Spans[0].From) && !w.omitsItem(x) {
			later = append(later, x.Number)
		}
	}
	if len(later) > 0 {
		w.writeItalic(w.localise(lang.Text{"Được đưa lên trước nội dung %s.", "Taken before item %s."},
			joinSemicolons(later)))
	}
}

// agendaNumber returns the item's number in the adopted agenda, or 0 if it was
// added later.
func agendaNumber(it *meeting.Item) int {
	n, _ := strconv.Atoi(it.Number)
	return n
}

// endedEmpty reports whether the item has ended with nothing recorded in it.
func (w *writer) endedEmpty(it *meeting.Item) bool {
	return it.State() == meeting.ItemDone && w.isItemEmpty(it)
}

// omitsItem reports whether the minutes leave the item out because it is empty.
// An empty ceremony, report or address stays, since its name alone records the
// event, except in minutes for reading aloud.
func (w *writer) omitsItem(it *meeting.Item) bool {
	if w.forReading && len(it.Spans) > 0 && it.State() != meeting.ItemSkippedOver {
		return w.isItemEmpty(it)
	}
	selfExplanatory := []meeting.Part{meeting.Opening, meeting.Report, meeting.Directing, meeting.Other}
	return w.endedEmpty(it) && !slices.Contains(selfExplanatory, it.Part)
}

// isItemEmpty reports whether the minutes have nothing to write under the item.
func (w *writer) isItemEmpty(it *meeting.Item) bool {
	scratch := newWriter(w.m)
	scratch.forReading = w.forReading
	scratch.writeItemContent(it.ID)
	return len(scratch.body) == 0
}

// isConclusionsItem reports whether short minutes merge the item into their
// conclusions section.
func (w *writer) isConclusionsItem(it *meeting.Item) bool {
	return w.usesShortMinutes() && len(it.Spans) > 0 && (it.Part == meeting.Directing || it.Part == meeting.Closing)
}

// businessDoneElsewhere reports whether the business of an item of type part
// was recorded although the item never began. Listing that item as not reached
// would contradict the minutes.
func (w *writer) businessDoneElsewhere(part meeting.Part) bool {
	switch part {
	case meeting.Directing:
		if w.usesShortMinutes() && len(w.m.Decisions) > 0 {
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

// sortedByStart returns a copy of items, sorted by when they began. An item
// that never began stays after its predecessor on the agenda.
func sortedByStart(items []*meeting.Item) []*meeting.Item {
	begun := map[*meeting.Item]time.Time{}
	var last time.Time
	for _, it := range items {
		if len(it.Spans) > 0 {
			last = it.Spans[0].From
		}
		begun[it] = last
	}
	out := slices.Clone(items)
	slices.SortStableFunc(out, func(a, b *meeting.Item) int { return begun[a].Compare(begun[b]) })
	return out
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

// writeItemContent writes everything that happened during item in time order,
// followed by the pledge. An empty item stands for the time outside any item.
func (w *writer) writeItemContent(item meeting.ID) {
	decided := w.outcomeEntries(item)
	entries := append(w.speechEntries(item), decided...)
	if it := w.m.Item(item); it != nil && asClause(it.Note) != "" {
		at := it.Noted
		// A note introduces the item's outcomes, although it is often typed
		// after them.
		for _, h := range decided {
			if h.at.Before(at) {
				at = h.at
			}
		}
		entries = slices.Insert(entries, 0, timedEntry{at, func() { w.writeNote(it.Note) }})
	}
	slices.SortStableFunc(entries, func(a, b timedEntry) int { return a.at.Compare(b.at) })
	start := len(w.body)
	for _, h := range entries {
		h.write()
	}
	if item != "" {
		w.writeUnfilledOffices(item)
		w.writeUnvotedMotions(w.m.Item(item))
	}
	w.writeTellersIfUnnamed(item, w.body[start:])
	w.writeCommitments(item)
	w.writePledgeSigners(item)
}

// timedEntry is a passage of the minutes, with the time by which it is sorted.
type timedEntry struct {
	at    time.Time
	write func()
}

// speechEntries returns the entries for the speeches made during item.
func (w *writer) speechEntries(item meeting.ID) []timedEntry {
	var entries []timedEntry
	speeches := w.speechesIn(item)
	if w.forReading {
		return w.briefSpeechEntries(speeches)
	}
	for _, s := range speeches {
		entries = append(entries, timedEntry{s.Spans[0].From, func() { w.writeSpeech(s, len(speeches) > 1) }})
	}
	return entries
}

// outcomeEntries returns the entries for everything in item except its speeches
// and note. The roll call, earlier meetings' actions, scores and nominations
// have no time, so they sort before the votes, decisions and actions.
func (w *writer) outcomeEntries(item meeting.ID) []timedEntry {
	entries := w.chairHandoverEntries(item)
	untimed := newWriter(w.m)
	untimed.writeRollCallResult(item)
	untimed.writeEarlierActions(item)
	if !w.forReading {
		untimed.writeScoreRanking(item)
		untimed.writeNominations(item)
	}
	if len(untimed.body) > 0 {
		entries = append(entries, timedEntry{write: func() { w.writeBlocks(untimed.body...) }})
	}
	entries = slices.Concat(entries, w.membershipEntries(item), w.interestEntries(item),
		w.nominationChangeEntries(item))
	for _, r := range w.m.Rounds {
		// An amendment is written with its motion.
		if r.Amends == "" && w.m.VotedUnder(r) == item && !w.isListedInConclusions(r) {
			entries = append(entries, timedEntry{r.Opened, func() { w.writeVote(r) }})
		}
	}
	short := w.usesShortMinutes()
	for _, d := range w.m.Decisions {
		if d.Round == "" && w.m.DecidedUnder(d) == item && (!short || w.onlyApprovesMinutes(d)) {
			entries = append(entries, timedEntry{d.At, func() { w.writeUnvotedDecision(d) }})
		}
	}
	if short {
		return entries
	}
	for _, group := range w.actionsByAssigner(func(d *meeting.Directive) bool { return w.itemForAction(d) == item }) {
		at := group[0].At
		if group[0].Item != item { // the action was recorded during another item
			at = w.m.Head().At
		}
		entries = append(entries, timedEntry{at, func() { w.writeActionGroup(group) }})
	}
	return entries
}

// itemForAction returns the agenda item under which the action d appears.
// Vietnamese minutes gather actions under the senior guest's address. An action
// agreed by an English meeting or a congress stays in the item where it was
// recorded.
func (w *writer) itemForAction(d *meeting.Directive) meeting.ID {
	if w.isVietnamese() && !w.isCongressOwnAction(d) {
		return w.m.Belongs(d.Item, meeting.Directing)
	}
	return d.Item
}

// ToldUnder returns the agenda item under which the minutes show the decision
// d. It may differ from the item during which d was recorded.
func ToldUnder(m *meeting.Meeting, d *meeting.Decision) meeting.ID { return m.DecidedUnder(d) }

// speechesIn returns the speeches that were made during item.
func (w *writer) speechesIn(item meeting.ID) []*meeting.Speech {
	var out []*meeting.Speech
	for _, s := range w.m.Speeches {
		if s.Item == item && len(s.Spans) > 0 && !s.Withdrawn && !isAccidentalSpeech(s) {
			out = append(out, s)
		}
	}
	return out
}

// minSpeechDuration is the shortest time that a real speech takes. A shorter
// one is the result of a stray key press.
const minSpeechDuration = time.Second

// isAccidentalSpeech reports whether s ended at once and has no note.
func isAccidentalSpeech(s *meeting.Speech) bool {
	// Elapsed does not need the current time once the speech is over.
	return s.State() == meeting.SpeechOver && s.Elapsed(time.Time{}) < minSpeechDuration && asClause(s.Note) == ""
}

// writeSpeech writes the speaker, the topic and the secretary's note. It writes
// a list item if asListItem is set. The minutes do not say whether the speaker
// kept to the time limit.
func (w *writer) writeSpeech(s *meeting.Speech, asListItem bool) {
	write := func(text string) {
		text = name.Normalize(text)
		if asListItem {
			w.writeBlocks(Dash(text))
		} else {
			w.writeBlocks(Text(text))
		}
	}
	lead := w.speechIntroduction(s)
	switch note := strings.TrimSpace(s.Note); {
	case asClause(note) == "":
		write(asSentence(lead))
	case strings.Contains(note, "\n"):
		write(lead + ":")
		w.writeNote(note)
	default:
		write(w.localise(lang.Text{"%s: %s", "%s. %s"}, lead, asSentence(w.byLanguage(note, upperFirst(note)))))
	}
}

// speechIntroduction returns the clause that says who spoke and on which topic.
// For a Vietnamese conference of organisations it adds the duration, if that is
// at least a minute; a timer that ran for seconds did not time the speech.
func (w *writer) speechIntroduction(s *meeting.Speech) string {
	lead := upperFirst(asClause(s.Speaker))
	u := w.m.Unit(s.Unit)
	if u != nil {
		lead = u.Renamed(lead)
	}
	switch {
	case u == nil || name.Fold(lead) != name.Fold(u.Name):
	case w.settings.Persons:
		lead = upperFirst(u.Attendee().Called())
	default:
		lead += attendeeInBrackets(u)
	}
	if u != nil && !w.settings.Persons && !strings.Contains(name.Fold(lead), name.Fold(u.Name)) {
		lead += " (" + u.Name + ")"
	} else if strings.Contains(lead, ", ") { // close the office that follows the name
		lead += ","
	}
	topic, speechType := asClause(s.Topic), ""
	if words := strings.Fields(topic); len(words) > 2 && name.Equal(words[0]+" "+words[1], "phát biểu") {
		topic, speechType = "", " "+strings.Join(words[2:], " ") // as in "phát biểu khai mạc" (opening speech)
	}
	if s.State() != meeting.SpeechOver {
		lead += w.localise(lang.Text{" đang phát biểu", " is speaking"}) + speechType
	} else {
		lead += w.localise(lang.Text{" phát biểu", " spoke"}) + speechType
		took := s.Elapsed(time.Time{}) // the speech is over, so no current time is needed
		if took >= time.Minute && w.isVietnamese() && !w.settings.Persons {
			lead += " trong " + w.formatDuration(took)
		}
	}
	if topic != "" {
		lead += w.localise(lang.Text{" về %s", " on %s"}, w.lowerFirstUnlessName(topic))
	}
	return lead
}

// attendeeInBrackets returns " (name)" for the person who attends for u. It
// returns "" if that name is unknown or only repeats the member's.
func attendeeInBrackets(u *meeting.Unit) string {
	attendee := u.Attendee()
	if asClause(attendee.Name) == "" || strings.Contains(name.Fold(attendee.Name), name.Fold(u.Name)) {
		return ""
	}
	return " (" + lowerHonorific(asClause(attendee.Called())) + ")"
}
