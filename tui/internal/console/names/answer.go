package names

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/slice"
	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// This file records an answer, and puts its names in the place of their line.

// answer returns the request that records the answer about the line of t as one action. If isTaken is true, the
// paragraph or the entry goes. r, which may be empty, records the entries in its place.
func (a *Asker) answer(t turn, isTaken bool, r ui.Record) WithContext {
	return func(c *Context) request.Request {
		l := t.line
		added := addedBy(r.Bodies)
		answered := meeting.NameLineAnswered{Line: l.Key, IsTaken: isTaken}
		for _, id := range added {
			answered.Names = append(answered.Names, string(id))
		}

		isJoint := func(b meeting.Body) bool { return b == meeting.Body(meeting.EventsJoined{}) }
		bodies := append([]meeting.Body{answered}, slices.DeleteFunc(slices.Clone(r.Bodies), isJoint)...)
		if moves := movesIntoPlace(c.Meeting, l, added); moves != nil {
			if _, err := c.Preview(slices.Concat(bodies, moves)...); err == nil { // a speech may have been made
				bodies = append(bodies, moves...)
			}
		}

		a.isStraying = false
		closeQuestion(c, a.question)
		return ui.RecordOf(meeting.AsOneAction(bodies...)...).AndThen(a.returnToBox(l, r, t.next))
	}
}

// addedBy returns the IDs of the entries that bodies add to a list of names.
func addedBy(bodies []meeting.Body) (ids []meeting.ID) {
	for _, b := range bodies {
		switch b := b.(type) {
		case meeting.Nominated, meeting.OfficerAdded, meeting.SpeechQueued, meeting.GuestAdded:
			ids = append(ids, meeting.FieldID(b, meeting.IDField))
		case meeting.NominatedAll:
			ids = append(ids, slice.Map(b.Nominees, func(n meeting.NewNominee) meeting.ID { return n.ID })...)
		}
	}
	return ids
}

// movesIntoPlace returns the payloads that move added, the new entries for l, to the place of l in its list. It
// returns nil if they belong at the end.
func movesIntoPlace(m *meeting.Meeting, l meeting.NameLine, added []meeting.ID) []meeting.Body {
	entries := m.NamesIn(l.List)
	if len(added) == 0 || l.At >= len(entries) {
		return nil
	}
	if e := m.Election(meeting.ID(l.List)); e != nil {
		return []meeting.Body{meeting.NomineesOrdered{Election: e.ID, Nominees: slices.Insert(entries, l.At, added...)}}
	}

	return slice.Map(added, func(id meeting.ID) meeting.Body {
		switch l.List {
		case meeting.TellerList:
			return meeting.OfficerMoved{Officer: id, Before: entries[l.At]}
		case meeting.SpeakerList:
			return meeting.SpeechMoved{Speech: id, Before: entries[l.At]}
		}
		return meeting.GuestMoved{Guest: id, Before: entries[l.At]}
	})
}

// returnToBox returns the request that brings any open box up to date, once names have been recorded for l.
// It then handles next.
func (a *Asker) returnToBox(l meeting.NameLine, names ui.Record, next request.Request) WithContext {
	return func(c *Context) request.Request {
		top := c.Dialogs.Top()
		switch {
		case names.Bodies == nil || c.Dialogs.Traits().NameBox.List != l.List:
			return next
		case l.List == meeting.TellerList:
			if len(c.Meeting.With(meeting.HeadTeller)) > 0 {
				dialog.FormIn(top).ProposeOption(text.Role, slices.Index(c.Meeting.Roles(), meeting.Teller))
			}
			return next
		}

		c.Dialogs.Close(top)
		if a.wantsDetails && names.Then != nil {
			next = typing.Retype{Input: []tea.Msg{dialog.Key{Name: "tab"}.Press()}}
		}
		return request.Batch{names.Then, next}
	}
}
