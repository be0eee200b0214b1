// Package origin identifies the meeting and the version from which a Word file
// of the minutes was exported.
//
// An [Origin] is stored in the file as a custom property. It consists of hashes
// and an event number. The hashes cover only the file's own text and the meeting's
// title, so nobody can use them to test a guess at confidential text.
//
// Its tests are in data/internal/wordcopy/wordcopy_test.go.
package origin

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"

	"thuky/meeting"
	"thuky/meeting/paper"
)

// Property is the name of the custom property that holds an Origin.
const Property = "thuky"

// The types of document that can be reviewed, as [paper.Kind] names them.
const (
	Minutes = "minutes"
	Draft   = "draft"
)

// hashBytes is how much of each hash an Origin keeps.
const hashBytes = 8

// An Origin identifies one version of the minutes of one meeting.
type Origin struct {
	Kind    string // Minutes, Draft or paper.ConfidentialKind
	Meeting string // see MeetingOf
	Seq     uint64 // the last event that the document reflects
	Content string // a hash of the text, which differs if a later program words it differently
}

// Of returns the origin of d, a document of m with the named type. It returns
// the zero Origin unless d is the minutes, their draft or confidential. The
// confidential minutes could otherwise pass for a changed copy of the public ones.
func Of(m *meeting.Meeting, kind string, d paper.Document) Origin {
	if (kind != Minutes && kind != Draft && kind != paper.ConfidentialKind) || len(m.Trail()) == 0 {
		return Origin{}
	}
	content := sha256.New()
	text := []any{d.Letterhead, d.Heading, d.Subject, d.Notice, d.Body, d.Signatures, d.Receivers, d.Annexes}
	if json.NewEncoder(content).Encode(text) != nil {
		return Origin{}
	}
	return Origin{kind, MeetingOf(m), m.BeforeTicks().Head().Seq, hex.EncodeToString(content.Sum(nil)[:hashBytes])}
}

// MeetingOf returns a hash of when and with which title m was created, which is the
// same in every copy of its record. It does not use the hash of the first event,
// because that covers the agenda of closed sessions too. m must have an event.
func MeetingOf(m *meeting.Meeting) string {
	first := m.Trail()[0]
	created, _ := first.Body.(meeting.Created) // it is always the first event
	sum := sha256.Sum256(fmt.Append(nil, first.Event.At.UnixMilli(), " ", created.Info.Title))
	return hex.EncodeToString(sum[:hashBytes])
}

// String returns the value of the custom property.
func (o Origin) String() string {
	return fmt.Sprint(o.Kind, " ", o.Meeting, " ", o.Seq, " ", o.Content)
}

// Parse is the reverse of [Origin.String]. It returns the zero Origin if value is
// not valid.
func Parse(value string) (o Origin) {
	if _, err := fmt.Sscan(value, &o.Kind, &o.Meeting, &o.Seq, &o.Content); err != nil {
		return Origin{}
	}
	return o
}
