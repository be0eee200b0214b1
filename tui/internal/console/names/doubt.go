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

// WithDoubts returns r with a [meeting.NameDoubted] for each of its new names that may stand for a listed person.
// The answer for one name gets none, because the secretary has seen the choice. Nor does a winner, who cannot
// change, or a long list of outsiders.
func WithDoubts(c *ui.Context, r ui.Record) ui.Record {
	const mostNewNames = 20
	added := newNamesIn(c.Meeting, r.Bodies)
	if added == nil || len(added) > mostNewNames || !c.TakesNameLines() {
		return r
	}

	answer, _ := ui.FirstRecordedBy[meeting.NameLineAnswered](r)
	opensVote := func(b meeting.Body) bool { return meeting.VotesOpenedBy(b) != nil }
	if len(answer.Names) == 1 || slices.ContainsFunc(r.Bodies, opensVote) {
		return r
	}

	list := people.Candidates
	if added[0].List == meeting.SpeakerList {
		list = people.Attendees
	}
	directory, marked := who.New(list(c)), c.NameLines()
	for _, l := range added {
		if isDoubted(directory, l.Text, marked) {
			r.Bodies = append(slices.Clip(r.Bodies), meeting.EventsJoined{}, meeting.NameDoubted{Entry: l.Entry})
		}
	}
	return r
}

// isDoubted reports whether the new name typed may stand for a person in directory. It reports false for a name
// that was recorded earlier, unless that name is still among marked.
func isDoubted(directory *who.Directory, typed string, marked []meeting.NameLine) bool {
	if directory.Resembling(typed) == nil {
		return false
	}

	called, _ := who.CutPost(typed)
	m := directory.Find(called)
	isSame := func(l meeting.NameLine) bool { return l.Entry != "" && name.Equal(l.Text, typed) }
	isKnown := m.Fit == who.Sure && m.IsWhole
	return !isKnown || slices.ContainsFunc(marked, isSame)
}

// newNamesIn returns the nominees, tellers and speakers that bodies add, unless they are linked to a member.
func newNamesIn(m *meeting.Meeting, bodies []meeting.Body) (added []meeting.NameLine) {
	add := func(list meeting.NameList, id meeting.ID, called string) {
		added = append(added, meeting.NameLine{List: list, Entry: id, Text: called})
	}
	nominate := func(election meeting.ID, nominees ...meeting.NewNominee) {
		for _, n := range nominees {
			if e := m.Election(election); n.Unit == "" && e != nil && !e.IsChoice() {
				add(meeting.NameList(election), n.ID, n.Name)
			}
		}
	}

	for _, b := range bodies {
		switch b := b.(type) {
		case meeting.Nominated:
			nominate(b.Election, b.NewNominee)
		case meeting.NominatedAll:
			nominate(b.Election, b.Nominees...)
		case meeting.OfficerAdded:
			if b.Role == meeting.HeadTeller || b.Role == meeting.Teller {
				add(meeting.TellerList, b.ID, b.Person.Called())
			}
		case meeting.SpeechQueued:
			if b.Unit == "" {
				add(meeting.SpeakerList, b.ID, b.Speaker)
			}
		}
	}
	return added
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

	_, err := previewAnswer(c, l, changes)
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

// withoutName returns c as it would be if the entry of l had no name, so that the name which is to replace it is
// not taken for a misspelling of it. It returns c if l is a paragraph.
func withoutName(c *ui.Context, l meeting.NameLine) *ui.Context {
	const nobody = "?"
	var nameless meeting.Body
	switch {
	case isParagraph(l):
		return c
	case l.List == meeting.TellerList:
		nameless = meeting.OfficerAdded{Person: meeting.Person{Name: nobody}}
	case l.List == meeting.SpeakerList:
		nameless = meeting.SpeechQueued{Speaker: nobody}
	default:
		nameless = meeting.Nominated{Name: nobody}
	}

	changed, err := previewAnswer(c, l, replacing(c.Meeting, l, []meeting.Body{nameless}))
	if err != nil {
		return c
	}
	without := *c
	without.Meeting = changed
	return &without
}

// previewAnswer returns the meeting as it would be after an answer about the entry of l, which makes changes.
func previewAnswer(c *ui.Context, l meeting.NameLine, changes []meeting.Body) (*meeting.Meeting, error) {
	return c.Preview(append([]meeting.Body{meeting.NameLineAnswered{Line: l.Key, IsTaken: true}}, changes...)...)
}

// hasDetails reports whether the entry of l has more than a name, which its removal would lose.
func hasDetails(m *meeting.Meeting, l meeting.NameLine) bool {
	switch l.List {
	case meeting.TellerList:
		return m.With(meeting.HeadTeller, meeting.Teller)[l.At].Role == meeting.HeadTeller
	case meeting.SpeakerList:
		s := m.Speeches[l.At]
		return s.State() != meeting.SpeechQueuedUp || s.Note != ""
	}
	n := m.Election(meeting.ID(l.List)).Nominees[l.At]
	return n.By != "" || n.Seconder != ""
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
