package meeting

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting/entrykey"
	"thuky/meeting/name"
)

// Public returns a view of m without its confidential content. Documents, the
// JSON export, the room view, other devices and the next meeting are all built
// from this view. Public returns m itself if nothing in it is confidential, or
// if m is already a public view.
//
// A confidential item keeps its heading, its times and its [ClosedSession]. Its
// content, such as speeches and votes, is removed; see [Secrets]. The remaining
// decisions keep their numbers. A public decision that a confidential motion
// cancelled or restored is removed, although its vote remains.
//
// Do not modify the view or apply events to it. Its event history,
// [Meeting.Trail], still includes the confidential events. So does any state
// replayed from that history, and any method that returns events, such as
// [Meeting.WordingHistory].
func (m *Meeting) Public() *Meeting {
	if m.IsRedacted() || !m.hasSecrets() {
		return m
	}
	return m.Secrets().redactedCopyOf(m)
}

// IsRedacted reports whether m is a view from [Meeting.Public] that lacks the
// content of confidential items.
func (m *Meeting) IsRedacted() bool { return m.history.withheld != nil }

// WasDiscussedInPrivate reports whether the meeting dealt with an agenda item in
// closed session. The item must be confidential, and must have begun, have text
// in the minutes or have a reported outcome. Beginning is not enough for a
// heading that was only copied from the last meeting.
func (m *Meeting) WasDiscussedInPrivate(item ID) bool {
	if m.IsRedacted() {
		m = m.history.withheld.m
	}
	session, confidential := m.ClosedSession(item)
	it := m.Item(item)
	if !confidential || it == nil {
		return false
	}
	written := m.Phase() != Planned && slices.ContainsFunc(m.ItemWithSubItems(it), m.hasMinutesContent)
	begun := !m.EarliestStartOfItemOrSubItems(it).IsZero()
	if it.Written && session.Ground == "" && m.Footing(DefaultAgenda, item) == OnlyProposed {
		begun = begun && slices.ContainsFunc(m.ItemWithSubItems(it), m.hasAnythingRecorded)
	}
	return written || session.Outcome != "" || begun
}

// hasAnythingRecorded reports whether the item has a decision, an action or any other business.
func (m *Meeting) hasAnythingRecorded(it *Item) bool {
	return m.hasBusinessUnder(it.ID) ||
		slices.ContainsFunc(m.Decisions, func(d *Decision) bool { return d.Item == it.ID }) ||
		slices.ContainsFunc(m.Actions, func(a *Action) bool { return a.Item == it.ID })
}

// withheldText replaces a confidential text that cannot be left empty.
const withheldText = "[…]"

// redactedCopyOf returns a copy of m without its confidential content. m must be
// the meeting that s describes, or an earlier state of it.
func (s Secrets) redactedCopyOf(m *Meeting) *Meeting {
	v := *m
	v.Items = s.publicItems(m)
	v.indexItems()
	v.Speeches, v.Rounds = withoutSecrets(s, m.Speeches), withoutSecrets(s, m.Rounds)
	v.Decisions, v.Actions = withoutSecrets(s, m.Decisions), withoutSecrets(s, m.Actions)
	v.Elections = copyAndModifyEach(withoutSecrets(s, m.Elections), s.redactNominations)
	v.Elections = copyAndModifyEach(v.Elections, s.redactPostponement)
	v.Elections = copyAndModifyEach(v.Elections, s.redactVacancy)
	v.Attachments = withoutSecrets(s, m.Attachments)
	v.Register = filter(m.Register, func(r *Registration) bool { return !s.ids[r.Election] })
	v.Holdings = filter(m.Holdings, func(h *TimedHolding) bool { return !s.HasItem(h.Item) && !s.ids[h.Round] })
	if m.Heads != nil && s.ids[m.Heads.ID] {
		v.Heads = nil
	}
	v.storedPlan = filter(m.storedPlan, func(b PlanRow) bool {
		return !s.ids[b.Election] && (b.Offer == "" || !s.HasItem(b.Item))
	})
	v.defaultMarks = filter(m.defaultMarks, func(b DefaultsMarked) bool { return !s.ids[b.Of] })
	v.explanations, v.signed.Confidential = nil, nil
	v.Ceremony = Ceremony{} // it may be meant for a confidential item
	v.closedSessions = maps.Clone(s.m.closedSessions)
	maps.DeleteFunc(v.closedSessions, func(id ID, _ ClosedSession) bool { return s.items[id] != id })
	v.history.withheld, v.history.edits = &s, s.publicMinutesEdits()
	isSecret := func(step Step) bool { return !s.isPublicEvent(step) }
	v.history.done = slices.DeleteFunc(slices.Clone(m.history.done), isSecret) // quicker than filter
	s.pointMovedEntriesAtPublicItems(&v)
	redactReversals(&v) // it changes the copies that the line above made
	s.redactClosedSessionReasons(&v)
	s.redactCorrections(&v)
	s.redactWithdrawals(&v)
	s.redactRewordedItemLists(&v)
	return &v
}

// redactWithdrawals removes from the public view v why a candidate withdrew in closed session.
func (s Secrets) redactWithdrawals(v *Meeting) {
	for i, r := range v.Rounds {
		for j, w := range r.Withdrawals {
			if s.mentioned[w.Candidate] {
				public := *v.Rounds[i]
				public.Withdrawals = slices.Clone(public.Withdrawals)
				public.Withdrawals[j].Reason, v.Rounds[i] = "", &public
			}
		}
	}
}

// withoutSecrets returns the elements of list that are not confidential.
func withoutSecrets[T identified](s Secrets, list []T) []T {
	return filter(list, func(x T) bool { return !s.ids[x.id()] })
}

// copyAndModifyEach makes a shallow copy of each element of list, calls change
// on each copy, and returns the copies.
func copyAndModifyEach[T any](list []*T, change func(*T)) (copies []*T) {
	for _, x := range list {
		c := *x
		change(&c)
		copies = append(copies, &c)
	}
	return copies
}

// publicItems returns the agenda of m as the public may see it. A confidential
// item keeps only its heading and times. Its sub-items are removed, and their
// times are added to its own.
func (s Secrets) publicItems(m *Meeting) (items []*Item) {
	for _, it := range withoutSecrets(s, m.Items) {
		if !s.HasItem(it.ID) {
			if s.IsEntryConfidential(NoteKey(it.ID)) { // the secretary moved it to a confidential item
				it = new(*it)
				it.Note = ""
			}
			if public := withoutSecrets(s, it.Submissions); len(public) < len(it.Submissions) {
				it = new(*it)
				it.Submissions = public
			}
			items = append(items, it)
			continue
		}

		public := &Item{
			ID: it.ID, Name: it.Name, Type: it.Type, Number: it.Number, Level: it.Level,
			Label: it.Label, outlineNumber: it.outlineNumber, Inserted: it.Inserted, Skipped: it.Skipped,
			Written: it.Written, Untitled: it.Untitled, Disposal: it.Disposal, renumbered: it.renumbered,
			Slot: it.Slot.withoutLines(),
		}
		for _, part := range m.ItemWithSubItems(it) {
			public.Minutes += part.Minutes
			public.plannedMinutes += part.plannedMinutes
			public.Spans = append(public.Spans, part.Spans...)
		}
		public.Minutes, public.plannedMinutes = min(public.Minutes, MaxMinutes), min(public.plannedMinutes, MaxMinutes)
		public.Spans = s.mergeClosedSessionPeriods(public.Spans)
		items = append(items, public)
	}
	return items
}

// mergeClosedSessionPeriods sorts the periods spent on a confidential agenda
// item. It joins two consecutive periods into one unless a public item began
// between them.
func (s Secrets) mergeClosedSessionPeriods(spans []Span) (joined []Span) {
	endOrLater := func(x Span) time.Time { return cmp.Or(x.To, x.From.Add(time.Hour)) }
	slices.SortFunc(spans, func(a, b Span) int {
		return cmp.Or(a.From.Compare(b.From), endOrLater(a).Compare(endOrLater(b)))
	})
	for _, span := range spans {
		if last := len(joined) - 1; last >= 0 && !s.publicItemBeganBetween(joined[last].To, span.From) {
			joined[last].To = span.To
		} else {
			joined = append(joined, span)
		}
	}
	return joined
}

func (s Secrets) publicItemBeganBetween(from, to time.Time) bool {
	between := func(x Span) bool { return !x.From.Before(from) && x.From.Before(to) }
	return slices.ContainsFunc(s.m.Items, func(it *Item) bool {
		return !s.HasItem(it.ID) && slices.ContainsFunc(it.Spans, between)
	})
}

// isPublicEvent reports whether the public may see an event. The start and end
// of an agenda item are always public. Any other event is public unless one of
// its ID fields names something confidential, such as a vote.
func (s Secrets) isPublicEvent(step Step) bool {
	switch b := step.Body.(type) {
	case ItemBegun, ItemFinished:
		return true
	case SignedTextStored:
		return !b.Confidential
	case Revised, ChangeExplained, BusinessPlaced, ProgrammeSet, ParagraphsAnswered, NameLineAnswered:
		return false // they may concern anything
	case FileAttached, AttachmentChanged: // they may name a file that was confidential until it was removed
		return false
	}
	for _, field := range idFields(step.Body) {
		if s.ids[FieldID(step.Body, field)] {
			return false
		}
	}
	return true
}

// publicMinutesEdits returns the secretary's edits of the minutes, except the
// confidential edits. If the secretary reworded the heading of a confidential
// agenda item, only the heading's first line is included.
func (s Secrets) publicMinutesEdits() minutesEdits {
	all := s.m.history.edits
	public := minutesEdits{maps.Clone(all.wordings), map[SectionID][]EntryKey{}, maps.Clone(all.sections)}
	for key := range all.wordings {
		if s.IsEntryConfidential(key) {
			delete(public.wordings, key)
		}
	}
	for item := range s.items {
		key := HeadingKey(ItemSection(item))
		if wording := public.wordings[key]; len(wording.Lines) > 1 {
			wording.Lines = wording.Lines[:1]
			public.wordings[key] = wording
		}
	}
	for section, keys := range all.orders {
		if !s.HasItem(section.AgendaItemID()) {
			public.orders[section] = slices.DeleteFunc(slices.Clone(keys), s.IsEntryConfidential)
		}
	}
	if s.hidesCallToOrderUnasked() {
		delete(public.sections, entrykey.StartTime) // it returns to the head of the minutes
	}
	return public
}

// hidesCallToOrderUnasked reports whether the unedited American call to order is stored under the first
// item, which is confidential. Any typing there stores that place, but the sentence tells no secret.
func (s Secrets) hidesCallToOrderUnasked() bool {
	m, key := s.m, EntryKey(entrykey.StartTime)
	if !m.Info.conventions().callsToOrder || !s.isPlacedInConfidentialItem(key) {
		return false
	}
	return m.SectionOf(key) == ItemSection(m.Items[0].ID) && m.Wording(key).Equal(EntryWording{})
}

// pointMovedEntriesAtPublicItems updates publicView, the public copy of the
// meeting. The secretary may have moved a speech, action, vote or decision from
// a confidential agenda item to a public item in the minutes. The method sets
// the Item field of each moved entry to the public item.
func (s Secrets) pointMovedEntriesAtPublicItems(publicView *Meeting) {
	reassign := func(item *ID, key EntryKey) {
		if s.HasItem(*item) {
			*item = s.m.SectionOf(key).AgendaItemID()
		}
	}
	publicView.Speeches = copyAndModifyEach(publicView.Speeches, func(x *Speech) { reassign(&x.Item, SpeechKey(x.ID)) })
	publicView.Actions = copyAndModifyEach(publicView.Actions, func(x *Action) {
		reassign(&x.Item, ActionKey(x.ID))
	})
	publicView.Rounds = copyAndModifyEach(publicView.Rounds, func(x *Round) {
		reassign(&x.Item, VoteKey(cmp.Or(x.Amends, x.ID)))
	})
	publicView.Decisions = copyAndModifyEach(publicView.Decisions, func(x *Decision) {
		if x.Round == "" {
			reassign(&x.Item, DecisionKey(x.ID))
		} else {
			reassign(&x.Item, VoteKey(x.Round))
		}
	})
}

// redactPostponement removes a confidential postponement from the election e. If the
// secretary moved it from a confidential agenda item to a public one, it is pointed at
// that item instead.
func (s Secrets) redactPostponement(e *Election) {
	switch p := e.Postponement; {
	case p == nil:
	case s.ids[p.ID]:
		e.Postponement = nil
	case s.HasItem(s.m.PostponedUnder(p)):
		movedTo := s.m.SectionOf(p.Key()).AgendaItemID()
		e.Postponement = &Postponement{ID: p.ID, Reason: p.Reason, At: p.At, item: movedTo, after: p.after}
	}
}

// redactNominations hides confidential details about the nominees of the
// election e. If a nominee was discussed in closed session, it removes details
// such as who proposed them. Anyone who stood in a vote keeps their name,
// because the vote is public.
//
// A nominee may have left e because they won another, confidential election.
// They are then shown simply as having withdrawn.
func (s Secrets) redactNominations(e *Election) {
	unnamed := map[ID]bool{}
	e.Nominees = copyAndModifyEach(e.Nominees, func(n *Nominee) {
		n.TookOtherPost = n.TookOtherPost && !s.hasNoPublicWinElsewhere(e, n)
		if !s.mentioned[n.ID] {
			return
		}
		n.By, n.Seconder, n.Reason, n.Position, n.Seconded = "", "", "", "", false
		if !slices.ContainsFunc(s.m.Rounds, func(r *Round) bool { return indexByID(r.Candidates, n.ID) >= 0 }) {
			n.Unit, n.Name, n.Group, unnamed[n.ID] = "", withheldText, NomineeGroup{}, true
		}
	})
	e.ClosedIn, e.ListChanges = cmp.Or(s.items[e.ClosedIn], e.ClosedIn), slices.Clone(e.ListChanges)
	for i, change := range e.ListChanges {
		e.ListChanges[i] = s.redactNomineeListChange(e, change, unnamed)
	}
}

// redactNomineeListChange removes the confidential details from c, a change to
// the nominees for the election e. withheldNominees holds the nominees whose
// names are hidden. The caller must redact the nominees of e first.
//
// A confidential change cannot simply be deleted, because the minutes identify
// each change by its index. The result is then a placeholder: a "nominations
// closed" change under a confidential agenda item. The public minutes never
// print this placeholder.
func (s Secrets) redactNomineeListChange(e *Election, c ListChange, withheldNominees map[ID]bool) ListChange {
	var nominee ID
	switch b := c.Body.(type) {
	case Nominated:
		nominee = b.ID
		if s.HasItem(c.Item) && !withheldNominees[nominee] { // later changes need the nominee on the list
			return ListChange{Nominated{e.ID, NewNominee{ID: nominee}}, c.At, s.items[c.Item]}
		}
	case NomineeRuled:
		nominee = b.Nominee
	case WinnersDropped:
		nominee = b.Nominees[0].Nominee
		if n := findByID(e.Nominees, nominee); n != nil && !n.TookOtherPost && s.hasNoPublicWinElsewhere(e, n) {
			c.Body = NomineeRuled{Election: e.ID, Nominee: nominee, Standing: Withdrawn}
		}
	}
	if !s.HasItem(c.Item) && !withheldNominees[nominee] {
		return c
	}
	anyClosed := findFunc(s.m.Items, func(it *Item) bool { return s.HasItem(it.ID) })
	return ListChange{NominationsClosed{e.ID}, c.At, cmp.Or(s.items[c.Item], anyClosed.ID)}
}

// hasNoPublicWinElsewhere reports whether the nominee n has won no election
// other than e, apart from confidential elections.
//
// If the result is true, the public minutes must not say that n withdrew from e
// after winning another office. Saying so would reveal a confidential result.
func (s Secrets) hasNoPublicWinElsewhere(e *Election, n *Nominee) bool {
	held := s.m.Holds(s.m.Election(e.ID), Candidate{Unit: n.Unit, Name: s.m.NomineeName(n)})
	return len(withoutSecrets(s, held)) == 0
}

// redactClosedSessionReasons removes from publicView the reasons given in
// closed session for conflicts of interest and for changes to the quorum or
// membership. The facts themselves stay public, because the attendance and
// quorum depend on them.
func (s Secrets) redactClosedSessionReasons(publicView *Meeting) {
	redact := func(item *ID, reason *string) {
		if s.HasItem(*item) {
			*item, *reason = s.items[*item], ""
		}
	}
	publicView.Interests = copyAndModifyEach(publicView.Interests, func(i *Interest) { redact(&i.Item, &i.Nature) })
	publicView.QuorumChanges = slices.Clone(publicView.QuorumChanges)
	publicView.Handovers = slices.Clone(publicView.Handovers)
	for i := range publicView.QuorumChanges {
		redact(&publicView.QuorumChanges[i].Item, &publicView.QuorumChanges[i].Reason)
	}
	for i := range publicView.Handovers {
		redact(&publicView.Handovers[i].Item, new(string))
	}
	publicView.Units, publicView.membersByID = slices.Clone(publicView.Units), maps.Clone(publicView.membersByID)
	for i, u := range publicView.Units {
		if u.Joined == nil && u.Resigned == nil {
			continue
		}
		public := *u
		for _, change := range []**Membership{&public.Joined, &public.Resigned} {
			if *change != nil {
				*change = new(**change)
				redact(&(*change).Item, &(*change).Reason)
			}
		}
		publicView.Units[i], publicView.membersByID[u.ID] = &public, &public
	}
}

// IsCorrectionConfidential reports whether a, a formal correction to the
// meeting record, was made in closed session.
func (s Secrets) IsCorrectionConfidential(a FormalCorrection) bool {
	if s.m == nil || a.After {
		return false
	}
	for step, item := range s.m.currentItems(s.m.TimedSteps()) {
		if b, ok := step.Body.(FormallyCorrected); ok && b.Text == a.Text && step.Event.Occurred.Equal(a.At) {
			return s.HasItem(item)
		}
	}
	return false
}

// redactCorrections removes from publicView the words of the formal corrections
// that were made in closed session.
func (s Secrets) redactCorrections(publicView *Meeting) {
	publicView.FormalCorrections = slices.Clone(publicView.FormalCorrections)
	for i, a := range publicView.FormalCorrections {
		if s.IsCorrectionConfidential(a) {
			publicView.FormalCorrections[i] = FormalCorrection{
				Text: withheldText, Reason: withheldText, By: withheldText, At: a.At,
			}
			delete(publicView.history.edits.wordings, EntryKey(entrykey.Correction+"/"+strconv.Itoa(i)))
		}
	}
}

// Some generated passages list agenda items, as the report of a consent vote does. Rewording such a
// passage copies their names into the secretary's own text, where they would stay if the items
// became confidential. The code below keeps those copies out of the public view.

// redactRewordedItemLists removes the names of hidden sub-items from the wordings of the public view v.
// A rewording that reveals one is dropped, so that the generated passage is printed instead.
func (s Secrets) redactRewordedItemLists(v *Meeting) {
	wordings := v.history.edits.wordings
	for key, wording := range wordings {
		isRewording := len(wording.Lines) > 0 && !key.IsTypedText() && wording.Fact == Fact{}
		if !isRewording || !s.m.listsAgendaItems(key) {
			continue
		}

		hidden := s.namesHiddenFrom(v)
		switch {
		case !hidden.areRevealedBy(wording.Lines, s.m.linesEverReplacedAt(key)):
			wording.Was = hidden.redact(wording.Was)
			wordings[key] = wording
		case wording.Omit:
			wordings[key] = EntryWording{Omit: true}
		default:
			delete(wordings, key)
		}
	}
}

// listsAgendaItems reports whether the generated passage with the given key lists agenda items, or did
// so when it was reworded. A consent vote may have been undone or corrected since.
func (m *Meeting) listsAgendaItems(key EntryKey) bool {
	isItsConsentVote := func(r *Round) bool {
		return r.covered != nil && (key == entrykey.DecisionsListing || slices.Contains(m.PassagesOn(r), key))
	}
	if key == entrykey.NotReached || slices.ContainsFunc(m.Rounds, isItsConsentVote) {
		return true
	}

	replaced := strings.ToLower(strings.Join(m.linesEverReplacedAt(key), " "))
	hasLabel := func(label string) bool { return strings.Contains(replaced, label+":") }
	return slices.ContainsFunc(coveredItemsLabel[:], hasLabel)
}

// linesEverReplacedAt returns all the generated lines that the secretary has reworded in one passage.
// Its present wording has only the last of them, because keeping her words renews [EntryWording.Was].
func (m *Meeting) linesEverReplacedAt(key EntryKey) (lines []string) {
	for _, version := range m.WordingHistory(key) {
		lines = append(lines, version.Was...)
	}
	return lines
}

// hiddenNames finds the names of confidential sub-items in text.
type hiddenNames struct {
	names  []string  // present and former, longest first
	public []wordRun // the public headings and motions
	groups wordRun   // the headings of the confidential items, which replace the names
}

// namesHiddenFrom returns the names of the sub-items that the public view v lacks.
func (s Secrets) namesHiddenFrom(v *Meeting) (hidden hiddenNames) {
	for _, n := range s.m.everyVersionOfItems() {
		if s.ids[n.ID] && name.Search(n.Name) != "" && !slices.Contains(hidden.names, n.Name) {
			hidden.names = append(hidden.names, n.Name)
		}
	}
	slices.SortStableFunc(hidden.names, func(a, b string) int { return len(b) - len(a) })

	for _, it := range v.Items {
		hidden.public = append(hidden.public, newWordRun(it.Name))
		if s.HasItem(it.ID) {
			hidden.groups += newWordRun(it.Name)
		}
	}
	for _, r := range v.Rounds {
		hidden.public = append(hidden.public, newWordRun(r.Subject))
	}
	return hidden
}

// everyVersionOfItems returns the agenda items as they are now, and as any event has had them.
func (m *Meeting) everyVersionOfItems() (versions []NewItem) {
	for _, it := range m.Items {
		versions = append(versions, it.NewItem)
	}

	for _, step := range m.history.trail {
		switch b := step.Body.(type) {
		case Created:
			versions = append(versions, b.Items...)
		case AgendaPlanned:
			versions = append(versions, b.Items...)
		case InfoChanged:
			versions = append(versions, b.Items...)
		case ItemInserted:
			versions = append(versions, b.NewItem)
		case ItemChanged:
			versions = append(versions, b.NewItem)
		}
	}
	return versions
}

// joiningWords say nothing about a hidden name that has them. "The" is not one, because it is also the
// given name Thế without its accents.
const joiningWords wordRun = " and for of with va "

// areRevealedBy reports whether the reworded lines have a whole hidden name, or keep a word that the
// generated lines had only in one. "The Quillon matter" keeps such a word of "Quillon severance".
func (h hiddenNames) areRevealedBy(reworded, generated []string) bool {
	if h.quotedIn(reworded...) != nil {
		return true
	}

	quoted, kept := h.quotedIn(generated...), newWordRun(reworded...)
	harmless := newWordRun(generated...)
	for _, hidden := range quoted {
		harmless, kept = harmless.without(newWordRun(hidden)), h.withoutPublicUses(kept, hidden)
	}
	harmless += h.groups + joiningWords

	return slices.ContainsFunc(newWordRun(quoted...).words(), func(word wordRun) bool {
		return kept.has(word) && !harmless.has(word)
	})
}

// quotedIn returns the hidden names that occur whole in lines, or nil if none does.
func (h hiddenNames) quotedIn(lines ...string) (quoted []string) {
	text := newWordRun(lines...)
	for _, hidden := range h.names {
		if h.withoutPublicUses(text, hidden).has(newWordRun(hidden)) {
			quoted = append(quoted, hidden)
		}
	}
	return quoted
}

// withoutPublicUses returns text without the public headings and motions that contain a hidden name.
// The public "Hall lease" does not reveal a hidden "Lease".
func (h hiddenNames) withoutPublicUses(text wordRun, hidden string) wordRun {
	sought := newWordRun(hidden)
	for _, public := range h.public {
		if public.has(sought) {
			text = text.without(public)
		}
	}
	return text
}

// redact returns a copy of the generated lines without the hidden names.
func (h hiddenNames) redact(generated []string) (lines []string) {
	for _, line := range generated {
		for _, hidden := range h.quotedIn(line) {
			line = strings.ReplaceAll(line, hidden, withheldText)
		}
		if h.quotedIn(line) != nil { // the line spells it differently, as with an escaped asterisk
			line = withheldText
		}
		lines = append(lines, line)
	}
	return lines
}

// A wordRun is text in the form of [name.Search] between two spaces, so that it matches only whole words.
type wordRun string

func newWordRun(lines ...string) wordRun {
	return wordRun(" " + name.Search(strings.Join(lines, " ")) + " ")
}

func (w wordRun) has(part wordRun) bool { return strings.Contains(string(w), string(part)) }

func (w wordRun) without(part wordRun) wordRun {
	for w.has(part) { // two occurrences in a row share a space
		w = wordRun(strings.ReplaceAll(string(w), string(part), " | "))
	}
	return w
}

func (w wordRun) words() (words []wordRun) {
	for word := range strings.FieldsSeq(string(w)) {
		words = append(words, newWordRun(word))
	}
	return words
}
