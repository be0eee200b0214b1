package command

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/data"
	"thuky/data/demo"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// The keys of TestConference_RunsByF4 also hold the conference in mirrored mode,
// where the secretary sees only the slide and the strip.
func TestConference_RunsInMirroredMode(t *testing.T) {
	t.Parallel()
	s := newSecretary(t, 13, 50)
	s.mirror(lang.Vietnamese)
	holdConferenceByF4(t, &keyCounter{secretary: s})
}

// holdDemoConference holds the demo's conference by F4, on a mirrored screen of 68×18. It calls
// look before each step.
func holdDemoConference(t *testing.T, l lang.Lang, look func(s *secretary)) {
	s := startDemo(t, l, demoOptions{kind: "year-end"})
	s.meetingID = string(demo.Of("year-end", l))
	s.mirror(l)
	s.term.Resize(68, 18)
	nominees := map[lang.Lang][]string{
		lang.Vietnamese: {"dan su", "ke hoach", "luat quoc te", "van de chung", "khen thuong"},
		lang.English:    {"civil", "planning", "international law", "general affairs", "emulation"},
	}[l]
	papers := []string{"1234", "12"}

	for steps := 0; s.savedMeeting().Phase() != meeting.Ended; steps++ {
		if steps == 100 {
			t.Fatalf("the conference does not end:\n%s", s.term.Screen())
		}
		look(s)

		p, _ := s.app.RoomPicture()
		hasDialog, input := s.app.Controls().Dialog() != nil, s.strip()[1]
		switch {
		case p.State == "nominees" && hasDialog && nominees != nil:
			for _, words := range nominees {
				s.followTableRow("`" + words + "↵`")
				look(s)
			}
			nominees = nil
		case p.State == "ballot" && !hasDialog && strings.Contains(input, "›"):
			for range 13 {
				s.followTableRow("`" + papers[0] + "↵`")
				look(s)
			}
			papers = papers[1:]
		case strings.HasPrefix(input, " Kết quả ›"), strings.HasPrefix(input, " Result ›"):
			s.term.Type("11 2")
		}
		s.press("f4")
	}
	look(s)
}

var namedStepPattern = regexp.MustCompile(`F4 +[\pL\d]`)

func TestMirroredDemo_NamesEachStepAndEnlargesEachWinner(t *testing.T) {
	t.Parallel()
	for _, l := range seeded.Sample([]lang.Lang{lang.Vietnamese, lang.English}) {
		winners := 0
		holdDemoConference(t, l, func(s *secretary) {
			if !slices.ContainsFunc(s.strip(), namedStepPattern.MatchString) {
				t.Errorf("the strip names no step:\n%s", s.term.Screen())
			}

			p, _ := s.app.RoomPicture()
			if p.State != "winner" && p.State != "announcing" {
				return
			}
			screen := roomview.WithPlainSpaces(s.term.Screen())
			isAwardSmall, hasBlockLetters := strings.Contains(screen, p.Subject), strings.ContainsAny(screen, "▌▐")
			if !isAwardSmall || hasBlockLetters != (p.State == "winner") {
				t.Errorf("%q and its award have the wrong sizes:\n%s", p.Names, screen)
			}
			winners += len(p.Names)
		})

		if winners != 6 {
			t.Errorf("%d winners appeared, want 6", winners)
		}
	}
}

// annualMeetingKeys holds the keys of the club's whole annual meeting, in the
// notation of followTableRow.
var annualMeetingKeys = []string{
	"`F4` until *Minutes of the previous meeting* `↵`",
	"`F4` until *Start item 3.2*",
	"`The show drew 140 visitors.` `F4`",
	"`|Income` `Tab` `980↵` `|Spending` `Tab` `740↵`",
	"`Ctrl+R` `F5` `That the accounts be adopted` `F4` `9` `F4` `↵`",
	"`Ctrl+D` `Order the bulbs↵` `gus↵` `F4` `Esc`",
	"`F4` until *Nominate for Chair* `F4` `dan↵` `eve↵`",
	"`F4` until *Nominate for Committee* `F4` `ada↵` `ben↵` `fay↵` `gus↵`",
	"`F4` until *Count* `2↵` `1↵` `2↵` `2↵` `1↵` `2↵` `2↵` `1↵` `2↵`",
	"`F4` `↵`",
	"`F4` until *Count* `123↵` `134↵` `123↵` `13↵` `234↵` `123↵` `134↵` `123↵` `12↵` `F4` `↵`",
	"`F4` until *[ F4 Close* `↵`",
	"`F4` `↵`",
	"`Esc` `F8` `Ctrl+Y`",
}

func TestAnnualMeeting_RunsInMirroredMode(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s, record := startDemo(t, lang.English, demoOptions{kind: "annual"}), demo.Club
	s.press("f4") // open the demo
	s.mirror(lang.English)
	for _, row := range annualMeetingKeys {
		s.followTableRow(row)
	}
	m, err := data.Fold(s.store, string(record))
	if err != nil || m.Signing.IsZero() {
		t.Fatalf("the minutes are not signed (%v):\n%s", err, s.term.Screen())
	}
	winners := meeting.Names(slices.Concat(m.Winners(m.Elections[0]), m.Winners(m.Elections[1])))
	if !slices.Equal(winners, []string{"Eve Elder", "Ada Acorn", "Fay Fennel", "Ben Bramble"}) {
		t.Errorf("the winners are %q", winners)
	}
	found, _ := filepath.Glob(filepath.Join(s.exportDir, "*", "minutes.docx"))
	if len(found) != 1 {
		t.Fatalf("the minutes are %q", found)
	}
	wantPassages(t, docxText(t, found[0]),
		"Votes: Eve Elder 6, Dan Dahlia 3", "Votes: Ada Acorn 8, Fay Fennel 8, Ben Bramble 6, Gus Gorse 3",
		"The show drew 140 visitors.", "Spending", "That the accounts be adopted", "Gus Gorse: Order the bulbs")
}

// mirror turns on mirrored mode from the menu, whose language is l.
func (s *secretary) mirror(l lang.Lang) {
	s.t.Helper()
	s.pickFromList("f2", text.ProjectorChoose.Label[l])
	s.term.Type(text.ProjectorMirror[l])
	s.press("enter") // the audience may not read her writing
	if strings.Contains(s.term.Screen(), text.TestSlideHeading[l]) {
		s.press("enter")
	}
	s.mirrored = true
	s.checkStrip()
}

// strip returns the three rows of the control strip. The only row of a strip at rest
// is the second.
func (s *secretary) strip() []string {
	rows := strings.Split(s.term.Screen(), "\n")
	if _, covers := s.app.RoomPicture(); covers && len(s.app.Controls().Slide()) == len(rows)-1 {
		return []string{"", rows[len(rows)-1], ""}
	}
	return rows[len(rows)-widget.StripHeight:]
}

// checkStrip checks in mirrored mode that the room view is shown, and that its
// strip rests or has a title, a selection or an input, and keys. Only the finished
// minutes may ask for F9.
func (s *secretary) checkStrip() {
	s.t.Helper()
	if s.mirrored && strings.Contains(s.term.Screen(), text.ProjectorNowNone[lang.Vietnamese]) {
		s.mirrored = false // she has said that it is off
	}
	if !s.mirrored {
		return
	}
	p, covers := s.app.RoomPicture()
	rows := s.strip()
	needsF9 := slices.Contains(text.StripNeedsF9[:], strings.TrimSpace(rows[1])) && p.State != "closed"
	rests := rows[0] == "" && strings.Contains(rows[1], "F4") && strings.Contains(rows[1], "F9")
	reports := rows[0] != "" && rows[1] == "" && strings.Contains(rows[2], "F4") // nothing is being typed
	hasGap := slices.Contains(rows, "") && !rests && !reports
	if !covers || needsF9 || hasGap {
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
	hidden := strings.Contains(row, "đang ẩn") || strings.Contains(row, "hidden") || strings.Contains(row, "•")
	isNote := strings.HasPrefix(row, " "+text.Note[lang.Vietnamese]) || strings.HasPrefix(row, " Note")
	shown := strings.Contains(strings.ReplaceAll(row, " ", ""), strings.ReplaceAll(end, " ", ""))
	if shown == hidden || (isNote && shown) || s.term.View().Cursor == nil {
		s.t.Fatalf("after typing %q:\n%s", words, s.term.Screen())
	}
}
