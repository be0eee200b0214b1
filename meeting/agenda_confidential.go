package meeting

import (
	"maps"
	"slices"
	"strings"
	"time"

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
	"Nội dung này họp kín. Hãy xóa phần ghi chép và các mục con trước, để chúng không bị công khai.",
	"This item is confidential. Delete its text and sub-items first, so that they do not become public.",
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
	return refuseIf(hasText || len(m.ItemWithSubItems(it)) > 1, ErrConfidential)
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
