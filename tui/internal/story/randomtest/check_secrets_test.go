package randomtest

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/tui/internal/story"
)

// A marker is a unique word in a text that the secretary typed.
type marker struct {
	word    string
	privacy privacy
	item    int  // the index of the agenda item that it belongs to
	saved   bool // the minutes must have it

	erased     bool // it was deleted, so nothing may have it
	unrecorded bool // no event may have it
}

// A privacy says who may read a text, unless its item is confidential.
type privacy int

const (
	public    privacy = iota
	written           // the room may read it only if the secretary lets it see her writing
	private           // the room may not read it, but documents may print it
	unprinted         // only the secretary may read it
)

var markerPattern = regexp.MustCompile(`(?i)zq[a-j]+x`)

// newMarker returns a marker under the running item. It has no digits, so that it
// cannot be taken for a figure.
func (s *session) newMarker(p privacy) *marker {
	n := len(s.markers)
	m := &marker{word: "zq" + string([]byte{'a' + byte(n/100), 'a' + byte(n/10%10), 'a' + byte(n%10)}) + "x"}
	m.privacy, m.item = p, s.item
	s.markers = append(s.markers, m)
	return m
}

// markersIn returns the markers in a text, in order.
func (s *session) markersIn(content string) (found []*marker) {
	if !strings.Contains(content, "zq") && !strings.Contains(content, "Zq") && !strings.Contains(content, "ZQ") {
		return nil
	}
	for _, word := range markerPattern.FindAllString(content, -1) {
		found = append(found, find(s.markers, func(m *marker) bool { return strings.EqualFold(m.word, word) }))
	}
	return found
}

// wantSaved checks that the sentence with the marker m has reached the record.
func (s *session) wantSaved(m *marker) {
	m.saved = slices.ContainsFunc(s.Backend.Records[story.MeetingID], func(e meeting.Event) bool {
		return bytes.Contains(bytes.ToLower(e.Body), []byte(m.word))
	})
	s.expect(m.saved, trueActs, "a typed sentence is thrown away")
}

// checkRoomSecrets checks the slide and, if the room can see it, the screen.
func (s *session) checkRoomSecrets() {
	isHidden := func(m *marker) bool { return m.privacy != public || s.confidential[m.item] }
	if !slices.ContainsFunc(s.markers, isHidden) {
		return
	}
	picture, covers := s.App.RoomPicture()
	shown := picture.String()
	if s.plan.projector == mirrored {
		s.expect(covers, keptSecrets, "the room sees the secretary's screen")
		shown += s.Screen()
	}
	for _, m := range s.markersIn(shown) {
		isAllowed := m.privacy == public || (m.privacy == written && s.plan.showsWriting)
		isChosen := picture.IsText() && m.privacy != unprinted && slices.Contains(s.markersIn(picture.String()), m)
		s.expect(isAllowed || isChosen, keptSecrets, "the room reads the private text %s", m.word)
		s.expect(!s.confidential[m.item], keptSecrets, "the room reads the confidential text %s", m.word)
	}
}

// checkPublicFiles checks that the public documents and the JSON export have no
// confidential text, and that the minutes have lost none of the rest.
func (s *session) checkPublicFiles() {
	printed := map[*marker]bool{}
	for _, d := range s.documents {
		for _, m := range s.markersIn(d.text) {
			s.expect(m.privacy != unprinted, keptSecrets, "%s has the private text %s", d.kind, m.word)
			s.expect(!d.public || !s.confidential[m.item], keptSecrets,
				"%s has the confidential text %s", d.kind, m.word)
			printed[m] = printed[m] || d.kind == "minutes" || !d.public
		}
	}
	for _, m := range s.markers {
		s.expect(printed[m] || !m.saved, trueActs, "the minutes lack the typed text %s", m.word)
	}
}

// checkUnequalPapers checks that the JSON lists no ballot paper of a vote whose cards
// carry unequal votes, which would name their voters.
func (s *session) checkUnequalPapers() {
	for _, r := range export.DataOf(s.record).Rounds {
		v := find(s.votes, func(v *vote) bool { return v.id == r.ID })
		if r.Count == nil || !v.rule.weighted || v.rule.method != meeting.SecretPapers {
			continue
		}
		cards := filter(v.cards, func(c card) bool { return c.votes > 0 })
		if !slices.ContainsFunc(cards, func(c card) bool { return c.votes != cards[0].votes }) {
			continue
		}

		s.expect(len(r.Count.Papers)+len(r.Count.Recount) == 0, keptSecrets, "the JSON lists unequal secret papers")
	}
}
