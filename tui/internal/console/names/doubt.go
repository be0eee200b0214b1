package names

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/who"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// This file marks a new name that resembles a listed one, and replaces it if the secretary says so.

// WithDoubt returns r with a [meeting.NameDoubted], if r adds one new name that may stand for a listed person. An
// answer about a line gets none, because the secretary has seen the choice. Nor does a winner, who cannot change.
func WithDoubt(c *ui.Context, r ui.Record) ui.Record {
	_, isAnswer := ui.FirstRecordedBy[meeting.NameLineAnswered](r)
	opensVote := slices.ContainsFunc(r.Bodies, func(b meeting.Body) bool { return meeting.VotesOpenedBy(b) != nil })
	added, isLive := addedBy(r.Bodies), c.TakesNameLines() && c.Meeting.Phase() == meeting.Running
	if len(added) != 1 || isAnswer || opensVote || !isLive {
		return r
	}

	if l, exists := newNameIn(c.Meeting, r.Bodies); exists && isDoubted(c, l) {
		r.Bodies = append(slices.Clip(r.Bodies), meeting.EventsJoined{}, meeting.NameDoubted{Entry: added[0]})
	}
	return r
}

// isDoubted reports whether the new name l may stand for a listed person.
func isDoubted(c *ui.Context, l meeting.NameLine) bool {
	list := people.Candidates
	if l.List == meeting.SpeakerList {
		list = people.Attendees
	}
	directory := who.New(list(c))

	// A name that was recorded earlier has had its question, unless it still has its mark.
	called, _ := who.CutPost(l.Text)
	m := directory.Find(called)
	isMarked := func(other meeting.NameLine) bool { return other.Entry != "" && name.Equal(other.Text, l.Text) }
	isKnown := m.Fit == who.Sure && m.IsWhole && !slices.ContainsFunc(c.NameLines(), isMarked)
	return !isKnown && directory.Resembling(l.Text) != nil
}

// newNameIn returns the list and the text of the nominee, teller or speaker that bodies add. It reports false if
// they add none, or a member.
func newNameIn(m *meeting.Meeting, bodies []meeting.Body) (l meeting.NameLine, exists bool) {
	for _, b := range bodies {
		switch b := b.(type) {
		case meeting.Nominated:
			e := m.Election(b.Election)
			l.List, l.Text = meeting.NameList(b.Election), b.Name
			return l, b.Unit == "" && e != nil && !e.IsChoice()
		case meeting.OfficerAdded:
			l.List, l.Text = meeting.TellerList, b.Person.Called()
			return l, b.Role == meeting.HeadTeller || b.Role == meeting.Teller
		case meeting.SpeechQueued:
			l.List, l.Text = meeting.SpeakerList, b.Speaker
			return l, b.Unit == ""
		}
	}
	return l, false
}

// readDoubted returns the listed people whom l, a recorded name, may stand for.
func readDoubted(c *ui.Context, l meeting.NameLine) dialog.NameReadings {
	rows := pickerFor(c, l).RowsResembling(c.Frame, l.Text)
	return dialog.NameReadings{Rows: rows, IsOneName: true, Prompt: c.T(text.NameIsRecorded)}
}

// changeOfEntry returns the record of changes, which follow the answer about the entry of l. It reports false if
// there are none, or if the meeting would refuse them.
func changeOfEntry(c *ui.Context, l meeting.NameLine, changes ...meeting.Body) (r ui.Record, isValid bool) {
	r.Bodies = changes
	if e := c.Meeting.Election(meeting.ID(l.List)); e != nil {
		r.Then = nominations.NominateAnother(e.ID)
	}

	_, err := c.Preview(append([]meeting.Body{meeting.NameLineAnswered{Line: l.Key, IsTaken: true}}, changes...)...)
	return r, changes != nil && err == nil
}

// replacing returns bodies, which add one entry to the list of l, so that they change the entry of l instead. It
// keeps that entry's place and details. It returns nil if bodies add no entry, or several.
func replacing(m *meeting.Meeting, l meeting.NameLine, bodies []meeting.Body) (changes []meeting.Body) {
	added := addedBy(bodies)
	if len(added) != 1 {
		return nil
	}

	if e := m.Election(meeting.ID(l.List)); e != nil {
		return nominations.ReplacingNominee(m, e, l.Entry, bodies)
	}

	for _, b := range bodies {
		switch b := b.(type) {
		case meeting.OfficerAdded:
			old := m.With(meeting.HeadTeller, meeting.Teller)[l.At]
			old.Person = b.Person
			changes = append(changes, meeting.OfficerChanged{Officer: old})
		case meeting.SpeechQueued:
			old := m.Speeches[l.At].NewSpeech
			old.Unit, old.Speaker = b.Unit, b.Speaker
			changes = append(changes, meeting.SpeechChanged{NewSpeech: old})
		}
	}
	return changes
}

// removalOf returns the payload that takes the entry of l off its list.
func removalOf(l meeting.NameLine) meeting.Body {
	switch l.List {
	case meeting.TellerList:
		return meeting.OfficerRemoved{Officer: l.Entry}
	case meeting.SpeakerList:
		return meeting.SpeechWithdrawn{Speech: l.Entry}
	}
	return meeting.NomineeRemoved{Election: meeting.ID(l.List), Nominee: l.Entry}
}
