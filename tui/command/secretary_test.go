package command

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/text/unicode/norm"

	"thuky/data"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/store"
	"thuky/meeting"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/teadriver"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A secretary drives the user interface in a test, with a real database, a fake
// clock and a simulated terminal.
type secretary struct {
	t           *testing.T
	store       *store.Store
	meetingID   string        // empty for the start screen
	clock       *atomic.Int64 // Unix seconds
	term        *teadriver.Program
	app         *tui.App
	mirrored    bool // after every key, check that the strip is enough to go on
	exportDir   string
	effort      effort
	hostKeyFile string // the SSH host key; empty for a new one at each start
}

// effort counts the keys that a secretary has pressed, apart from text, and the
// dialogs that she has met.
type effort struct {
	keys    int
	dialogs []string // their titles
	last    dialog.Dialog
}

// noteDialog counts the open dialog if it is a new one. A list of names that stays
// on screen for the next name counts once.
func (s *secretary) noteDialog() {
	if s.app == nil {
		return
	}
	top, last := s.app.Controls().Dialog(), s.effort.last
	s.effort.last = top
	staysOpen := top == last || (dialog.TraitsOf(top).TakesFreeText && dialog.TraitsOf(last).TakesFreeText)
	if top != nil && !staysOpen {
		title := dialog.ControlStripFor(top, s.app.Controls().Frame()).Title
		s.effort.dialogs = append(s.effort.dialogs, title)
	}
}

// newSecretary opens the planned demo conference at the given time on the day
// of the meeting.
func newSecretary(t *testing.T, hour, minute int) *secretary {
	t.Helper()
	s := &secretary{t: t, meetingID: demo.ID, clock: &atomic.Int64{}, exportDir: t.TempDir()}
	s.setClock(hour, minute)
	s.openDatabase(filepath.Join(t.TempDir(), "thuky.db"))
	events, err := demo.Planned()
	err = errors.Join(err, s.store.Put(demo.ID, events, false), skipProjectorQuestion(s.store))
	if err != nil {
		t.Fatal(err)
	}
	s.startUI()
	return s
}

// skipProjectorQuestion marks the projector question of the demo conference as
// answered.
func skipProjectorQuestion(store interface {
	SaveDraft(id, key string, value []byte) error
},
) error {
	return store.SaveDraft(demo.ID, "introduced", []byte("projector"))
}

func (s *secretary) openDatabase(path string) {
	s.t.Helper()
	store, err := data.Open(path)
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() {
		if err := store.Close(); err != nil {
			s.t.Error(err)
		}
	})
	s.store = store
}

func (s *secretary) startUI() {
	s.t.Helper()
	app, err := tui.New(fakeOpener{Keeper: backup.NewKeeper(s.store), Out: s.exportDir},
		tui.Options{
			OnUnhandled: teadriver.FailOnMessage(s.t), OnPanic: teadriver.FailOnPanic(s.t),
			MeetingID: s.meetingID, Now: s.now,
		})
	if err != nil {
		s.t.Fatal(err)
	}
	s.app, s.term = app, teadriver.Start(s.t, app, 80, 24)
}

// crashAndRestart simulates a power cut. It returns a new secretary whose
// program runs on a copy of the database file as it is now.
func (s *secretary) crashAndRestart() *secretary {
	s.t.Helper()
	copyPath := filepath.Join(s.t.TempDir(), "thuky.db")
	if err := os.WriteFile(copyPath, readFile(s.t, s.store.Path()), 0o600); err != nil {
		s.t.Fatal(err)
	}
	restarted := &secretary{
		t: s.t, meetingID: s.meetingID, clock: s.clock, exportDir: s.exportDir, mirrored: s.mirrored, effort: s.effort,
	}
	restarted.openDatabase(copyPath)
	restarted.startUI()
	return restarted
}

func (s *secretary) now() time.Time { return time.Unix(s.clock.Load(), 0).In(meeting.Zone) }

// setClock sets the time of day. It fails the test if that would turn the clock
// back.
func (s *secretary) setClock(hour, minute int) {
	s.t.Helper()
	to := time.Date(2020, 12, 18, hour, minute, 0, 0, meeting.Zone)
	if to.Before(s.now()) {
		s.t.Fatalf("it is %v already, past %v", s.now(), to)
	}
	s.clock.Store(to.Unix())
}

// advanceClock moves the clock forward by d and updates the screen.
func (s *secretary) advanceClock(d time.Duration) {
	s.t.Helper()
	s.clock.Add(int64(d / time.Second))
	s.term.Send(request.Batch{})
}

// The intents that [secretary.press] takes among the names of keys.
var (
	toAgenda     = story.Show(ui.AgendaScreen)
	toPeople     = story.Show(ui.AttendanceScreen)
	toSpeakers   = story.Show(ui.SpeakersScreen)
	toCandidates = story.Show(ui.NominationsScreen)
	toVote       = story.Show(ui.VoteScreen)
	toDecisions  = story.Show(ui.DecisionsScreen)
	toMinutes    = story.Show(ui.MinutesScreen)
	plus         = story.Sign("+")
	minus        = story.Sign("-")
)

// press presses keys one second apart, and draws the screen before each key.
func (s *secretary) press(keys ...string) {
	s.t.Helper()
	for _, key := range keys {
		if character, ok := story.CharacterOfIntent(key); ok {
			s.press(character)
			if s.app.Controls().Gathered() == character {
				s.press("enter")
			}
			continue
		}
		s.term.View()
		s.clock.Add(1)
		s.term.Press(key)
		s.checkStrip()
		s.effort.keys++
		s.noteDialog()
	}
}

func (s *secretary) pressTimes(n int, key string) {
	s.t.Helper()
	for range n {
		s.press(key)
	}
}

// giveVoters types how many have a vote into the open preview of a list. It stands in for her knowledge by
// first trying a number that no list has, which costs her no key.
func (s *secretary) giveVoters() {
	s.t.Helper()
	s.term.Type("999")
	s.term.Press("f4")
	listed := regexp.MustCompile(`(?:anh sách có|list has) (\d+)\.\s`).FindStringSubmatch(s.term.Screen())
	if listed == nil {
		s.t.Fatalf("the preview does not count the voters:\n%s", s.term.Screen())
	}
	s.term.Type(listed[1])
}

// typeText types words with separate combining marks, as some Vietnamese input
// methods do.
func (s *secretary) typeText(words string) {
	s.t.Helper()
	s.term.Type(norm.NFD.String(words))
	s.checkTyped(words)
	s.noteDialog()
}

// pickFromList presses key to open a list, searches it for query and selects
// the first match.
func (s *secretary) pickFromList(key, query string) {
	s.t.Helper()
	s.press(key)
	s.term.Type(query)
	s.press("enter")
}

// writeNote presses key to open a note, types the note and saves it.
func (s *secretary) writeNote(key, note string) {
	s.t.Helper()
	s.press(key)
	s.typeText(note)
	s.press("ctrl+s")
}

// fillForm replaces the contents of consecutive fields with values, starting at
// the focused field, and submits the form.
func (s *secretary) fillForm(values ...string) {
	s.t.Helper()
	for i, value := range values {
		if i > 0 {
			s.press("tab")
		}
		s.press("ctrl+u")
		s.typeText(value)
	}
	s.press("ctrl+s")
}

// beginItem starts the first agenda item whose name contains words.
func (s *secretary) beginItem(words string) {
	s.t.Helper()
	items := s.savedMeeting().Items
	at := slices.IndexFunc(items, func(it *meeting.Item) bool { return strings.Contains(it.Name, words) })
	s.press("esc", toAgenda)
	s.press(story.KeysToItem(s.savedMeeting(), at)...)
	s.press("enter")
	if it := s.savedMeeting().RunningItem(); it == nil || it.ID != items[at].ID {
		s.t.Fatalf("the running item is not %q but %+v\n%s", words, it, s.term.Screen())
	}
}

// carryMotion puts question to a show of hands, declares the result and checks
// that the motion passed. votes holds the numbers for and against, as typed.
func (s *secretary) carryMotion(question, votes string) {
	s.t.Helper()
	s.press("f5")
	s.fillForm(question)
	s.press("enter")
	s.typeText(votes)
	s.press("ctrl+s")
	s.declareResult()
	m := s.savedMeeting()
	if r := m.Rounds[len(m.Rounds)-1]; r.Subject != question || !r.Verdict.Names[0].Passes {
		s.t.Fatalf("%q: %+v", question, r)
	}
}

func (s *secretary) addSpeaker(query, topic string) {
	s.t.Helper()
	s.press(plus)
	s.term.Type(query)
	s.press("tab")
	s.fillForm(topic, "5")
}

func (s *secretary) nominate(query, by string) {
	s.t.Helper()
	s.press(plus)
	s.term.Type(query)
	s.press("tab")
	s.typeText(by)
	s.press("enter", "esc") // the picker reopens for the next name
}

// issuePapers moves on from the first field of the start form, and records that
// n ballot papers were handed out.
func (s *secretary) issuePapers(n string) {
	s.t.Helper()
	s.press("enter")
	s.fillForm(n)
}

// enterPapers enters ballot papers. Each string holds the numbers of the
// candidates that one paper votes for.
func (s *secretary) enterPapers(pile ...string) {
	s.t.Helper()
	for _, paper := range pile {
		for _, name := range paper {
			s.press(string(name))
		}
		s.press("enter")
	}
}

// declareResult displays the result of the open vote, then declares it.
func (s *secretary) declareResult() {
	s.t.Helper()
	if _, isAsked := s.app.Controls().Dialog().(*dialog.Confirm); !isAsked {
		s.press("ctrl+r", "enter")
	}
	s.press(dialog.YesKey)
	if n := len(s.savedMeeting().OpenRounds()); n != 0 {
		s.t.Fatalf("%d rounds are open\n%s", n, s.term.Screen())
	}
}

// savedMeeting returns the meeting as replayed from the database.
func (s *secretary) savedMeeting() *meeting.Meeting {
	s.t.Helper()
	m, err := data.Fold(s.store, s.meetingID)
	if err != nil {
		s.t.Fatal(err)
	}
	return m
}

// A fakeOpener is a backend that starts no browser or file manager.
type fakeOpener struct {
	data.Backend
	opened chan string // receives each path to open; may be nil
}

func (b fakeOpener) Open(path string) error {
	if b.opened != nil {
		b.opened <- path
	}
	return nil
}

func (fakeOpener) OpenAttachment(meeting.Attachment) error { return nil }

// appendEvents writes events straight to the database, as if the device seat
// had recorded them.
func (s *secretary) appendEvents(seat string, payloads ...meeting.Body) {
	s.t.Helper()
	for _, b := range payloads {
		s.clock.Add(1)
		e, err := s.savedMeeting().Decide(b, s.now(), s.now(), seat)
		if err == nil {
			err = s.store.Append(demo.ID, e)
		}
		if err != nil {
			s.t.Fatalf("%s: %v", b.Kind(), err)
		}
	}
}
