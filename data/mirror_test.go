package data

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/meeting"
)

// These tests run on the fake clock of testing/synctest. It stands still during
// file operations, and time.Sleep only moves it on.

// mirrored is a laptop with a running meeting and a stick at drive E. Drive F is empty.
type mirrored struct {
	*laptop
	*Mirror
	e, f  string // the roots of the drives
	stick string // the folder on E
}

func newMirrored(t *testing.T) *mirrored {
	t.Helper()
	root := t.TempDir()
	l := &mirrored{laptop: newLaptop(t), e: filepath.Join(root, "E"), f: filepath.Join(root, "F")}
	l.stick = filepath.Join(l.e, "club", "thuky")
	must(t, os.MkdirAll(l.stick, 0o700))
	l.start()
	l.begin(l.stick)
	l.note("first")
	l.wantState(meeting.CopyClear)
	return l
}

// start gives the laptop a new Mirror, as starting the program does.
func (l *mirrored) start() {
	l.Keeper = unguarded(l.Keeper)
	l.Mirror = NewMirror(l.laptop.Backend, func() []string { return []string{l.e, l.f} })
	l.laptop.Backend, l.catchUp = l.Mirror.Backend(), l.Sync
}

func (l *mirrored) wantState(want meeting.CopyState) meeting.CopyStatus {
	l.t.Helper()
	got := l.Check(demo.ID)
	if got.State != want {
		l.t.Fatalf("Check returned state %d, want %d", got.State, want)
	}
	return got
}

// wantRefusal checks that neither Append nor Import records anything, and returns the reason.
func (l *mirrored) wantRefusal(want meeting.CopyState) meeting.CopyStatus {
	l.t.Helper()
	bodies := []meeting.Body{meeting.DecisionMade{ID: l.NewID(), Text: "refused"}}
	more, err := meeting.Continue(l.events, bodies, time.Now(), meeting.SecretarySeat)
	must(l.t, err)
	var status meeting.CopyStatus
	for _, err := range []error{l.Append(demo.ID, more[0]), l.Import(demo.ID, slices.Concat(l.events, more))} {
		refusal, ok := errors.AsType[*meeting.CopyError](err)
		if !ok || refusal.Status.State != want {
			l.t.Fatalf("got error %#v, want a CopyError with state %d", err, want)
		}
		status = refusal.Status
	}
	l.wantEvents(demo.ID, l.events)
	return status
}

func (l *mirrored) wantEvents(id string, want []meeting.Event) {
	l.t.Helper()
	if got, err := l.Events(id); err != nil || !fixture.Same(got, want) {
		l.t.Fatalf("%s has %d events, want %d (error %v)", id, len(got), len(want), err)
	}
}

func (l *mirrored) wantPlace(want string) {
	l.t.Helper()
	if got, err := l.Setting(backup.SecondPlace); err != nil || string(got) != want {
		l.t.Fatalf("the second backup location is %q, want %q (error %v)", got, want, err)
	}
}

// unplug takes the stick out of drive E, and returns the root and the folder at which it then is.
func (l *mirrored) unplug() (root, folder string) {
	root = filepath.Join(l.t.TempDir(), "elsewhere")
	must(l.t, os.Rename(l.e, root))
	return root, filepath.Join(root, "club", "thuky")
}

// carryOn has another laptop take the meeting from folder and record two events.
func carryOn(t *testing.T, folder string) *laptop {
	t.Helper()
	other := newLaptop(t)
	_, err := other.TakeOver(only(t, folder))
	must(t, err)
	other.note("other 1")
	other.note("other 2")
	return other
}

func sleepLaptop() { time.Sleep(time.Hour) }

func TestMirror_RefusesToRecordUntilCaughtUp(t *testing.T) {
	for name, pause := range map[string]func(){"asleep": sleepLaptop, "awake": func() {}} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l := newMirrored(t)
				other := carryOn(t, l.stick)
				pause()
				status := l.wantRefusal(meeting.CopyAhead) // with no Check before it
				if status.Shared != len(l.events) || status.Here != 0 || status.There != 2 {
					t.Errorf("status = %+v", status)
				}
				_, err := l.Resolve(demo.ID, status)
				must(t, err)
				l.wantEvents(demo.ID, other.events)
				l.note("after")
				l.laptop.holds(only(t, l.stick))
				l.wantState(meeting.CopyClear)
			})
		})
	}
}

func TestMirror_CatchesUpAfterStickIsRemovedAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirrored(t)
		other := carryOn(t, l.stick)
		l.wantState(meeting.CopyAhead)
		l.unplug()
		_, err := l.Resolve(demo.ID, l.wantRefusal(meeting.CopyAhead))
		must(t, err)
		l.wantEvents(demo.ID, other.events)
	})
}

func TestMirror_LetsTakeOverCatchUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirrored(t)
		carryOn(t, l.stick)
		l.wantState(meeting.CopyAhead)
		_, err := l.TakeOver(only(t, l.stick))
		must(t, err)
		l.wantState(meeting.CopyClear)
	})
}

func TestMirror_AsksIfStickIsMissingAfterSleep(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirrored(t)
		root, folder := l.unplug()
		carryOn(t, folder)
		sleepLaptop()
		l.wantRefusal(meeting.CopyUnchecked)
		must(t, os.Rename(root, l.f)) // under another letter
		l.wantRefusal(meeting.CopyAhead)
	})
}

func TestMirror_WaitsForStickThatWakesLate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirrored(t)
		root, _ := l.unplug()
		sleepLaptop()
		time.AfterFunc(time.Second, func() { must(t, os.Rename(root, l.e)) })
		l.note("after")
	})
}

func TestMirror_RecordsIfStickIsRemovedWhileAwake(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirrored(t)
		l.unplug()
		for range 10 {
			time.Sleep(time.Second)
			l.wantState(meeting.CopyMissing)
		}
		l.record("after")
	})
}

func TestMirror_KeepsBothRecordsIfTheyDiverge(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirrored(t)
		theirFile := only(t, l.stick)
		root, folder := l.unplug()
		other := carryOn(t, folder)
		sleepLaptop()
		_, err := l.Resolve(demo.ID, l.wantRefusal(meeting.CopyUnchecked))
		must(t, err)
		l.record("here")
		must(t, os.Rename(root, l.e))
		_, err = l.Sync()
		must(t, err)

		status := l.wantRefusal(meeting.CopyApart)
		if status.Here != 1 || status.There != 2 {
			t.Errorf("status = %+v", status)
		}
		holder, err := l.Resolve(demo.ID, status)
		must(t, err)
		l.wantEvents(holder, other.events)
		l.note("here again")
		other.holds(theirFile)
		l.laptop.holds(strings.TrimSuffix(theirFile, ".thuky") + "-2.thuky")
		l.start()
		l.wantState(meeting.CopyClear) // the answer outlasts the program
	})
}

func TestMirror_AsksOnceAboutUnreadableCopy(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirrored(t)
		file := only(t, l.stick)
		const content = "written by a later version"
		must(t, os.WriteFile(file, []byte(content), 0o600))
		_, err := l.Resolve(demo.ID, l.wantRefusal(meeting.CopyUnchecked))
		must(t, err)
		l.note("after")
		if got, err := os.ReadFile(file); err != nil || string(got) != content {
			t.Errorf("the file was replaced (error %v)", err)
		}
	})
}

func TestMirror_DoesNotWaitForHungStick(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirrored(t)
		hung := make(chan []string)
		defer close(hung)
		l.unplug()
		l.drives = func() []string { return <-hung }
		waited := func(do func()) time.Duration { // by the fake clock
			begun := time.Now()
			do()
			return time.Since(begun)
		}
		record := func() { l.record("during") }
		for range 3 {
			if got := waited(record); got > shortWait {
				t.Errorf("recording waited %v", got)
			}
		}
		sleepLaptop()
		var status meeting.CopyStatus
		if got := waited(func() { status = l.wantState(meeting.CopyUnchecked) }); got > longWait {
			t.Errorf("the check after a sleep waited %v", got)
		}
		_, err := l.Resolve(demo.ID, status)
		must(t, err)
		if got := waited(record); got > shortWait {
			t.Errorf("recording after the answer waited %v", got)
		}
	})
}

// pausingKeeper calls pause when Sync has read the old copy, but not yet written the new one.
type pausingKeeper struct {
	Keeper
	pause func()
}

func (k pausingKeeper) Setting(key string) ([]byte, error) {
	if key == meeting.ProfilesKey {
		k.pause()
	}
	return k.Keeper.Setting(key)
}

func TestSync_KeepsCopyThatChangedDuringWrite(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirrored(t)
		file := only(t, l.stick)
		l.record("just before the sleep")
		var other *laptop
		l.Keeper = pausingKeeper{unguarded(l.Keeper), sync.OnceFunc(func() { other = carryOn(t, l.stick) })}
		l.start()
		_, _ = l.Sync() // interrupted
		_, err := l.Sync()
		must(t, err)
		other.holds(file)
		l.wantState(meeting.CopyApart)
	})
}

// makeLegacy leaves the stick and the database as versions without location IDs did.
func (l *mirrored) makeLegacy() {
	must(l.t, os.WriteFile(filepath.Join(l.stick, "thuky-sao-luu.txt"), []byte("Please keep this file.\n"), 0o600))
	must(l.t, l.SaveSetting("backup-folder-id", nil))
	l.start()
}

// forEachVersion runs test with a location chosen by this version, and with one chosen by an older version.
func forEachVersion(t *testing.T, test func(*testing.T, *mirrored)) {
	versions := map[string]func(*mirrored){"current": func(*mirrored) {}, "legacy": (*mirrored).makeLegacy}
	for name, prepare := range versions {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l := newMirrored(t)
				prepare(l)
				test(t, l)
			})
		})
	}
}

func TestSync_FollowsStickToAnotherDrive(t *testing.T) {
	forEachVersion(t, func(t *testing.T, l *mirrored) {
		for _, move := range [][2]string{{l.e, l.f}, {l.f, l.e}} {
			must(t, os.Rename(move[0], move[1]))
			folder := filepath.Join(move[1], "club", "thuky")
			l.note("moved to " + filepath.Base(move[1]))
			l.laptop.holds(only(t, folder))
			l.wantPlace(folder)
			must(t, l.Backup("declared"))
			must(t, l.Aside())
		}
	})
}

func TestSync_ReturnsFromCopyToChosenStick(t *testing.T) {
	forEachVersion(t, func(t *testing.T, l *mirrored) {
		l.note("before the copy")
		must(t, os.CopyFS(l.f, os.DirFS(l.e)))
		away := filepath.Join(t.TempDir(), "away")
		must(t, os.Rename(l.e, away))
		l.note("on the copy")
		must(t, os.Rename(away, l.e))
		l.note("on the stick again")
		l.wantPlace(l.stick)
		l.laptop.holds(only(t, l.stick))
	})
}

func TestSync_WritesNothingToAnotherStickAtTheSamePath(t *testing.T) {
	forEachVersion(t, func(t *testing.T, l *mirrored) {
		root, _ := l.unplug()
		must(t, os.MkdirAll(l.stick, 0o700))
		stranger := newLaptop(t)
		stranger.begin(l.stick)
		list := func() []string {
			files, err := filepath.Glob(filepath.Join(l.stick, "*"))
			must(t, err)
			return files
		}
		before := list()
		l.record("private")
		must(t, l.Backup("declared"))
		if _, err := l.Sync(); !errors.Is(err, fault.ErrAway) {
			t.Errorf("Sync returned %v, want ErrAway", err)
		}

		must(t, os.Rename(root, l.f))
		l.note("on the right stick")
		l.laptop.holds(only(t, filepath.Join(l.f, "club", "thuky")))
		if after := list(); !slices.Equal(after, before) {
			t.Errorf("the other stick had %q, and now has %q", before, after)
		}
	})
}

func TestSync_UsesLegacyStickAtItsPath(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirrored(t)
		l.makeLegacy()
		var starts sync.WaitGroup // several parts of the program look for the stick at once
		for range 4 {
			starts.Go(func() { _, _ = backup.Locate(l.Keeper, l.drives) })
		}
		starts.Wait()
		l.note("after the upgrade")
		l.laptop.holds(only(t, l.stick))
	})
}

func TestChooseSecondPlace_KeepsWorkingLocationIfTestFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirrored(t)
		for path, want := range map[string]error{
			l.f:                    fault.ErrNoFolder,
			only(t, l.stick):       fault.ErrNoFolder,
			`""`:                   fault.ErrNoFolder,
			filepath.Dir(l.Path()): fault.ErrFirstPlace,
		} {
			fails(t, l.ChooseSecondPlace(path), want)
			l.wantPlace(l.stick)
		}
		l.note("after")
		l.laptop.holds(only(t, l.stick))
	})
}

func TestChooseSecondPlace_AcceptsQuotesAndTilde(t *testing.T) {
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	folder := filepath.Join(home, "my stick")
	must(t, os.Mkdir(folder, 0o700))
	synctest.Test(t, func(t *testing.T) {
		l := newMirrored(t)
		for typed, want := range map[string]string{
			`"` + folder + `"`: folder, "'" + folder + "' ": folder,
			"~/my stick": folder, `"` + filepath.Join("~", "my stick") + `"`: folder, "~": home,
		} {
			must(t, l.ChooseSecondPlace(typed))
			l.wantPlace(want)
			l.note("chosen")
			l.laptop.holds(only(t, want))
			if made, _ := filepath.Glob(filepath.Join(want, "*-place.db")); len(made) == 0 {
				t.Errorf("%s has no backup", want)
			}
		}
		must(t, l.ChooseSecondPlace(" "))
		l.wantPlace("")
	})
}

// BenchmarkCheck measures the check that precedes each recorded event.
func BenchmarkCheck(b *testing.B) {
	be := Backend{Keeper: backup.Keep(newStore(b))}
	events, err := demo.Finished()
	must(b, err)
	must(b, be.Import(demo.ID, events))
	stick := b.TempDir()
	must(b, be.ChooseSecondPlace(stick))
	m := NewMirror(be, func() []string { return nil })
	_, _, err = m.write(stick, demo.ID)
	must(b, err)
	for b.Loop() {
		m.Check(demo.ID)
	}
}
