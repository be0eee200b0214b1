package meeting

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
)

// ClosedSession holds the public facts about a confidential agenda item, besides
// its heading and times. The secretary types both fields, and either may be
// empty.
type ClosedSession struct {
	Ground  string `json:"ground,omitempty"`  // why the public was excluded
	Outcome string `json:"outcome,omitempty"` // what was reported in public afterwards
}

// ConfidentialitySet makes an agenda item confidential, with its sub-items, or
// makes it public again. It covers all that is recorded under the item, both
// earlier and later. See [Meeting.Public].
type ConfidentialitySet struct {
	Item          ID   `json:"item"`
	Confidential  bool `json:"confidential"`
	ClosedSession      // zero unless Confidential is set
}

var _ = registerEvent[ConfidentialitySet]()

// ErrConfidential refuses to remove a confidential item whose text or sub-items
// would then become public.
var ErrConfidential = newUserError("the item is confidential", lang.Text{
	"Nội dung này họp kín. Hãy xóa phần ghi chép, tệp đính kèm và các mục con trước, để chúng không bị công khai.",
	"This item is confidential. Delete its text, attachments and sub-items first, so that they do not become public.",
})

// ErrUndoPublishes refuses an undo that would make confidential text public.
var ErrUndoPublishes = newUserError("the undo would publish confidential text", lang.Text{
	"Hoàn tác sẽ làm lộ phần họp kín đã gõ sau đó. Hãy xóa phần ấy hoặc chuyển sang mục họp kín khác trước.",
	"This undo would publish confidential text that you typed later. Delete that text or move it to another confidential item first.",
})

// ErrRedoPublishes refuses a redo that would make confidential text public.
var ErrRedoPublishes = newUserError("the redo would publish confidential text", lang.Text{
	"Làm lại sẽ làm lộ phần họp kín đã gõ sau đó. Hãy xóa phần ấy hoặc chuyển sang mục họp kín khác trước.",
	"This redo would publish confidential text that you typed later. Delete that text or move it to another confidential item first.",
})

// Kind returns the name and version of the event in the record.
func (ConfidentialitySet) Kind() string { return "confidentiality-set/1" }

func (b ConfidentialitySet) check(m *Meeting, _ time.Time) error {
	session, confidential := m.closedSessions[b.Item]
	return firstError(
		errorOf(requireByID(m.Items, b.Item)),
		refuseIf(!b.Confidential && b.ClosedSession != ClosedSession{}, ErrRange, b.Item),
		refuseIf(confidential == b.Confidential && session == b.ClosedSession, ErrNoChange),
	)
}

func (b ConfidentialitySet) apply(m *Meeting, _ Event) {
	sessions := map[ID]ClosedSession{}
	maps.Copy(sessions, m.closedSessions)
	sessions[b.Item] = b.ClosedSession
	if !b.Confidential {
		delete(sessions, b.Item)
	}
	m.closedSessions = sessions
}

// ClosedSession returns what the public may know about a confidential agenda
// item: why the public was excluded, and the outcome reported afterwards.
// confidential is true only if the item itself was made confidential. It is not
// enough to be a sub-item of a confidential item.
func (m *Meeting) ClosedSession(item ID) (session ClosedSession, confidential bool) {
	session, confidential = m.closedSessions[item]
	return session, confidential
}

// HasClosedSession reports whether any agenda item is confidential.
func (m *Meeting) HasClosedSession() bool {
	return len(m.closedSessions) > 0 && slices.ContainsFunc(m.Items, func(it *Item) bool {
		_, confidential := m.closedSessions[it.ID]
		return confidential
	})
}

// OutermostConfidentialItem returns the agenda item that makes the item with
// the given ID confidential: the item itself or one that contains it. If
// several do, it returns the outermost. It returns nil if the item is public or
// does not exist.
func (m *Meeting) OutermostConfidentialItem(id ID) (outermost *Item) {
	if len(m.closedSessions) == 0 {
		return nil
	}
	for it := m.Item(id); it != nil; it = m.Parent(it) {
		if _, confidential := m.closedSessions[it.ID]; confidential {
			outermost = it
		}
	}
	return outermost
}

// InClosedSession reports whether the running meeting is at a confidential
// agenda item. It remains true after the item ends, until the next item begins
// or the meeting closes.
func (m *Meeting) InClosedSession() bool {
	return len(m.closedSessions) > 0 && m.Phase() == Running && m.OutermostConfidentialItem(m.currentItemID()) != nil
}

// checkRemovalRevealsNoSecrets returns ErrConfidential if removing the agenda item
// would move confidential text or sub-items to a public part of the minutes.
func (m *Meeting) checkRemovalRevealsNoSecrets(it *Item) error {
	if m.OutermostConfidentialItem(it.ID) == nil {
		return nil
	}
	section := ItemSection(it.ID)
	isMovedNote := func(text Text) bool { return text.Key != NoteKey(it.ID) }
	hasText := m.hasMinutesContent(it) || slices.ContainsFunc(m.TypedTextsInSection(section), isMovedNote) ||
		len(m.Wording(HeadingKey(section)).Lines) > 1
	hasFiles := len(m.AttachmentsOf(Owner{Item: it.ID})) > 0
	return refuseIf(hasText || hasFiles || len(m.ItemWithSubItems(it)) > 1, ErrConfidential)
}

// checkUndoRevealsNoSecrets returns ErrUndoPublishes if an undo would make
// confidential text public. seq is the number of the first event to be undone.
//
// This can happen because undo never removes text typed into the minutes. For
// example, undoing the step that made an item confidential would expose the
// text typed under it since.
func (m *Meeting) checkUndoRevealsNoSecrets(seq uint64) error {
	edited := m.confidentialEntriesEditedAfter(seq)
	if len(edited) == 0 {
		return nil
	}
	return refuseIf(m.anyPassageWouldBePublic(m.Without(&Step{Event: Event{Seq: seq}}), edited), ErrUndoPublishes)
}

// checkRedoKeepsSecrets returns ErrRedoPublishes if the redo b would make
// confidential text public. For example, the secretary undoes the removal of a
// confidential agenda item, then types under it. Removing the item again could
// expose that text.
func (m *Meeting) checkRedoKeepsSecrets(b Redone) error {
	edited := m.confidentialEntriesEditedAfter(b.Seq)
	if len(edited) == 0 {
		return nil
	}
	redone := m.AsOf(m.history.last.Seq)
	b.apply(redone, Event{})
	return refuseIf(m.anyPassageWouldBePublic(redone, edited), ErrRedoPublishes)
}

// anyPassageWouldBePublic reports whether any of the given passages of the
// minutes would be public if m became changedMeeting. A passage that no longer
// exists in changedMeeting, such as the report of an undone vote, does not
// count.
func (m *Meeting) anyPassageWouldBePublic(changedMeeting *Meeting, keys []EntryKey) bool {
	secrets := changedMeeting.Secrets()
	before, after := slices.Collect(m.nonMemberIDs()), slices.Collect(changedMeeting.nonMemberIDs())
	isGone := func(part string) bool { return slices.Contains(before, ID(part)) && !slices.Contains(after, ID(part)) }
	return slices.ContainsFunc(keys, func(key EntryKey) bool {
		_, exists := changedMeeting.Text(key)
		if !key.IsTypedText() {
			exists = !slices.ContainsFunc(strings.Split(string(key), "/"), isGone)
		}
		return exists && !secrets.hidesAnyTextOfEntry(key)
	})
}

// confidentialEntriesEditedAfter returns the keys of the confidential passages
// that the secretary typed, reworded or moved after the event numbered seq.
func (m *Meeting) confidentialEntriesEditedAfter(seq uint64) []EntryKey {
	if !m.HasClosedSession() {
		return nil
	}
	var written, placed []EntryKey
	for _, s := range m.history.trail[min(seq, uint64(len(m.history.trail))):] {
		edit, _ := s.Body.(MinutesEdited)
		for _, e := range edit.Entries {
			if len(m.Wording(e.Key).Lines) > 0 || (e.Fact.Text != "" && m.Fact(e.Key) != Fact{}) {
				written = append(written, e.Key)
			}
		}
		for _, o := range edit.Orders {
			placed = append(placed, o.Keys...)
		}
	}
	if len(written)+len(placed) == 0 {
		return nil
	}
	// An order also lists the facts that did not move. If they were public
	// before the event, they may be public again.
	earlier := m.AsOf(seq - 1).Secrets()
	placed = filter(placed, func(key EntryKey) bool { return m.isTyped(key) || earlier.IsEntryConfidential(key) })
	return filter(append(written, placed...), m.Secrets().hidesAnyTextOfEntry)
}

// Secrets identifies the confidential parts of a meeting: its confidential
// agenda items and their speeches, votes, decisions and so on. In the zero
// value, nothing is confidential.
//
// Each part belongs to the agenda item during which it was recorded, unless the
// secretary moved it to another item in the minutes. The place of one of the
// [Meeting.ElectionsPlacedUnasked] does not make it public. A motion and its
// amendments are confidential together, and so are all rounds of an election.
// A motion that reconsiders or rescinds a confidential one is confidential too.
type Secrets struct {
	m         *Meeting
	items     map[ID]ID   // maps each confidential item or sub-item to the outermost one
	ids       map[ID]bool // sub-items, speeches, motions, elections, votes, decisions, actions and attachments
	mentioned map[ID]bool // every ID in the events that were recorded in closed session

	debates map[EntryKey]bool // the debate on each motion that goes back on a confidential one
}

// commitmentsID is the last part of the key of the entry in the minutes that
// lists all the commitments made in the members' joint pledge.
const commitmentsID ID = "commitments"

// hasSecrets reports whether m has a confidential item, or a removed result that was
// confidential. Such a result stays secret even if its item is removed or made public.
func (m *Meeting) hasSecrets() bool {
	return m.HasClosedSession() || slices.ContainsFunc(m.history.resultChanges, func(c ResultChange) bool {
		return c.wasSecret && c.Before != nil && m.Round(c.Before.ID) == nil
	})
}

// Secrets returns the confidential parts of m. The result is valid until the
// next event.
func (m *Meeting) Secrets() Secrets {
	if !m.hasSecrets() {
		return Secrets{}
	}
	s := Secrets{m, map[ID]ID{}, map[ID]bool{}, map[ID]bool{}, map[EntryKey]bool{}}
	s.collectConfidentialItems()
	s.collectIDsFromClosedSessions()
	s.collectStruckSecrets()
	s.collectConfidentialVotes()
	for _, speech := range m.Speeches {
		waiting := speech.Item == "" && s.mentioned[speech.ID]
		s.markSecretIf(speech.ID, waiting || s.isEntryInConfidentialItem(SpeechKey(speech.ID), speech.Item))
	}
	for _, d := range m.allDecisions() {
		ownEntry := d.Round == "" && s.isEntryInConfidentialItem(DecisionKey(d.ID), d.Item, m.DecidedUnder(d))
		s.markSecretIf(d.ID, ownEntry || s.ids[d.Round] || s.isPlacedInConfidentialItem(DecisionListEntryKey(d.ID)))
	}
	for _, p := range m.Postponements() {
		s.markSecretIf(p.ID, s.isEntryInConfidentialItem(p.Key(), m.PostponedUnder(p)))
	}
	for _, a := range m.allActions() {
		if a.Pledge && a.Origin == "" && s.mentioned[a.ID] { // a commitment has no item or entry of its own
			s.ids[a.ID], s.ids[commitmentsID] = true, true
		}
		followsSecret := s.ids[a.Decision] || s.ids[a.inheritedFrom]
		s.markSecretIf(a.ID, followsSecret || s.isEntryInConfidentialItem(ActionKey(a.ID), a.Item))
	}
	s.collectConfidentialAttachments()
	return s
}

// IsConfidential reports whether the sub-item, speech, motion, election, vote,
// decision, action or attachment with the given ID is confidential.
func (s Secrets) IsConfidential(id ID) bool { return s.ids[id] }

// HasItem reports whether the content of an agenda item is confidential.
func (s Secrets) HasItem(item ID) bool { return s.items[item] != "" }

// IsEntryConfidential reports whether the passage of the minutes with the given key
// is confidential. A passage is confidential if it was placed under a
// confidential agenda item, or reports something secret, such as a vote. The
// heading of a confidential item is public, but those of its sub-items are not.
func (s Secrets) IsEntryConfidential(key EntryKey) bool {
	if s.m == nil {
		return false
	}
	key = cmp.Or(key.ReportOfAnnex(), key)
	kind, ids, _ := strings.Cut(string(key), "/")
	if kind == entrykey.Heading {
		return s.ids[ID(key[strings.LastIndex(string(key), "/")+1:])]
	}
	if kind == entrykey.ChangedResult {
		hasKey := func(c ResultChange) bool { return c.Key() == key }
		return s.isChangeConfidential(findFunc(s.m.history.resultChanges, hasKey))
	}
	if placed := s.m.SectionOf(key).AgendaItemID(); s.HasItem(placed) || (placed != "" && key.IsTypedText()) {
		return s.HasItem(placed) || s.debates[key]
	}
	isSecret := func(id string) bool { return s.ids[ID(id)] || s.HasItem(ID(id)) }
	return slices.ContainsFunc(strings.Split(ids, "/"), isSecret)
}

// hidesAnyTextOfEntry reports whether the public minutes hide any text of the
// passage with the given key. They hide all of a confidential passage. They
// also hide any lines that the secretary added to the heading of a confidential
// agenda item.
func (s Secrets) hidesAnyTextOfEntry(key EntryKey) bool {
	item := idAfterPrefix(string(key), string(HeadingKey(itemPrefix)))
	return s.IsEntryConfidential(key) || (s.HasItem(item) && len(s.m.Wording(key).Lines) > 1)
}

// isPlacedInConfidentialItem reports whether the secretary placed the passage of
// the minutes with the given key under a confidential agenda item.
func (s Secrets) isPlacedInConfidentialItem(key EntryKey) bool {
	return s.HasItem(s.m.SectionOf(key).AgendaItemID())
}

func (s Secrets) markSecretIf(id ID, confidential bool) {
	if confidential {
		s.ids[id] = true
	}
}

// isEntryInConfidentialItem reports whether the passage of the minutes with the
// given key belongs to a confidential agenda item.
//
// If the secretary placed the passage under an item, only that item is checked.
// Otherwise it checks recordedUnderItems, the items during which the passage's
// content was recorded. One confidential item among them is enough.
func (s Secrets) isEntryInConfidentialItem(key EntryKey, recordedUnderItems ...ID) bool {
	if placed := s.m.SectionOf(key).AgendaItemID(); placed != "" {
		return s.HasItem(placed) || s.debates[key]
	}
	return slices.ContainsFunc(recordedUnderItems, s.HasItem)
}

// isVoteInConfidentialItem is like isEntryInConfidentialItem for the report of the vote r. An election
// also belongs to the item during which it was held, if the minutes may have placed it elsewhere unasked.
func (s Secrets) isVoteInConfidentialItem(r *Round, recordedUnderItems ...ID) bool {
	if slices.ContainsFunc(recordedUnderItems, s.HasItem) && slices.Contains(s.m.ElectionsPlacedUnasked(), r.ID) {
		return true
	}
	return s.isEntryInConfidentialItem(VoteKey(r.ID), recordedUnderItems...)
}

// collectConfidentialItems adds to s the confidential agenda items, their
// sub-items and the motions submitted for them.
func (s Secrets) collectConfidentialItems() {
	for _, it := range s.m.Items {
		outermost := s.m.OutermostConfidentialItem(it.ID)
		if outermost == nil {
			continue
		}
		s.items[it.ID] = outermost.ID
		s.markSecretIf(it.ID, it != outermost)
		for _, motion := range it.Submissions {
			s.ids[motion.ID] = true
		}
	}
}

// collectIDsFromClosedSessions adds to s.mentioned every ID that occurs in an
// event recorded in closed session. A closed session starts with a confidential
// agenda item. It lasts until a public item starts or the meeting closes.
func (s Secrets) collectIDsFromClosedSessions() {
	for step, item := range s.m.currentItems(s.m.history.done) {
		switch step.Body.(type) {
		case Closed:
			return
		case Revised, BusinessPlaced: // they may list business of any item
			continue
		}
		if s.HasItem(item) && !ConcernsAttachment(step.Body) { // attaching a file must not change the minutes
			visitStrings(reflect.ValueOf(step.Body), reflect.TypeFor[ID](), func(id string) {
				s.mentioned[ID(id)] = true
			})
		}
	}
}

// collectStruckSecrets adds to s the business that a correction removed from a closed
// session, because the secretary's wording of it remains among the edits of the minutes.
func (s Secrets) collectStruckSecrets() {
	struck := map[ID]bool{}
	for _, b := range s.m.revisions() {
		for step, item := range s.m.currentItems(b.applied.replaced) {
			if len(b.Splices) == 0 || step.Event.Seq > b.Splices[len(b.Splices)-1].Seq {
				break
			}

			strikes := func(x Splice) bool { return x.Remove && x.Seq == step.Event.Seq }
			if s.HasItem(item) && slices.ContainsFunc(b.Splices, strikes) {
				visitStrings(reflect.ValueOf(step.Body), reflect.TypeFor[ID](), func(id string) {
					struck[ID(id)] = true
				})
			}
		}
	}
	if len(struck) == 0 {
		return
	}
	for id := range s.m.nonMemberIDs() {
		delete(struck, id)
	}
	for id := range struck {
		s.markSecretIf(id, id != "" && s.m.Unit(id) == nil)
	}
}

// collectConfidentialVotes adds to s the IDs of the votes and elections that
// the public must not see. These are the votes under confidential agenda items,
// and related votes that would give them away, such as votes on amendments.
//
// An election that has had no vote yet is confidential if an event in closed
// session mentions it. It is also confidential if its nominations or its vote are
// planned under a confidential item.
func (s Secrets) collectConfidentialVotes() {
	for _, r := range s.m.Rounds {
		if r.Amends == "" {
			s.markSecretIf(r.ID, s.isVoteInConfidentialItem(r, r.Item, s.m.VotedUnder(r)))
		} else { // an amendment has entries of its own only if it was debated
			s.markSecretIf(r.ID, s.isPlacedInConfidentialItem(VoteKey(r.ID)))
			s.markSecretIf(r.ID, s.isEntryInConfidentialItem(VoteKey(r.Amends), r.Item))
		}
		s.markSecretIf(r.ID, s.isPlacedInConfidentialItem(MotionKey(r.ID)))
	}
	for _, d := range s.m.allDecisions() { // short minutes report a vote only in the list of decisions
		s.markSecretIf(d.Round, d.Round != "" && s.isPlacedInConfidentialItem(DecisionListEntryKey(d.ID)))
	}
	plan, hidesAll := s.m.plan(), s.impliesSecretElections()
	for _, e := range s.m.Elections {
		voted := slices.ContainsFunc(s.m.Rounds, func(r *Round) bool { return r.Election == e.ID })
		planned := slices.ContainsFunc(plan, func(b PlanRow) bool { return b.Election == e.ID && s.HasItem(b.Item) })
		s.markSecretIf(e.ID, !voted && (hidesAll || planned || s.mentioned[e.ID]))
	}
	for known := -1; known != len(s.ids); {
		known = len(s.ids)
		s.markRelatedVotesConfidential()
	}
}

// markRelatedVotesConfidential marks as confidential the votes and elections
// that would reveal a confidential vote, such as its amendments and other votes
// on the same ballot paper.
func (s Secrets) markRelatedVotesConfidential() {
	for _, r := range s.m.Rounds {
		s.markReversalOfSecret(r)
		related := slices.DeleteFunc([]ID{r.ID, r.Election, r.Amends, r.Sheet}, func(id ID) bool { return id == "" })
		if slices.ContainsFunc(related, s.IsConfidential) {
			for _, id := range related {
				s.ids[id] = true
			}
		}
	}
	for _, e := range s.m.Elections {
		s.markSecretIf(e.ID, s.ids[e.From])
	}
}

// VisitTexts calls visit with each value of type string that v contains in its exported fields.
func VisitTexts[T any](v T, visit func(string)) {
	visitStrings(reflect.ValueOf(v), reflect.TypeFor[string](), visit)
}

// visitStrings calls visit with each string of the given type that v contains.
// It reads only the exported and embedded fields of a struct.
func visitStrings(v reflect.Value, stringType reflect.Type, visit func(string)) {
	switch v.Kind() {
	case reflect.String:
		if v.Type() == stringType {
			visit(v.String())
		}
	case reflect.Pointer, reflect.Interface:
		visitStrings(v.Elem(), stringType, visit)
	case reflect.Slice:
		// Skip long lists without such strings, such as the marks of a ballot paper and the voters of a vote.
		element := v.Type().Elem()
		isNumber := element.Kind() <= reflect.Complex128
		isOtherString := element.Kind() == reflect.String && element != stringType
		if isNumber || isOtherString {
			return
		}
		for i := range v.Len() {
			visitStrings(v.Index(i), stringType, visit)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			// CanInterface answers for most exported fields, and is much quicker.
			if field := v.Field(i); field.CanInterface() || isExportedOrEmbedded(v.Type().Field(i)) {
				visitStrings(field, stringType, visit)
			}
		}
	}
}

func isExportedOrEmbedded(f reflect.StructField) bool { return f.IsExported() || f.Anonymous }

// ConfidentialTexts returns the lines of text that occur only in the
// confidential parts of m, in no particular order. Before a screen shows text
// to an audience, it checks the text against these lines.
//
// If m is a redacted copy from [Meeting.Public], the result is the lines that
// were removed from it.
func (m *Meeting) ConfidentialTexts() (texts []string) {
	if m.IsRedacted() {
		m = m.history.withheld.m
	}
	public := m.Public()
	if public == m {
		return nil
	}

	seen := map[string]bool{"": true}
	for _, it := range m.Items {
		if it.Label == "" { // the position of a hidden sub-item is no secret, and public headings have the same figures
			seen[it.Number] = true
		}
	}
	public.forEachLineOfMeetingText(func(line string) { seen[line] = true })
	m.forEachLineOfMeetingText(func(line string) {
		if !seen[line] {
			seen[line], texts = true, append(texts, line)
		}
	})
	return texts
}

// forEachLineOfMeetingText calls visit with each line of text in the state of m
// and in the secretary's wording of the minutes.
func (m *Meeting) forEachLineOfMeetingText(visit func(string)) {
	split := func(text string) {
		for line := range strings.SplitSeq(text, "\n") {
			visit(line)
		}
	}
	state := *m
	state.Rounds = copyAndModifyEach(m.Rounds, func(r *Round) { r.Cards = nil }) // their holdings have their texts
	VisitTexts(&state, split)
	VisitTexts(m.ResultChanges(), split)
	for _, wording := range m.history.edits.wordings {
		VisitTexts(wording.Lines, split)
	}
}

// The code below keeps a motion that reconsiders or rescinds a decision from giving away a closed
// session, whichever of the two was taken in it.

// goesBackOnSecret reports whether the motion r reconsiders or rescinds a confidential decision, or
// takes up a motion that did. Its words would quote that decision.
func (s Secrets) goesBackOnSecret(r *Round) bool {
	if r.Reverses != nil && s.ids[r.Reverses.Of] {
		return true
	}
	resumed := s.m.Round(r.resumes)
	if resumed == nil { // a public view lacks a confidential motion
		return false
	}
	return (resumed.Reversed != "" && s.ids[resumed.ID]) || s.goesBackOnSecret(resumed)
}

// markReversalOfSecret marks the motion r as confidential if it goes back on a confidential decision.
// The clauses into which r was divided, and the debate on r, are confidential with it.
func (s Secrets) markReversalOfSecret(r *Round) {
	if !s.goesBackOnSecret(r) {
		return
	}
	s.ids[r.ID] = true
	for _, clause := range r.Division.Clauses {
		s.ids[clause.ID] = true
		for _, x := range s.m.Rounds[indexByID(s.m.Rounds, r.ID):] {
			s.markSecretIf(x.ID, x.AsMoved == clause.Question || findByID(x.Together, clause.ID) != nil)
		}
	}
	for _, key := range s.m.debateOn(r) {
		s.debates[key] = true
	}
}

// debateOn returns the passages of the minutes between the words of the motion r and its result,
// apart from other votes. The result moves below the debate only after r has ended, so a passage
// that follows it counts too if it was there by then.
func (m *Meeting) debateOn(r *Round) (debate []EntryKey) {
	keys := m.EntryOrderInSection(m.SectionOf(VoteKey(r.ID)))
	from := slices.IndexFunc(keys, func(key EntryKey) bool { return key == MotionKey(r.ID) || key == VoteKey(r.ID) })
	result, early := slices.Index(keys, VoteKey(r.ID)), m.passagesPlacedBeforeEndOf(r)
	for i, key := range keys {
		isVote := func(x *Round) bool { return key == VoteKey(x.ID) || key == MotionKey(x.ID) }
		isInDebate := from >= 0 && i > from && (i < result || early[key])
		if isInDebate && !slices.ContainsFunc(m.Rounds, isVote) {
			debate = append(debate, key)
		}
	}
	return debate
}

// passagesPlacedBeforeEndOf returns the passages that had a place in the minutes when the motion r
// first ended, or all of them if it has not.
func (m *Meeting) passagesPlacedBeforeEndOf(r *Round) map[EntryKey]bool {
	end := slices.IndexFunc(m.history.done, func(s Step) bool {
		switch s.Body.(type) {
		case RoundDeclared, ResultStated, MotionLeft, MotionEnded, MotionDivided, RoundVoided:
			return IsAbout(s.Body, r.ID)
		}
		return false
	})
	placed := map[EntryKey]bool{}
	for _, s := range m.history.trail {
		if end >= 0 && s.Event.Seq >= m.history.done[end].Event.Seq {
			break
		}
		edit, _ := s.Body.(MinutesEdited)
		for _, order := range edit.Orders {
			for _, key := range order.Keys {
				placed[key] = true
			}
		}
	}
	return placed
}

// redactReversals removes from the public view v any sign that a confidential motion cancelled a public
// decision, or restored one by cancelling its rescission. The public vote reads as it was held, but its
// decision and action are left out. The votes of v must be copies.
func redactReversals(v *Meeting) {
	if !slices.ContainsFunc(v.Rounds, func(r *Round) bool { return r.Reversed != "" }) {
		return
	}
	var changedInPrivate []*Round
	for _, r := range slices.Backward(v.Rounds) { // a reversal depends on later motions
		isInForce := r.Reversed == ""
		r.Reversed = v.reversalBy(v.motionsGoingBackOn(r))
		if isInForce != (r.Reversed == "") {
			changedInPrivate = append(changedInPrivate, r)
		} else if d := v.Decision(r.ID); d != nil && !isInForce && r.State != Void {
			d.Struck = string(r.Reversed)
		}
	}
	for _, r := range changedInPrivate {
		r.Reversed, v.Decisions = "", removeByID(v.Decisions, r.ID)
		v.Actions = filter(v.Actions, func(a *Action) bool { return a.Decision != r.ID })
	}
}
