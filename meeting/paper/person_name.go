package paper

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
)

// Every person in a document is named through the functions in this file. They
// return a meeting.Person, whose String method gives the honorific, name,
// position and unit, and whose Called method gives the honorific and name.

// personForDocument returns p as documents name them. It fills in missing details from the
// meeting's lists of people, and applies the organisation's preferred
// honorific.
func (w *writer) personForDocument(p meeting.Person) meeting.Person {
	return w.m.PersonAsNamedInDocuments(w.m.LookUpParticipant(p))
}

// guestForDocument returns the guest g as documents name them, with the organisation's
// preferred honorific.
func (w *writer) guestForDocument(g meeting.Guest) meeting.Person {
	return w.m.PersonAsNamedInDocuments(meeting.Participant{Person: g.Person, Guest: true})
}

// attendeeForDocument returns the person who attends for the member u, with the
// organisation's preferred honorific.
func (w *writer) attendeeForDocument(u *meeting.Unit) meeting.Person {
	return w.m.PersonAsNamedInDocuments(u.Participant())
}

// personWithoutOrganisation returns p with the organisation's preferred honorific, but
// without the member organisation that p represents. Use it where the document
// has already named that organisation.
func (w *writer) personWithoutOrganisation(p meeting.Person) meeting.Person {
	return w.m.PersonAsNamedInDocuments(meeting.Participant{Person: p})
}

// nameForSentence converts a name that the user typed to the form in which a sentence
// refers to that person. Vietnamese uses the full form, and English the short
// one. The name is returned unchanged unless it matches exactly one person
// listed for the meeting.
func (w *writer) nameForSentence(typed string) string {
	p, ok := w.m.ParticipantCalled(typed)
	if !ok {
		return typed
	}
	person := w.m.PersonAsNamedInDocuments(p)
	if w.isVietnamese() || strings.Contains(typed, ",") {
		return lowerHonorific(person.String())
	}
	return person.Called()
}

// shortNameForSentence converts a name that the user typed to the short form in which a
// sentence refers to that person, in any language. If the user also typed a
// position, Vietnamese uses the full form instead.
func (w *writer) shortNameForSentence(typed string) string {
	if p, ok := w.m.ParticipantCalled(typed); ok && !strings.Contains(typed, ",") {
		return lowerHonorific(w.m.PersonAsNamedInDocuments(p).Called())
	}
	return w.nameForSentence(typed)
}

// namesForSentence converts each name that the user typed to the form in which a
// sentence refers to that person: full in Vietnamese, and short in English.
func (w *writer) namesForSentence(names []string) []string {
	out := make([]string, len(names))
	for i, s := range names {
		out[i] = w.nameForSentence(s)
	}
	return out
}

// speakerName returns the speaker of s for the start of a sentence. A member
// organisation is named through its attendee, if their name is known.
func (w *writer) speakerName(s *meeting.Speech) string {
	speaker, u := asClause(s.Speaker), w.m.Unit(s.Unit)
	if u == nil {
		return upperFirst(w.nameForSentence(speaker))
	}
	speaker = u.Renamed(speaker)
	attendee := u.Attendee()
	isAttendee := name.Equal(speaker, u.Name) || name.Equal(speaker, attendee.Name) ||
		name.Equal(speaker, attendee.Called())
	hasOwnName := asClause(attendee.Name) != "" && !strings.Contains(name.Fold(attendee.Name), name.Fold(u.Name))
	switch {
	case isAttendee && w.settings.Persons && !w.isVietnamese():
		return upperFirst(w.attendeeForDocument(u).Called())
	case isAttendee && (w.settings.Persons || hasOwnName):
		return upperFirst(asClause(w.attendeeForDocument(u).String()))
	case !w.settings.Persons && !strings.Contains(name.Fold(speaker), name.Fold(u.Name)):
		return upperFirst(speaker) + " (" + u.Name + ")"
	}
	return upperFirst(speaker)
}

// joinPeople joins names with semicolons, and writes "đồng chí" (comrade) in
// lower case after each. It leaves other honorifics alone, because they can also
// start the name of a place, such as Bà Rịa.
func joinPeople(names []string) string {
	names = slices.Clone(names)
	for i := 1; i < len(names); i++ {
		if rest, found := strings.CutPrefix(names[i], "Đồng chí "); found {
			names[i] = "đồng chí " + rest
		}
	}
	return joinSemicolons(names)
}

// actionWithHonorificsAddedToNames returns a copy of the action d in which a listed person who
// owns it or assists has their honorific. It returns d itself in English, or if
// the text of d already starts with its owner.
func (w *writer) actionWithHonorificsAddedToNames(d *meeting.Directive) *meeting.Directive {
	if !w.isVietnamese() || (d.With == "" && w.taskAlreadyNamesOwner(d.Text, d.Owner)) {
		return d
	}
	addressed := *d
	if owner := w.shortNameForSentence(d.Owner); owner != d.Owner {
		addressed.Owner = upperFirst(owner)
	}
	addressed.With = w.shortNameForSentence(d.With)
	return &addressed
}
