package paper

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
)

// Every person in a document is named through the functions in this file. They
// return a meeting.Person, whose String method gives the honorific, name,
// position and unit, and whose Called method gives the honorific and name.

// person returns p, completed from the meeting's lists and in the
// organisation's form of address.
func (w *writer) person(p meeting.Person) meeting.Person { return w.m.Addressed(w.m.Identify(p)) }

// guest is like person, for the guest g.
func (w *writer) guest(g meeting.Guest) meeting.Person {
	return w.m.Addressed(meeting.Participant{Person: g.Person, Guest: true})
}

// attendee is like person, for whoever attends for the member u.
func (w *writer) attendee(u *meeting.Unit) meeting.Person { return w.m.Addressed(u.Participant()) }

// withoutUnit returns p in the organisation's form of address, for a place where
// the document has already named their unit.
func (w *writer) withoutUnit(p meeting.Person) meeting.Person {
	return w.m.Addressed(meeting.Participant{Person: p})
}

// mention returns the person that the user named by typed, for use inside a
// sentence. Vietnamese gives the full form, and English the short one. It
// returns typed unchanged unless that names exactly one listed person.
func (w *writer) mention(typed string) string {
	p, ok := w.m.ParticipantCalled(typed)
	if !ok {
		return typed
	}
	person := w.m.Addressed(p)
	if w.isVietnamese() || strings.Contains(typed, ",") {
		return lowerHonorific(person.String())
	}
	return person.Called()
}

// briefMention is like mention, but gives the short form in every language
// unless the user typed a position.
func (w *writer) briefMention(typed string) string {
	if p, ok := w.m.ParticipantCalled(typed); ok && !strings.Contains(typed, ",") {
		return lowerHonorific(w.m.Addressed(p).Called())
	}
	return w.mention(typed)
}

// mentionEach returns the result of mention for each of names.
func (w *writer) mentionEach(names []string) []string {
	out := make([]string, len(names))
	for i, s := range names {
		out[i] = w.mention(s)
	}
	return out
}

// speakerName returns the speaker of s for the start of a sentence. A member
// organisation is named through its attendee, if their name is known.
func (w *writer) speakerName(s *meeting.Speech) string {
	speaker, u := asClause(s.Speaker), w.m.Unit(s.Unit)
	if u == nil {
		return upperFirst(w.mention(speaker))
	}
	speaker = u.Renamed(speaker)
	attendee := u.Attendee()
	isAttendee := name.Equal(speaker, u.Name) || name.Equal(speaker, attendee.Name) ||
		name.Equal(speaker, attendee.Called())
	hasOwnName := asClause(attendee.Name) != "" && !strings.Contains(name.Fold(attendee.Name), name.Fold(u.Name))
	switch {
	case isAttendee && w.settings.Persons && !w.isVietnamese():
		return upperFirst(w.attendee(u).Called())
	case isAttendee && (w.settings.Persons || hasOwnName):
		return upperFirst(asClause(w.attendee(u).String()))
	case !w.settings.Persons && !strings.Contains(name.Fold(speaker), name.Fold(u.Name)):
		return upperFirst(speaker) + " (" + u.Name + ")"
	}
	return upperFirst(speaker)
}
