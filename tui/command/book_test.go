package command

import (
	"errors"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/data"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/text"
)

// A chainWriter stores a club's weekly meetings, each created from the one before.
type chainWriter struct {
	testing.TB
	data.Backend
	m *meeting.Meeting
}

func newChainWriter(tb testing.TB, path string) *chainWriter {
	keeper, err := data.OpenKeeper(path)
	fixture.Must(tb, err)
	w := &chainWriter{tb, data.Backend{Keeper: keeper, Out: tb.TempDir()}, &meeting.Meeting{}}
	template := meeting.Template{
		Language: meeting.Britain, Settings: meeting.Settings{Persons: true, Every: meeting.Weekly},
	}
	s := template.For("Rowing Club").Setup(2015, time.Date(2015, 1, 5, 19, 0, 0, 0, time.UTC), w.NewID)
	s.Info.Title, s.Items = "Committee", []meeting.NewItem{{ID: "boats", Name: "Boats", Type: meeting.Other}}
	for given := range strings.FieldsSeq("Ada Ben Dan Eve Fay Gus Hal Ivy") {
		s.Units = append(s.Units, meeting.NewUnit{ID: w.NewID(), Name: given + " Otter"})
	}
	w.record(s.Info.Start, meeting.Created{Setup: s})
	return w
}

func (w *chainWriter) record(at time.Time, bodies ...meeting.Body) {
	for _, body := range bodies {
		step, err := w.m.Validate(body, at, at, meeting.SecretarySeat)
		fixture.Must(w, err)
		fixture.Must(w, w.m.ApplyValidated(step))
	}
}

// hold records a meeting with 1,000 words, five decisions and five new actions.
func (w *chainWriter) hold() {
	at, item := w.m.Info.Start, w.m.Items[len(w.m.Items)-1].ID
	w.record(at, meeting.ItemBegun{Item: item})
	for _, u := range w.m.Units {
		w.record(at, meeting.UnitsMarked{Units: []meeting.ID{u.ID}, Status: meeting.Present})
	}
	for _, a := range w.m.Carried()[:len(w.m.Carried())/2] {
		w.record(at, meeting.ActionDone{Action: a.ID, Done: true})
	}
	for _, u := range w.m.Units[:5] {
		action := meeting.NewAction{ID: w.NewID(), Text: "Mend trailer " + string(w.NewID()), Owner: u.Name}
		w.record(at, meeting.ActionGiven{NewAction: action}, meeting.DecisionMade{ID: w.NewID(), Text: "To row"})
	}
	order := meeting.SectionOrder{Section: meeting.ItemSection(item)}
	for range 25 {
		entry := meeting.EntryEdit{
			Key:   meeting.TypedTextKey(w.NewID()),
			Lines: []string{strings.TrimSpace(strings.Repeat("The water was high again. ", 8))},
		}
		order.Keys = append(order.Keys, entry.Key)
		w.record(at, meeting.MinutesEdited{Entries: []meeting.EntryEdit{entry}, Orders: []meeting.SectionOrder{order}})
	}
	w.record(at, meeting.Closed{Draft: true})
}

// saveAndSchedule creates the next meeting, and then stores this one with some late events.
func (w *chainWriter) saveAndSchedule(id string, late ...meeting.Body) {
	next, err := fixture.NextMeeting(w.m, w.NewID)
	fixture.Must(w, err)
	at := w.m.Info.Start
	w.record(at, late...)
	var events []meeting.Event
	for _, s := range w.m.Trail() {
		events = append(events, s.Event)
	}
	fixture.Must(w, w.Import(id, events))
	w.m = &meeting.Meeting{}
	w.record(at, next...)
}

func TestExport_WithholdsActionThatBecameConfidential(t *testing.T) {
	path, out := filepath.Join(t.TempDir(), "club.db"), t.TempDir()
	w := newChainWriter(t, path)
	w.hold()
	secret := w.m.Actions[4].Text
	w.saveAndSchedule("first", meeting.ConfidentialitySet{Item: "boats", Confidential: true})
	w.hold()
	w.saveAndSchedule("second")
	fixture.Must(t, w.Close())
	for range 2 { // the first export records nothing
		var paths, said strings.Builder
		status := Run([]string{
			"--lang", "en", "--db", path, "export", "second", "--out", out,
			"--paper", "minutes,action-list", "--format", "md,json",
		}, &paths, &said)
		if status != 0 || !strings.Contains(said.String(), text.FollowUnrecorded[lang.English]) {
			t.Fatalf("the export ended with %d and said %s", status, &said)
		}
	}
	files, _ := filepath.Glob(filepath.Join(out, "*", "*"))
	hasSecret := func(file string) bool { return strings.Contains(string(fixture.Read(t, file)), secret) }
	if len(files) < 3 || slices.ContainsFunc(files, hasSecret) {
		t.Errorf("%v are too few, or have %q", files, secret)
	}
}

func TestExport_WarnsIfActionDiffersFromList(t *testing.T) {
	path := filepath.Join(t.TempDir(), "club.db")
	w := newChainWriter(t, path)
	w.hold()
	line := meeting.EntryEdit{
		Key:   meeting.ActionKey("oars"),
		Lines: []string{"Action: Ada Otter to buy oars"},
		Fact:  meeting.Fact{Text: "Ada Otter to buy oars", Owner: "Ben Otter"},
	}
	w.saveAndSchedule("first", meeting.MinutesEdited{
		Entries: []meeting.EntryEdit{line},
		Orders:  []meeting.SectionOrder{{Section: meeting.ItemSection("boats"), Keys: []meeting.EntryKey{line.Key}}},
	})
	fixture.Must(t, w.Close())
	for document, want := range map[string]bool{"minutes": true, "action-list": true, "agenda": false} {
		var paths, said strings.Builder
		status := Run([]string{
			"--lang", "en", "--db", path, "export", "--out", t.TempDir(), "--paper", document, "--format", "md",
		}, &paths, &said)
		if status != 0 || strings.Contains(said.String(), "Boats: an action differs") != want {
			t.Errorf("exporting the %s ended with %d and said %s", document, status, &said)
		}
	}
}

func TestBookTables_ReachEveryFormat(t *testing.T) {
	w := newChainWriter(t, filepath.Join(t.TempDir(), "club.db"))
	w.hold()
	w.saveAndSchedule("first")
	files, err := w.ExportDocument(minutebook.NewShelf(w).Find("first").Book.Tables(),
		[]string{"docx", "xlsx", "pdf", "csv"})
	fixture.Must(t, errors.Join(err, w.Close()))
	if len(files) != 6 || !strings.Contains(string(fixture.Read(t, files[5])), "Ivy Otter,1,0,0,0,0,present") {
		t.Errorf("the files are %v", files)
	}
}

// BenchmarkBook compares the first frame and the first search with replaying the records.
// The search replays on every core, and should take at most 1.5 times as long as a
// replay on one.
func BenchmarkBook(b *testing.B) {
	for _, meetings := range []int{50, 500} {
		b.Run(strconv.Itoa(meetings), func(b *testing.B) {
			w := newChainWriter(b, filepath.Join(b.ArtifactDir(), "club.db"))
			for i := range meetings {
				w.hold()
				w.saveAndSchedule("m" + strconv.Itoa(i))
			}
			var replay, frame, search []time.Duration
			for b.Loop() {
				replay = append(replay, w.timeReplay(meetings))
				toFrame, toSearch := w.timeFirstSearch(b)
				frame, search = append(frame, toFrame), append(search, toSearch)
			}
			for unit, times := range map[string][]time.Duration{"replay": replay, "frame": frame, "search": search} {
				b.ReportMetric(slices.Min(times).Seconds()*1000, unit+"-ms")
			}
			fixture.Must(b, w.Close())
		})
	}
}

func (w *chainWriter) timeReplay(meetings int) time.Duration {
	start := time.Now()
	for i := range meetings {
		_, err := data.Fold(w.Source(), "m"+strconv.Itoa(i))
		fixture.Must(w, err)
	}
	return time.Since(start)
}

// timeFirstSearch starts the program and searches for a word that every paragraph has.
func (w *chainWriter) timeFirstSearch(b *testing.B) (toFrame, toSearch time.Duration) {
	start := time.Now()
	app, err := tui.New(w.Backend, tui.Options{Now: time.Now, Lang: lang.English})
	fixture.Must(b, err)
	_, read := app.Update(tea.WindowSizeMsg{Width: 140, Height: 40})
	app.View()
	toFrame = time.Since(start)
	app.Update(tea.KeyPressMsg{Code: 'w', Text: "water"})
	runToEnd(app, read)
	if !strings.Contains(app.View().Content, "▸") {
		b.Fatal("nothing was found")
	}
	toSearch = time.Since(start)
	var memory runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&memory)
	runtime.KeepAlive(app)
	b.ReportMetric(float64(memory.HeapAlloc>>20), "live-MB")
	return toFrame, toSearch
}

// runToEnd runs cmd, which may be nil, and every command that follows from it.
func runToEnd(app *tui.App, cmd tea.Cmd) {
	if cmd == nil {
		return
	}
	msg := cmd()
	batch, isBatch := msg.(tea.BatchMsg)
	if !isBatch {
		_, next := app.Update(msg)
		batch = tea.BatchMsg{next}
	}
	for _, next := range batch {
		runToEnd(app, next)
	}
}
