package names

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// This file marks a new name that resembles a listed one, and replaces it if the secretary says so.

// WithDoubt returns r with a [meeting.NameDoubted], if r adds one new name that may stand for a listed person. An
// answer about a line gets none, because the secretary has seen the choice.
func WithDoubt(c *ui.Context, r ui.Record) ui.Record {
	_, isAnswer := ui.FirstRecordedBy[meeting.NameLineAnswered](r)
	added := addedBy(r.Bodies)
	if len(added) != 1 || isAnswer || !c.TakesNameLines() || c.Meeting.Phase() != meeting.Running {
		return r
	}

	l, exists := newNameIn(c.Meeting, r.Bodies)
	if !exists {
		return r
	}

	// A name that was recorded earlier has had its question, unless it still has its mark.
	isMarked := func(other meeting.NameLine) bool { return other.Entry != "" && name.Equal(other.Text, l.Text) }
	picker := pickerFor(c, l)
	if (picker.Lists(l.Text) && !slices.ContainsFunc(c.NameLines(), isMarked)) || !picker.HasResembling(l.Text) {
		return r
	}

	r.Bodies = append(slices.Clip(r.Bodies), meeting.EventsJoined{}, meeting.NameDoubted{Entry: added[0]})
	return r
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

	_, err := c.Preview(append([]meeting.Body{meeting.NameLineAnswered{Line: l.Key}}, changes...)...)
	return r, changes != nil && err == nil
}

// replacing returns bodies, which add one entry to the list of l, so that they change the entry of l instead. It
// keeps that entry's place and details. It returns nil if bodies add no entry, or several.
func replacing(m *meeting.Meeting, l meeting.NameLine, bodies []meeting.Body) (changes []meeting.Body) {
	added := addedBy(bodies)
	if len(added) != 1 {
		return nil
	}

	for _, b := range bodies {
		switch b := b.(type) {
		case meeting.Nominated:
			changes = append(changes, replacingNominee(m.Election(b.Election), l.Entry, b.NewNominee)...)
		case meeting.OfficerAdded:
			old := m.With(meeting.HeadTeller, meeting.Teller)[l.At]
			old.Person = b.Person
			changes = append(changes, meeting.OfficerChanged{Officer: old})
		case meeting.SpeechQueued:
			old := m.Speeches[l.At].NewSpeech
			old.Unit, old.Speaker = b.Unit, b.Speaker
			changes = append(changes, meeting.SpeechChanged{NewSpeech: old})
		case meeting.NomineePositionSet, meeting.NomineeSeconderSet: // they are for an entry that will not exist
		default: // such as an honorific for the member
			changes = append(changes, b)
		}
	}
	return changes
}

// replacingNominee returns the payloads that make n of the nominee for e with the given ID. The sponsors stay.
func replacingNominee(e *meeting.Election, id meeting.ID, n meeting.NewNominee) []meeting.Body {
	old := e.Nominees[slices.IndexFunc(e.Nominees, func(n *meeting.Nominee) bool { return n.ID == id })]
	n.ID, n.By = id, old.By
	changes := []meeting.Body{meeting.NomineeChanged{Election: e.ID, NewNominee: n}}
	if n.Unit != "" && old.Position != "" { // the list gives a member's position
		changes = append(changes, meeting.NomineePositionSet{Election: e.ID, Nominee: id, With: true})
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
