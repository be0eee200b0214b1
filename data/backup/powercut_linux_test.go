package backup

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/data/internal/powercut"
	"thuky/data/store"
	"thuky/meeting"
)

// A databaseState is a model of a database's contents.
type databaseState struct {
	events map[string][]meeting.Event
	drafts map[string]string // by meeting ID, a space and the key
}

func (c databaseState) clone() databaseState {
	return databaseState{maps.Clone(c.events), maps.Clone(c.drafts)}
}

// A sessionStep is one operation, with the expected contents after it.
type sessionStep struct {
	do    func(*store.Store) error
	after databaseState
}

// joinedStep is the step that adds several events to a meeting at once, as Replace all does.
const joinedStep = 45

// sessionSteps returns the operations of a meeting's first hour: events,
// drafts, a second meeting, growth of the file, a deletion and automatic
// backups. The result is deterministic.
func sessionSteps() []sessionStep {
	random := rand.New(rand.NewPCG(20201218, 5))
	state := databaseState{map[string][]meeting.Event{}, map[string]string{}}
	var steps []sessionStep
	addStep := func(do func(*store.Store) error) { steps = append(steps, sessionStep{do, state.clone()}) }
	last := func(id string) (e meeting.Event) {
		if n := len(state.events[id]); n > 0 {
			e = state.events[id][n-1]
		}
		return e
	}
	event := func(id string) {
		e := makeChain(last(id), 1, id)[0]
		state.events[id] = append(slices.Clip(state.events[id]), e)
		addStep(func(s *store.Store) error { return s.Append(id, e) })
	}
	draft := func(id, key string, size int) {
		value := fmt.Sprint(len(steps), strings.Repeat("×", size))
		state.drafts[id+" "+key] = value
		addStep(func(s *store.Store) error { return s.SaveDraft(id, key, []byte(value)) })
	}
	importEvents := func(id string, events ...meeting.Event) {
		state.events[id] = append(slices.Clip(state.events[id]), events...)
		record := state.events[id]
		addStep(func(s *store.Store) error { return s.Import(id, record) })
	}
	for i := range 110 {
		switch {
		case i == 20:
			importEvents("old", makeChain(meeting.Event{}, 40, "old")...)
		case i == 21, i == 80:
			draft("old", "long", 600_000) // over a megabyte, so the file grows
		case i == joinedStep:
			importEvents("m", makeChain(last("m"), 3, "m")...)
		case i == 60:
			delete(state.events, "old")
			delete(state.drafts, "old long")
			addStep(func(s *store.Store) error { return s.Delete("old") })
		case i%35 == 5:
			addStep(func(s *store.Store) error { _, err := backUpLocally(s, "declared", morning, 9); return err })
		case random.IntN(3) == 0:
			draft("m", "paper", random.IntN(40))
		case random.IntN(9) == 0:
			draft("m", "note", 3000+random.IntN(9000)) // pages of several sectors
		case random.IntN(4) == 0:
			event("other")
		default:
			event("m")
		}
	}
	return steps
}

func init() { children["session"] = runSession }

// runSession performs all session steps, and prints a line after each.
func runSession(args []string) (err error) {
	s, err := store.Open(args[0])
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	for i, c := range sessionSteps() {
		if err := c.do(s); err != nil {
			return err
		}
		if i%40 == 30 {
			if err := s.Reopen(); err != nil {
				return err
			}
		}
		if _, err := fmt.Println("done"); err != nil {
			return err
		}
	}
	return nil
}

var sessionTrace struct {
	sync.Once
	calls []powercut.Call
	root  string
}

// cachedSessionTrace returns the system calls of the session and the folder
// that they affect. It traces the session only once.
func cachedSessionTrace(t *testing.T) (calls []powercut.Call, root string) {
	t.Helper()
	sessionTrace.Do(func() { sessionTrace.calls, sessionTrace.root = traceSession(t) })
	if sessionTrace.calls == nil {
		t.Skip("there is no trace; another test reports why")
	}
	return sessionTrace.calls, sessionTrace.root
}

// traceSession runs the session under strace.
func traceSession(t *testing.T) (calls []powercut.Call, root string) {
	t.Helper()
	root = filepath.Join(t.TempDir(), "disk")
	must(t, os.Mkdir(root, 0o700))
	self, err := os.Executable()
	must(t, err)
	trace := filepath.Join(t.TempDir(), "trace")
	line, err := powercut.StraceCommand(trace, self, filepath.Join(root, "data", "thuky.db"))
	if err != nil {
		t.Skip(err)
	}
	cmd := exec.Command(line[0], line[1:]...)
	cmd.Env = append(os.Environ(), childVariable+"=session")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	f, err := os.Open(trace)
	must(t, err)
	defer func() { must(t, f.Close()) }()
	calls, err = powercut.ParseTrace(f)
	must(t, err)
	return calls, root
}

// The power fails at any moment of a session, and any part of the unsynced
// changes is lost: whole writes, sectors, parts of sectors, resizes or names.
// Completed steps must survive, the current step must be atomic, and the
// database must remain writable.
func TestPowerCut_LeavesValidDatabase(t *testing.T) {
	t.Parallel()
	calls, root := cachedSessionTrace(t)
	disk, done := powercut.NewDisk(root), 0
	changes := sessionSteps()
	const seed = 20201218
	random := rand.New(rand.NewPCG(seed, 6))
	states, subsets, torn, began := 0, 0, 0, time.Now()
	check := func(keep powercut.KeepFunc, mayTear bool, what string) {
		t.Helper()
		states++
		if err := checkAfterPowerCut(disk.FilesAfterCut(keep), changes, done, mayTear); err != nil {
			t.Fatalf("%s (seed %d), with %d changes done: %v", what, seed, done, err)
		}
	}
	next := 0
	for i, call := range calls {
		must(t, disk.Apply(call))
		if output, ok := call.Stdout(); ok {
			done += strings.Count(output, "done\n")
		}
		n := disk.Pending()
		if n == 0 {
			continue
		}
		if n <= 6 && (done == joinedStep || done%iterations(61, 3) == 1) { // try every subset
			for bits := range uint64(1) << n {
				check(powercut.KeepSubset(bits), false, fmt.Sprintf("call %d, writes %b of %d", i, bits, n))
				subsets++
			}
		}
		next--
		if next < 0 {
			next = iterations(16, 0)
			for range iterations(1, 8) {
				mayTear := random.IntN(3) == 0
				if mayTear {
					torn++
				}
				check(powercut.KeepRandom(random, mayTear), mayTear, fmt.Sprintf("call %d", i))
			}
		}
	}
	if done != len(changes) {
		t.Fatalf("%d of %d changes were recorded", done, len(changes))
	}
	t.Logf("%d calls; %d states: %d subsets of whole writes, %d with torn sectors; %v", len(calls), states, subsets,
		torn, time.Since(began).Round(time.Millisecond))
}

// This tests the simulation itself: with the syncs removed from the trace, it
// must find data loss.
func TestPowerCut_DetectsMissingSync(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	calls, root := cachedSessionTrace(t)
	changes := sessionSteps()
	for _, missing := range []string{"fdatasync", "fsync"} {
		disk, done := powercut.NewDisk(root), 0
		random := rand.New(rand.NewPCG(20201218, 7))
		var found error
		for _, call := range calls {
			if call.Name != missing {
				must(t, disk.Apply(call))
			}
			if output, ok := call.Stdout(); ok && found == nil && done < 40 {
				done += strings.Count(output, "done\n")
				found = checkAfterPowerCut(disk.FilesAfterCut(powercut.KeepRandom(random, false)), changes, done, false)
			}
		}
		if found == nil {
			t.Errorf("no data loss was found without %s", missing)
		}
	}
}

// checkAfterPowerCut checks the files that a power cut left after done steps.
// torn allows warnings about a lost meta page.
func checkAfterPowerCut(files map[string][]byte, steps []sessionStep, done int, torn bool) (err error) {
	folder, err := os.MkdirTemp("", "thuky-cut-*")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(folder)) }()
	if err := powercut.WriteFiles(folder, files); err != nil {
		return err
	}
	path := filepath.Join(folder, "data", "thuky.db")
	if _, err := os.Stat(path); err != nil && done > 0 {
		return err
	}
	s, err := store.Open(path)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	for _, w := range s.Warnings() {
		aboutMetaPage := errors.Is(w, fault.ErrMetaLost) || errors.Is(w, fault.ErrEventRestored)
		if !torn || !aboutMetaPage {
			return w
		}
	}
	before := databaseState{}
	if done > 0 {
		before = steps[done-1].after
	}
	if err := checkContents(s, before); err != nil {
		if done == len(steps) {
			return err
		}
		if nextErr := checkContents(s, steps[done].after); nextErr != nil {
			return fmt.Errorf("neither before (%w) nor after (%w)", err, nextErr)
		}
	}
	return errors.Join(checkWritable(s), checkBackupsSurvive(path, steps, done))
}

// checkContents returns an error unless s has the contents want.
func checkContents(s *store.Store, want databaseState) error {
	ids, err := s.IDs()
	if err != nil {
		return err
	}
	if len(ids) != len(want.events) {
		return fmt.Errorf("%d meetings, not %d", len(ids), len(want.events))
	}
	for id, events := range want.events {
		got, err := s.Events(id)
		if err != nil {
			return err
		}
		if len(got) != len(events) || got[len(got)-1].Hash != events[len(events)-1].Hash {
			return fmt.Errorf("%d events of %q, not %d", len(got), id, len(events))
		}
	}
	for name, want := range want.drafts {
		id, key, _ := strings.Cut(name, " ")
		if got, err := s.Draft(id, key); err != nil || string(got) != want {
			return fmt.Errorf("the draft %q has %d bytes, not %d: %w", name, len(got), len(want), err)
		}
	}
	return nil
}

// checkWritable appends an event to every meeting and saves a draft.
func checkWritable(s *store.Store) error {
	ids, err := s.IDs()
	for _, id := range append(ids, "new") {
		head, headErr := s.Head(id)
		err = errors.Join(err, headErr, s.Append(id, makeChain(head, 1, "after")[0]))
	}
	return errors.Join(err, s.SaveDraft("m", "paper", []byte("after")))
}

// checkBackupsSurvive checks that every backup is valid, and that none from the
// first done steps is missing.
func checkBackupsSurvive(path string, steps []sessionStep, done int) error {
	names, err := filepath.Glob(filepath.Join(Folder(path), "thuky-*.db"))
	if err != nil {
		return err
	}
	for _, name := range names {
		if err := checkBackup(name, store.Any); err != nil {
			return err
		}
	}
	made := 0
	for i := range steps[:done] {
		if i%35 == 5 {
			made++
		}
	}
	if len(names) < made {
		return fmt.Errorf("%d backups of %d are left", len(names), made)
	}
	return nil
}
