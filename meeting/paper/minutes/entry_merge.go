package minutes

import (
	"slices"
	"strings"
	"sync"

	"thuky/meeting"
)

// A Conflict identifies an entry of the minutes that was edited on two devices
// at the same time. The entry keeps the other device's version.
//
// It has these fields:
//
//	Key  meeting.EntryKey
//	Copy meeting.EntryKey // a new passage below the entry, with this device's version
//
// Copy is empty if this device only deleted, restored or omitted the entry.
type Conflict struct {
	Key meeting.EntryKey
	// Copy is the key of a new passage below the entry, which holds this
	// device's version. It is empty if this device only deleted, restored or
	// omitted the entry.
	Copy meeting.EntryKey
}

// MergeEdit adapts b, an edit of the minutes, to changes that other devices
// have since made to m. lastSeenEvent is the number of the last event that the
// author of b saw.
//
// No text is lost. If another device changed the same passage, the version in b
// is added below it, with an ID from newID, unless it only continues that version.
// A passage that another device moved to a different section stays there.
//
// If m already contains every change in b, [meeting.Meeting.Check] rejects the
// result with [meeting.ErrNoChange].
func MergeEdit(
	m *meeting.Meeting, b meeting.MinutesEdited, lastSeenEvent uint64, newID func() meeting.ID,
) (merged meeting.MinutesEdited, conflicts []Conflict) {
	base := m.AsOf(lastSeenEvent)
	was := sync.OnceValue(func() []Section { return Sections(base, base.MinutesStyle()) })
	now := sync.OnceValue(func() []Section { return Sections(m, m.MinutesStyle()) })
	if len(b.Orders) > 0 {
		merged.Orders = withoutEntriesMovedOnOtherDevices(b.Orders, was(), now())
	}

	for _, mine := range b.Entries {
		theirs := m.Wording(mine.Key)
		linesAgree := mayReplaceLines(base.Wording(mine.Key).Lines, theirs.Lines, mine.Lines)
		words := mine.Lines
		if len(words) == 0 && mine.Fact.Text != "" {
			words = strings.Split(mine.Fact.Text, "\n")
		}
		switch {
		case linesAgree && !conflictsWithFactOf(m, base, mine):
			mine.Fact = keepingTheirDetails(mine.Fact, base.Fact(mine.Key), m.Fact(mine.Key))
			merged.Entries = append(merged.Entries, mine)
		case len(words) == 0:
			conflicts = append(conflicts, Conflict{Key: mine.Key})
		default:
			c := Conflict{mine.Key, meeting.TypedTextKey(newID())}
			wording := meeting.EntryWording{Lines: words, Omit: mine.Omit}
			merged.Entries = append(merged.Entries, meeting.EntryEdit{Key: c.Copy, EntryWording: wording})
			merged.Orders = insertConflictCopy(merged.Orders, slices.Concat(now(), was()), c)
			conflicts = append(conflicts, c)
		}
	}
	return merged, conflicts
}

// mayReplaceLines reports whether mine can replace theirs without losing another device's edit. Both are
// versions of the passage base.
func mayReplaceLines(base, theirs, mine []string) bool {
	if len(theirs) == 0 || slices.Equal(theirs, base) || slices.Equal(theirs, mine) {
		return true
	}

	// Another device may have recorded "The door" from the draft of a sleeping one, which then finishes the
	// sentence. If theirs has changed any words of base, it may be a correction, such as "20" beside "200".
	continues := func(longer, start []string) bool {
		return strings.HasPrefix(strings.Join(longer, "\n"), strings.Join(start, "\n"))
	}
	return continues(mine, theirs) && continues(theirs, base)
}

// withoutEntriesMovedOnOtherDevices stops an edit of the minutes from undoing a
// move made on another device. orders lists the passages that the edit puts in
// each section. It returns a copy of orders, leaving out each passage that this
// edit kept in place but another device moved to a different section.
//
// base is the minutes before either change. current is the minutes now.
func withoutEntriesMovedOnOtherDevices(orders []meeting.SectionOrder, base, current []Section) []meeting.SectionOrder {
	orders = slices.Clone(orders)
	for i, o := range orders {
		orders[i].Keys = slices.DeleteFunc(slices.Clone(o.Keys), func(key meeting.EntryKey) bool {
			was, _ := FindEntry(base, key)
			is, _ := FindEntry(current, key)
			return was != nil && is != nil && was.ID == o.Section && is.ID != o.Section
		})
	}
	return orders
}

// insertConflictCopy keeps both versions of a passage of the minutes that two
// devices edited. It puts this device's version (c.Copy) directly below the
// other device's version (c.Key).
//
// orders gives the order of the passages in each section. The function updates
// and returns it. current holds the sections of the latest minutes, followed by
// earlier ones in case c.Key has gone.
func insertConflictCopy(orders []meeting.SectionOrder, current []Section, c Conflict) []meeting.SectionOrder {
	naming := func(key meeting.EntryKey) int {
		return slices.IndexFunc(orders, func(o meeting.SectionOrder) bool { return slices.Contains(o.Keys, key) })
	}
	at := naming(c.Key)
	if at < 0 {
		section, _ := FindEntry(current, c.Key)
		at = slices.IndexFunc(orders, func(o meeting.SectionOrder) bool { return o.Section == section.ID })
		if at < 0 {
			orders, at = append(orders, meeting.SectionOrder{Section: section.ID}), len(orders)
		}
		movesAway := func(key meeting.EntryKey) bool { return naming(key) >= 0 && naming(key) != at }
		orders[at] = orders[at].WithMissingEntriesFrom(slices.DeleteFunc(section.KeysAfterHeading(), movesAway))
	}
	keys := orders[at].Keys
	orders[at].Keys = slices.Insert(keys, slices.Index(keys, c.Key)+1, c.Copy) // a heading has no index
	return orders
}
