package meeting

import (
	"reflect"
	"slices"
)

// This file says what an event refers to, opens and joins. A payload declares its references by
// the names of its fields of type ID. Tests fail if a new event fits none of the rules here.

// subjectFields name the thing that an event is about. The event cannot outlast that thing.
var subjectFields = []string{
	"ID", "Round", "Amends", "Title", "Nominee", "Speech", "Decision", "Directive", "Guest", "Officer", "Holding", "Of",
}

// FieldID returns the ID in the named field of b, or "" if b has no such field.
func FieldID(b Body, field string) ID {
	at, ok := idFields(b)[field]
	if !ok {
		return ""
	}
	return ID(reflect.ValueOf(b).FieldByIndex(at).String())
}

// IsAbout reports whether b creates or changes the thing with the given ID, so that a correction
// which strikes the thing must strike b too.
func IsAbout(b Body, id ID) bool {
	if declared, ok := b.(RoundDeclared); ok { // later rounds share the decision of the first
		return declared.Round == id
	}
	return slices.ContainsFunc(subjectFields, func(field string) bool { return FieldID(b, field) == id })
}

// VotesOpenedBy returns the IDs of the votes that b opens, or nil if it opens none.
func VotesOpenedBy(b Body) (votes []ID) {
	switch b := b.(type) {
	case RoundOpened:
		votes = append(votes, b.ID)
		for _, part := range b.With {
			votes = append(votes, part.ID)
		}
	case RoundOpenedFirst, RoundOpenedSecond, ResultStated, UnopposedDeclared:
		if id := FieldID(b, "ID"); id != "" {
			votes = append(votes, id)
		}
	}
	return votes
}

// joiner is an event payload that can be joined to the previous event.
type joiner interface{ isUndoneWithPreviousEvent() bool }

// IsJoined reports whether b is joined to the previous event. Joined events form one user action,
// such as importing a file's members and scores, and are undone, redone and struck together.
func IsJoined(b Body) bool {
	j, ok := b.(joiner)
	return ok && j.isUndoneWithPreviousEvent()
}
