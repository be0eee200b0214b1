package editor

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/tui/internal/editor/worddiff"
	"thuky/tui/internal/story/teadriver"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

func testFrame(w, h int) widget.Frame {
	return widget.Frame{W: w, H: h, Theme: theme.New(theme.Dark, true, theme.TrueColour), Lang: lang.English}
}

// A session is a Buffer with the meeting that it edits.
type session struct {
	*Buffer
	t   testing.TB
	m   *meeting.Meeting
	f   widget.Frame
	ids int
}

var testTime = time.Date(2031, time.March, 4, 19, 0, 0, 0, meeting.Zone)

// newSession returns a session on a meeting with three items. The first has a note
// and two decisions.
func newSession(t testing.TB) *session {
	s := &session{Buffer: New("b"), t: t, m: &meeting.Meeting{}, f: testFrame(40, 12)}
	setup := meeting.Setup{
		Info: meeting.Info{
			Title: "Họp tổ", Organisation: "Tổ Mây", Year: 2031, Start: testTime, Head: "Tổ trưởng", Deputy: "Tổ phó",
		},
		Units: []meeting.NewUnit{{ID: "u1", Name: "Nhóm Gió"}},
	}
	setup.Info.Quorum.Num, setup.Info.Quorum.Den = 1, 2
	for _, id := range []meeting.ID{"one", "two", "three"} {
		setup.Items = append(setup.Items, meeting.NewItem{ID: id, Name: "Mục " + string(id), Type: meeting.Other})
	}
	s.record(meeting.Created{Setup: setup}, meeting.ItemBegun{Item: "one"},
		meeting.UnitsMarked{Units: []meeting.ID{"u1"}, Status: meeting.Present},
		meeting.ItemNoted{Item: "one", Note: "Ghi chú cũ"},
		meeting.DecisionMade{ID: "d1", Text: "Mua đèn"}, meeting.DecisionMade{ID: "d2", Text: "Bán quạt"})
	s.Load(paper.MinutesSections(s.m), s.m.Head().Seq)
	return s
}

func (s *session) record(bodies ...meeting.Body) {
	s.t.Helper()
	for _, b := range bodies {
		step, err := s.m.Validate(b, testTime, testTime, meeting.SecretarySeat)
		if err == nil {
			err = s.m.ApplyValidated(step)
		}
		if err != nil {
			s.t.Fatalf("%T: %v", b, err)
		}
	}
}

// save records the change, and loads the result.
func (s *session) save() {
	s.t.Helper()
	s.ids++
	s.DivideLongTexts()
	edit, _ := s.EditsSinceLoad().ToMinutesEditedEvent(s.m, meeting.ID(fmt.Sprint("c", s.ids)))
	if err := s.m.Check(edit, testTime); !errors.Is(err, meeting.ErrNoChange) {
		s.record(edit)
	}
	s.MarkSaved(s.Revision())
	s.Load(paper.MinutesSections(s.m), s.m.Head().Seq)
}

// press presses each named key, and types any other argument.
func (s *session) press(keys ...string) {
	for _, key := range keys {
		_, named := teadriver.NamedKeys[key]
		msg := tea.KeyPressMsg{Text: key}
		if named || strings.HasPrefix(key, "ctrl+") || strings.HasPrefix(key, "shift+") {
			msg = teadriver.Key(key)
		}
		s.Update(s.f, msg)
		s.ScrollToCursor(s.f)
	}
}

// ownWords returns every line with the secretary's words, after its section.
func (s *session) ownWords() (lines []string) {
	for _, r := range s.rows {
		if line := name.Normalize(r.textToSave()); r.origin == typed && line != "" {
			lines = append(lines, string(r.section)+": "+line)
		}
	}
	return lines
}

// checkStructure fails the test unless the rows, the cursor and the drawing are
// well formed.
func (s *session) checkStructure() {
	s.t.Helper()
	seen := map[meeting.EntryKey]bool{}
	for i, r := range s.rows {
		if starts := i == 0 || s.rows[i-1].entry != r.entry; starts && seen[r.key] {
			s.t.Fatalf("row %d repeats the key %s", i, r.key)
		}
		seen[r.key] = true
		if s.isLastRowOfSection(i) && r.origin != typed {
			s.t.Fatalf("%s does not end with typed text", r.section)
		}
	}
	from, to := s.selection()
	for _, p := range []position{from, to} {
		if !utf8.ValidString(s.rows[p.row].text[:p.col]) {
			s.t.Fatalf("the cursor or selection is inside a character of %q", s.rows[p.row].text)
		}
	}
	s.checkOnlyCursorRowRewraps()
	lines := s.Draw(s.f, true)
	cursor := widget.ExtractCursorMark(lines)
	if (cursor == nil && !s.holdsView) || (cursor != nil && cursor.X >= s.f.W) {
		s.t.Fatalf("the cursor is at %v in\n%s", cursor, strings.Join(lines, "\n"))
	}
	if err := teadriver.CheckFrame(lines, s.f.W, len(lines)); err != nil || len(lines) > s.f.H {
		s.t.Fatalf("%v in\n%s", err, strings.Join(lines, "\n"))
	}
}

// checkDraft fails the test unless the draft restores the same words.
func (s *session) checkDraft() {
	s.t.Helper()
	encoded := s.EditsSinceLoad().Encode()
	if encoded == "" {
		return
	}
	change, err := DecodeChange(s.m, encoded)
	if err != nil {
		s.t.Fatal(err)
	}
	resumed := &session{Buffer: New("r")}
	resumed.RestoreUnsavedChange(change)
	if got, want := resumed.ownWords(), s.ownWords(); !slices.Equal(got, want) {
		s.t.Fatalf("the draft restores\n%q, want\n%q", got, want)
	}
}

var randomKeys = strings.Fields(`a ệ 漢 | * - space space enter enter backspace backspace delete tab shift+tab
	up up down down left right home end pgup pgdown ctrl+left ctrl+right ctrl+home ctrl+end ctrl+w ctrl+u ctrl+a ctrl+x
	shift+up shift+down shift+left shift+end shift+pgdown ctrl+up ctrl+up ctrl+down ctrl+down`)

// randomCommand runs a command that has no key of its own.
func (s *session) randomCommand(random *rand.Rand) {
	entry := s.MinutesEntryAtCursor()
	commands := []func(){
		s.Undo, s.Undo, s.Redo, s.JoinLines, s.StartParagraph,
		func() {
			s.InsertPastedText("- một\n+ hai ba bốn năm sáu bảy tám chín mười mười một\n| x | y |\n| 1 | 22 |")
		},
		func() { s.InsertAnnexedReport([]string{"# Báo cáo", "1. Thu"}, meeting.AnnexedReportKey) },
		func() {
			s.InsertPastedText("**đậm** và *nghiêng 漢*\n## Đề **mục**\n> trích\n\\*y* nguyên\n1.5 triệu")
		},
		func() {
			s.InsertPastedText("| Tên | Số |\n|---|---|\n| **một** ô rất dài, dài hơn cả bề ngang trang | 7 | a\\|b")
		},
		func() { s.AddAnnex([]string{"Phụ lục", "nội dung"}) },
		func() { s.MoveEntryTo(s.read[random.IntN(len(s.read)-1)].ID) },
		func() { s.Find(Query{Text: "m"}, 1); _ = s.Replace(Query{Text: "m"}, "n") },
		func() { s.RewriteOwnLines(replacing("đèn", "nến")) },
	}
	if entry.Recorded != nil {
		commands = append(commands, s.RestoreGeneratedText, s.PrintCursorEntry)
	}
	commands[random.IntN(len(commands))]()
	s.ScrollToCursor(s.f)
}

func TestBuffer_RandomEditsSurviveDraftAndRecord(t *testing.T) {
	t.Parallel()
	seeds := seeded.SampleSize(uint64(30))
	if *seeded.Long {
		seeds = 1500
	}
	for seed := range seeds {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			random, s := rand.New(rand.NewPCG(seed, 2)), newSession(t)
			s.GoToSection(meeting.ItemSection("one"))
			for range 200 {
				switch n := random.IntN(20); {
				case n == 0:
					s.checkDraft()
					want := s.ownWords()
					s.save()
					if got := s.ownWords(); !slices.Equal(got, want) {
						t.Fatalf("the record has\n%q, want\n%q", got, want)
					}
				case n < 4:
					s.randomCommand(random)
				case n < 8:
					s.randomGesture(random)
				default:
					s.press(randomKeys[random.IntN(len(randomKeys))])
				}
				s.checkStructure()
			}
		})
	}
}

func TestBuffer_Keys(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		name string
		keys []string
		want string
	}{
		{"combining mark", []string{"e", "\u0302", "\u0323", "left", "h"}, "hệ"},
		{"delete at the end of a line", []string{"ab", "enter", "c", "up", "delete"}, "a\nc"},
		{"delete a word", []string{"one two ", "ctrl+w"}, "one "},
		{"join lines", []string{"a", "enter", "b", "home", "backspace"}, "ab"},
		{"typing replaces the selection", []string{"ab", "enter", "cd", "shift+up", "shift+left", "x"}, "ax"},
		{"column after a short line", []string{"abcd", "enter", "enter", "efg", "up", "up", "x"}, "abcxd\n\nefg"},
		{"bold", []string{"- a b", "shift+home", "ctrl+b", "!"}, "- **a b**!"},
		{"next cell", []string{"| a", "tab", "b", "shift+tab", "x", "tab", "y"}, "| ax | by"},
		{"list levels", []string{"1. a", "enter", "tab", "b", "enter", "shift+tab", "c"}, "1. a\n- b\n2. c"},
		{"one Tab indents a bullet", []string{"- a", "enter", "tab", "b"}, "- a\n+ b"},
		{"amount", []string{"1.5 million", "enter", "b"}, "1.5 million\nb"},
		{"time", []string{"7.30 PM", "enter", "b"}, "7.30 PM\nb"},
		{"numbered points", []string{"8.1 A", "enter", "b", "enter", "c"}, "8.1 A\n8.2 b\n8.3 c"},
		{"Vietnamese letters", []string{"d) a", "enter", "b", "enter", "c", "enter", "d"}, "d) a\nđ) b\ne) c\ng) d"},
		{"back to a Vietnamese letter", []string{"H) a", "enter", "b", "enter", "tab", "shift+tab"}, "H) a\nI) b\nK) "},
		{"Roman numerals", []string{"iv) a", "enter", "b", "enter", "c"}, "iv) a\nv) b\nvi) c"},
		{"next item", []string{"1. a", "enter", "b", "tab", "enter", "c"}, "1. a\n- b\n- c"},
		{"next letter", []string{"1. a", "enter", "a) ", "b", "enter", "c"}, "1. a\na) b\nb) c"},
		{"split item", []string{"- a b", "left", "left", "enter", "x"}, "- a\n- xb"},
		{"line above an item", []string{"- a", "home", "enter"}, "\n- a"},
		{"numbers after bullets", []string{"- a", "enter", "enter", "1. ", "b", "enter", "c"}, "- a\n\n1. b\n2. c"},
		{"numbers under a bullet", []string{"- a", "enter", "1. ", "b"}, "- a\n1. b"},
		{"end of a list", []string{"- a", "enter", "enter", "b"}, "- a\nb"},
		{"delete the marker", []string{"9. a", "enter", "backspace", "b"}, "9. a\nb"},
		{"line without a marker", []string{"- a", "ctrl+j", "b"}, "- a\nb"},
		{"own marker", []string{"- a", "enter", "-", " ", "b", "enter", "#", " ", "c"}, "- a\n- b\n# c"},
		{"figure or initial", []string{"- a", "enter", "1.5 ", "m", "enter", "A. ", "B"}, "- a\n- 1.5 m\n- A. B"},
		{"initial starts no list", []string{"A. Smith", "enter", "b"}, "A. Smith\nb"},
		{"paragraph skips a table", []string{"| a", "enter", "| b", "enter", "c", "ctrl+up"}, "c\n| a\n| b"},
	} {
		s := &session{Buffer: New("b"), t: t, f: testFrame(40, 12)}
		s.press(test.keys...)
		if got := strings.Join(rowTexts(s.rows), "\n"); got != test.want {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}

func replacing(old, with string) func(meeting.EntryKey, string) string {
	return func(_ meeting.EntryKey, line string) string { return strings.ReplaceAll(line, old, with) }
}

func TestRewriteOwnLines_SparesPrivateNotes(t *testing.T) {
	t.Parallel()
	s := newSession(t)
	s.GoToSection(meeting.ItemSection("two"))
	s.InsertPastedText("Due 1/2\n// ask by 3/4\n")
	s.RewriteOwnLines(replacing("/", "-"))
	if got := s.EditsSinceLoad().ChangedText(); !strings.Contains(got, "Due 1-2") || strings.Contains(got, "ask") {
		t.Errorf("the record would get %q", got)
	}
	notes := DecodePrivateNotes(s.EncodePrivateNotes())
	if len(notes) != 1 || notes[0].Text != "// ask by 3/4" {
		t.Errorf("the notes are %+v", notes)
	}
}

func TestChange_DraftOmitsUnchangedLines(t *testing.T) {
	t.Parallel()
	s := newSession(t)
	s.GoToSection(meeting.ItemSection("two"))
	s.InsertPastedText(strings.Repeat("a long line that is already recorded\n", 500) + "end")
	s.save()
	s.press("pgup", "x")
	if encoded := s.EditsSinceLoad().Encode(); len(encoded) > 300 {
		t.Errorf("the draft of one key has %d bytes", len(encoded))
	}
	s.checkDraft()
}

func FuzzDecodeChange(f *testing.F) {
	s := newSession(f)
	s.GoToSection(meeting.ItemSection("one"))
	s.press("new", "ctrl+up")
	f.Add(s.EditsSinceLoad().Encode())
	f.Add(`{"seq":4,"sections":[{"id":"item/one","entries":[{"key":"note/one","front":9,"back":-1}]}]}`)
	f.Fuzz(func(t *testing.T, encoded string) {
		change, err := DecodeChange(s.m, encoded)
		if err != nil {
			return
		}
		b := New("r")
		b.RestoreUnsavedChange(change)
		b.EditsSinceLoad().ToMinutesEditedEvent(s.m, "id")
		if lines := b.Draw(testFrame(40, 12), true); widget.ExtractCursorMark(lines) == nil {
			t.Error("the cursor is not visible")
		}
	})
}

func TestDraw_ContinuesListInRewordedEntry(t *testing.T) {
	t.Parallel()
	b := New("b")
	b.InsertPastedText("- Point")
	b.rows = append(b.rows, row{entry: &entry{origin: reworded}, text: "+ Action"})
	got, _, _ := strings.Cut(ansi.Strip(b.Draw(testFrame(34, 10), false)[1]), "+ Action")
	if widget.Width(got) != gutterWidth+levelIndent {
		t.Errorf("the action is indented by %q", got)
	}
}

func TestApplyEdits_ReadsLinesAsIfTyped(t *testing.T) {
	t.Parallel()
	s := newPageSession(t)
	s.press("It leaks.")
	s.save()
	lines := []string{"// stays visible", "Họp lần sau: 5/4/2031", "Actions:", "- Ring", "# Roof"}
	place := worddiff.Place{Key: s.cursorRow().key}
	s.ApplyEdits([]worddiff.Edit{{Place: place, Old: "It leaks.", New: lines, Inserts: true, ReadsLabels: true}})
	summary := func() string {
		s.save()
		return fmt.Sprintf("%d items, %d actions, next %s", len(s.m.Items), len(s.m.Actions), s.m.NextDate.Date)
	}
	if got := summary(); got != "4 items, 1 actions, next 2031-04-05" || s.EncodePrivateNotes() != "" {
		t.Errorf("got %s, and the notes %s", got, s.EncodePrivateNotes())
	}
	s.Undo()
	if got := summary(); got != "3 items, 0 actions, next " {
		t.Errorf("after one undo: %s", got)
	}
}
