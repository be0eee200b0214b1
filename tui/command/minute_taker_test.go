package command

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/charmbracelet/x/exp/golden"

	"thuky/data"
	"thuky/data/backup"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/teadriver"
	"thuky/tui/internal/text"
)

// Keys of entries that the minutes of every meeting have.
const (
	attendanceEntry meeting.EntryKey = "head/attendance"
	guestsEntry     meeting.EntryKey = "head/guests"
	endTimeEntry    meeting.EntryKey = "end/time"
)

// A minuteTaker is a secretary who creates her own meeting and writes its
// minutes. She changes the record only by keys. She reads it to find entries, so
// that her keys do not depend on the standard wording.
type minuteTaker struct {
	*secretary
	lang lang.Lang
	zone *time.Location
}

// newMinuteTaker starts the program on an empty database at the given time. Run
// the test with -artifacts to keep the exported documents.
func newMinuteTaker(t *testing.T, l lang.Lang, now time.Time) *minuteTaker {
	t.Helper()
	s := &minuteTaker{&secretary{t: t, clock: &atomic.Int64{}, exportDir: t.ArtifactDir()}, l, now.Location()}
	s.clock.Store(now.Unix())
	s.openDatabase(filepath.Join(t.TempDir(), "thuky.db"))
	app, err := tui.New(fakeOpener{Keeper: backup.NewKeeper(s.store), Out: s.exportDir, Lang: l},
		tui.Options{
			OnUnhandled: teadriver.FailOnMessage(s.t), OnPanic: teadriver.FailOnPanic(s.t), Lang: l, Now: s.localTime,
		})
	fixture.Must(t, err)
	s.app, s.term = app, teadriver.Start(t, app, 80, 24)
	return s
}

func (s *minuteTaker) localTime() time.Time { return s.now().In(s.zone) }

// waitUntil moves the clock forward to a time of day.
func (s *minuteTaker) waitUntil(hour, minute int) {
	s.t.Helper()
	year, month, day := s.localTime().Date()
	wait := time.Date(year, month, day, hour, minute, 0, 0, s.zone).Sub(s.now())
	s.assert(wait >= 0, "it is already %v", s.localTime())
	s.advanceClock(wait)
}

// assert stops the test and prints the screen if ok is false.
func (s *minuteTaker) assert(ok bool, format string, args ...any) {
	s.t.Helper()
	if !ok {
		s.t.Fatalf(format+"\n%s", append(args, s.term.Screen())...)
	}
}

// savedMeeting returns the only meeting, as replayed from the database.
func (s *minuteTaker) savedMeeting() *meeting.Meeting {
	s.t.Helper()
	ids, err := s.store.IDs()
	s.assert(err == nil && len(ids) == 1, "the meetings are %q, %v", ids, err)
	m, err := data.Fold(s.store, ids[0])
	fixture.Must(s.t, err)
	return m
}

// keys presses each argument that names a key, and types the others.
func (s *minuteTaker) keys(inputs ...string) {
	s.t.Helper()
	for _, input := range inputs {
		_, named := teadriver.NamedKeys[input]
		_, isIntent := story.CharacterOfIntent(input)
		hasModifier := strings.HasPrefix(input, "ctrl+") || input == "shift+tab"
		isKey := named || hasModifier || len(input) == 1
		if isKey || isIntent {
			s.press(input)
		} else {
			s.typeText(input)
		}
	}
}

// write types lines in the minutes editor, with Enter between them.
func (s *minuteTaker) write(lines ...string) {
	s.t.Helper()
	s.typeText(strings.Join(lines, "\n"))
}

// paste pastes lines as one text.
func (s *minuteTaker) paste(lines ...string) {
	s.t.Helper()
	s.term.Paste(strings.Join(lines, "\n"))
}

// pasteMembers pastes lines into the form for the members, and gives the number of voters in its preview.
func (s *minuteTaker) pasteMembers(lines ...string) {
	s.t.Helper()
	s.paste(lines...)
	s.press("f4")
	s.giveVoters()
	s.press("f4")
}

// goToField presses Tab until the form's field with the given label has the focus.
func (s *minuteTaker) goToField(label lang.Text) {
	s.t.Helper()
	const maxFields = 40
	for i := 0; !strings.Contains(s.term.Screen(), "▸ "+label[s.lang]); i++ {
		s.assert(i < maxFields, "the form has no field %q", label[s.lang])
		s.keys("tab")
	}
}

// enterPeople follows F4 in a new meeting to paste its members, and to name the
// first as its chair and another as its secretary.
func (s *minuteTaker) enterPeople(secretary string, members ...string) {
	s.t.Helper()
	chair, _, _ := strings.Cut(members[0], ",")
	s.keys("f4")
	s.pasteMembers(members...)
	s.keys("f4", chair, "f4", "f4", secretary, "f4", toAgenda)
}

// listGroups enters the groups that the attendance always lists.
func (s *minuteTaker) listGroups(groups ...string) {
	s.t.Helper()
	s.pickFromList("f2", text.GroupsName.Label[s.lang])
	s.paste(groups...)
	s.keys("ctrl+s")
}

// nextItem begins the item with the given name by F4, and types lines under it.
func (s *minuteTaker) nextItem(name string, lines ...string) {
	s.t.Helper()
	s.keys("f4")
	it := s.savedMeeting().RunningItem()
	s.assert(it != nil && strings.HasPrefix(it.Name, name), "F4 did not begin %q", name)
	s.write(lines...)
}

// carryByConsent moves a motion from the editor, and declares it carried without
// a count. The mover and seconder may be empty.
func (s *minuteTaker) carryByConsent(question, mover, seconder string) {
	s.t.Helper()
	s.keys("f5", question, "tab", mover, "tab", seconder, "f5", text.Methods[meeting.Consensus][s.lang])
	s.keys("ctrl+s", plus, "f4", "enter")
}

// nominate adds members to the list that screen 4 shows.
func (s *minuteTaker) nominate(members ...string) {
	s.t.Helper()
	s.keys(plus)
	for _, member := range members {
		s.keys(member, "enter")
	}
	s.keys("esc")
}

// chooseVerb sets the verb of the recommendation that screen 4 shows.
func (s *minuteTaker) chooseVerb(verb string) {
	s.t.Helper()
	s.pickFromList("f2", "choose the verb")
	s.keys(verb, "ctrl+s")
}

// stateWinners records that everyone on the list that screen 4 shows was chosen,
// with the given support and no figures.
func (s *minuteTaker) stateWinners(support lang.Text) {
	s.t.Helper()
	s.pickFromList("f2", text.StateWinners.Label[s.lang])
	s.keys("enter", support[s.lang], "enter", "enter")
}

// goToEntry moves the editor's cursor to a recorded entry, by searching for the
// start of its longest line.
func (s *minuteTaker) goToEntry(key meeting.EntryKey) {
	s.t.Helper()
	_, entry := minutes.FindEntry(paper.MinutesSections(s.savedMeeting()), key)
	s.assert(entry != nil, "the minutes have no entry %s", key)
	longest := slices.MaxFunc(markup.PlainLines(entry.GeneratedLines), func(a, b string) int { return len(a) - len(b) })
	query := []rune(strings.TrimPrefix(longest, "- "))
	s.keys("ctrl+home", "ctrl+f", string(query[:min(len(query), 60)]), "esc")
}

// chooseForEntry chooses an option from the menu of the entry that has the cursor.
func (s *minuteTaker) chooseForEntry(option lang.Text) {
	s.t.Helper()
	s.pickFromList("ctrl+e", option[s.lang])
}

// moveEntry moves a recorded entry to the end of the item with the given heading.
func (s *minuteTaker) moveEntry(key meeting.EntryKey, heading string) {
	s.t.Helper()
	s.goToEntry(key)
	s.chooseForEntry(text.EntryMove)
	s.keys(heading, "enter")
}

// reword replaces the words of the entry that has the cursor.
func (s *minuteTaker) reword(words string) {
	s.t.Helper()
	s.keys("ctrl+a", "ctrl+a", words)
}

// makeListItem turns a recorded entry of one paragraph into a list item with the
// same words.
func (s *minuteTaker) makeListItem(key meeting.EntryKey) {
	s.t.Helper()
	s.goToEntry(key)
	s.keys("ctrl+a", "tab")
}

// checkMinutes exports the minutes with F7, and compares their Markdown with the
// golden file and with facts. See wantInOrder for the form of facts.
func (s *minuteTaker) checkMinutes(fileName, facts string) {
	s.t.Helper()
	s.pickFromList("f7", lang.Text{"tung", "choose"}[s.lang])
	s.keys("end", "ctrl+a", "enter") // every format
	if strings.Contains(s.term.Screen(), text.EditedResultsTitle[s.lang]) {
		s.keys("enter")
	}
	files, err := filepath.Glob(filepath.Join(s.exportDir, "*", fileName))
	s.assert(err == nil && len(files) == 1, "the minutes are %q, %v", files, err)
	m, printed := s.savedMeeting(), string(readFile(s.t, files[0]))
	for _, e := range minutes.EntriesWithWarnings(paper.MinutesSections(m)) {
		s.t.Errorf("%s has warning %d", e.Key, e.Warning)
	}
	wantInOrder(s.t, withItemsAtTopLevel(printed, m.Items[0]), facts)
	golden.RequireEqual(s.t, printed)
}

// withItemsAtTopLevel raises the Markdown headings of the agenda items, so that
// the first item has one "#".
func withItemsAtTopLevel(minutes string, first *meeting.Item) string {
	marks := regexp.MustCompile(`\n#+ ` + regexp.QuoteMeta(first.Heading())).FindString(minutes)
	return strings.ReplaceAll(minutes, "\n"+strings.Repeat("#", max(1, strings.Count(marks, "#"))), "\n#")
}

// wantInOrder fails the test unless the minutes have each line of facts as a whole
// line, in that order. A "…" in a fact stands for any text, even of several lines.
func wantInOrder(t *testing.T, minutes, facts string) {
	t.Helper()
	rest := "\n" + strings.NewReplacer("\u00a0", " ", "|  |", "| |").Replace(minutes)
	for fact := range strings.SplitSeq(strings.TrimSpace(facts), "\n") {
		for part := range strings.SplitSeq("\n"+fact+"\n", "…") {
			at := strings.Index(rest, part)
			if at < 0 {
				t.Errorf("%q is missing or out of order in:\n%s", fact, minutes)
				return
			}
			if part != "\n" { // the next fact may be on the same line
				rest = rest[at+len(strings.TrimSuffix(part, "\n")):]
			}
		}
	}
}
