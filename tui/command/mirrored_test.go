package command

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/data"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// The keys of TestConference_RunsByF4 also hold the conference in mirrored mode,
// where the secretary sees only the slide and the strip.
func TestConference_RunsInMirroredMode(t *testing.T) {
	t.Parallel()
	s := newSecretary(t, 13, 50)
	s.mirror(lang.Vietnamese)
	holdConferenceByF4(t, s)
}

// The keys of the README, except F9, hold the club's annual meeting in mirrored
// mode.
func TestAnnualMeeting_RunsInMirroredMode(t *testing.T) {
	t.Parallel()
	s, record := startDemo(t, lang.English, "annual")
	s.press("f4") // open the demo
	s.mirror(lang.English)
	_, section, _ := strings.Cut(string(readFile(t, "../../README.md")), "## Five minutes in the demo")
	section, _, _ = strings.Cut(section, "\n## ")
	for _, row := range keyCells(section) {
		if !strings.Contains(row, "F9") {
			s.followTableRow(row)
		}
	}
	m, err := data.Fold(s.store, string(record))
	if err != nil || m.Signing.IsZero() {
		t.Fatalf("the minutes are not signed (%v):\n%s", err, s.term.Screen())
	}
	winners := meeting.Names(slices.Concat(m.Winners(m.Titles[0]), m.Winners(m.Titles[1])))
	if !slices.Equal(winners, []string{"Eve Elder", "Ada Acorn", "Fay Fennel", "Ben Bramble"}) {
		t.Errorf("the winners are %q", winners)
	}
	found, _ := filepath.Glob(filepath.Join(s.exportDir, "*", "minutes.docx"))
	if len(found) != 1 || !strings.Contains(docxText(t, found[0]), "The show drew 140 visitors.") {
		t.Errorf("the minutes %q lack the note", found)
	}
}

// mirror turns on mirrored mode from the palette, whose language is l.
func (s *secretary) mirror(l lang.Lang) {
	s.t.Helper()
	s.pickFromList("f2", text.ProjectorUseMirror[l])
	s.mirrored = true
	s.checkStrip()
}

// strip returns the three rows of the control strip.
func (s *secretary) strip() []string {
	rows := strings.Split(s.term.Screen(), "\n")
	return rows[len(rows)-widget.StripHeight:]
}

// checkStrip checks in mirrored mode that the room view is shown, and that its
// strip has a title, a selection or an input, and keys. Only the finished
// minutes may ask for F9.
func (s *secretary) checkStrip() {
	s.t.Helper()
	if !s.mirrored {
		return
	}
	p, covers := s.app.RoomPicture()
	rows := s.strip()
	needsF9 := slices.Contains(text.StripNeedsF9[:], strings.TrimSpace(rows[1])) && p.State != "closed"
	if !covers || needsF9 || slices.Contains(rows, "") {
		s.t.Fatalf("the strip is not enough to go on:\n%s", s.term.Screen())
	}
}

// checkTyped checks in mirrored mode that the strip has the cursor, and shows
// either the end of words or that they are hidden. A note must be hidden.
func (s *secretary) checkTyped(words string) {
	s.t.Helper()
	if !s.mirrored || words == "" {
		return
	}
	row, runes := s.strip()[1], []rune(words)
	end := string(runes[max(0, len(runes)-12):])
	hidden := strings.Contains(row, "đang ẩn") || strings.Contains(row, "hidden")
	isNote := strings.HasPrefix(row, " "+text.Note[lang.Vietnamese]) || strings.HasPrefix(row, " Note")
	shown := strings.Contains(strings.ReplaceAll(row, " ", ""), strings.ReplaceAll(end, " ", ""))
	if shown == hidden || (isNote && shown) || s.term.View().Cursor == nil {
		s.t.Fatalf("after typing %q:\n%s", words, s.term.Screen())
	}
}
