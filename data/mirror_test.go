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

// Most of these tests run on the fake clock of testing/synctest. It stands still
// during file operations, and time.Sleep only moves it on. Never let two
// goroutines wait for one mutex while a file is replaced: on Windows the holder
// sleeps and retries, and the fake clock never ends that sleep.

// A mirroredLaptop is a laptop with a running meeting and a stick at drive E.
// Drive F is empty.
type mirroredLaptop struct {
	*laptop
	*Mirror
	e, f  string // the roots of the drives
	stick string // the folder on E
}

func newMirroredLaptop(t *testing.T) *mirroredLaptop {
	t.Helper()
	root := t.TempDir()
	l := &mirroredLaptop{laptop: newLaptop(t), e: filepath.Join(root, "E"), f: filepath.Join(root, "F")}
	l.stick = filepath.Join(l.e, "club", "thuky")
	must(t, os.MkdirAll(l.stick, 0o700))
	l.restart()
	l.startMeeting(l.stick)
	l.recordAndSync("first")
	if !l.wantState(meeting.CopyClear).HasLocation {
		t.Fatal("Check does not report that the meeting has a location")
	}
	return l
}

// restart gives the laptop a new Mirror, as starting the program does.
func (l *mirroredLaptop) restart() {
	l.Keeper = withoutMirrorCheck(l.Keeper)
	l.Mirror = NewMirror(l.laptop.Backend, func() []string { return []string{l.e, l.f} })
	l.laptop.Backend, l.catchUp = l.Mirror.Backend(), l.Sync
}

func (l *mirroredLaptop) wantState(want meeting.CopyState) meeting.CopyStatus {
	l.t.Helper()
	got := l.Check(demo.ID)
	if got.State != want {
		l.t.Fatalf("Check returned state %d, want %d", got.State, want)
	}
	return got
}

// wantRefusal checks that neither Append nor Import records anything, and returns the reason.
func (l *mirroredLaptop) wantRefusal(want meeting.CopyState) meeting.CopyStatus {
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

func (l *mirroredLaptop) wantEvents(id string, want []meeting.Event) {
	l.t.Helper()
	if got, err := l.Events(id); err != nil || !fixture.Same(got, want) {
		l.t.Fatalf("%s has %d events, want %d (error %v)", id, len(got), len(want), err)
	}
}

func (l *mirroredLaptop) wantSecondLocation(want string) {
	l.t.Helper()
	if got, err := l.Setting(backup.SecondLocation); err != nil || string(got) != want {
		l.t.Fatalf("the second backup location is %q, want %q (error %v)", got, want, err)
	}
}

// unplug takes the stick out of drive E, and returns the root and the folder at which it then is.
func (l *mirroredLaptop) unplug() (root, folder string) {
	root = filepath.Join(l.t.TempDir(), "elsewhere")
	must(l.t, os.Rename(l.e, root))
	return root, filepath.Join(root, "club", "thuky")
}

// continueOnAnotherLaptop has another laptop take the meeting from folder and record two events.
func continueOnAnotherLaptop(t *testing.T, folder string) *laptop {
	t.Helper()
	other := newLaptop(t)
	_, err := other.TakeOver(onlyHandoverFile(t, folder))
	must(t, err)
	other.recordAndSync("other 1")
	other.recordAndSync("other 2")
	return other
}

func sleepLaptop() { time.Sleep(time.Hour) }

func TestMirror_RefusesToRecordUntilCaughtUp(t *testing.T) {
	for name, pause := range map[string]func(){"asleep": sleepLaptop, "awake": func() {}} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l := newMirroredLaptop(t)
				other := continueOnAnotherLaptop(t, l.stick)
				pause()
				status := l.wantRefusal(meeting.CopyAhead) // with no Check before it
				if status.Shared != len(l.events) || status.Here != 0 || status.There != 2 {
					t.Errorf("status = %+v", status)
				}
				_, err := l.Resolve(demo.ID, status)
				must(t, err)
				l.wantEvents(demo.ID, other.events)
				l.recordAndSync("after")
				l.checkFileIsCurrent(onlyHandoverFile(t, l.stick))
				l.wantState(meeting.CopyClear)
			})
		})
	}
}

func TestMirror_CatchesUpAfterStickIsRemovedAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirroredLaptop(t)
		other := continueOnAnotherLaptop(t, l.stick)
		l.wantState(meeting.CopyAhead)
		l.unplug()
		_, err := l.Resolve(demo.ID, l.wantRefusal(meeting.CopyAhead))
		must(t, err)
		l.wantEvents(demo.ID, other.events)
	})
}

func TestMirror_LetsTakeOverCatchUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirroredLaptop(t)
		continueOnAnotherLaptop(t, l.stick)
		l.wantState(meeting.CopyAhead)
		_, err := l.TakeOver(onlyHandoverFile(t, l.stick))
		must(t, err)
		l.wantState(meeting.CopyClear)
	})
}

func TestMirror_AsksIfStickIsMissingAfterSleep(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirroredLaptop(t)
		root, folder := l.unplug()
		continueOnAnotherLaptop(t, folder)
		sleepLaptop()
		l.wantRefusal(meeting.CopyUnchecked)
		must(t, os.Rename(root, l.f)) // under another letter
		l.wantRefusal(meeting.CopyAhead)
	})
}

func TestMirror_WaitsForStickThatWakesLate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirroredLaptop(t)
		root, _ := l.unplug()
		sleepLaptop()
		time.AfterFunc(time.Second, func() { must(t, os.Rename(root, l.e)) })
		l.recordAndSync("after")
	})
}

func TestMirror_RecordsIfStickIsRemovedWhileAwake(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirroredLaptop(t)
		l.unplug()
		for range 10 {
			time.Sleep(time.Second)
			l.wantState(meeting.CopyMissing)
		}
		l.recordDecision("after")
	})
}

func TestMirror_KeepsBothRecordsIfTheyDiverge(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirroredLaptop(t)
		theirFile := onlyHandoverFile(t, l.stick)
		root, folder := l.unplug()
		other := continueOnAnotherLaptop(t, folder)
		sleepLaptop()
		_, err := l.Resolve(demo.ID, l.wantRefusal(meeting.CopyUnchecked))
		must(t, err)
		l.recordDecision("here")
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
		l.recordAndSync("here again")
		other.checkFileIsCurrent(theirFile)
		l.checkFileIsCurrent(strings.TrimSuffix(theirFile, ".thuky") + "-2.thuky")
		l.restart()
		l.wantState(meeting.CopyClear) // the answer outlasts the program
	})
}

func TestMirror_AsksOnceAboutUnreadableCopy(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirroredLaptop(t)
		file := onlyHandoverFile(t, l.stick)
		const content = "written by a later version"
		must(t, os.WriteFile(file, []byte(content), 0o600))
		_, err := l.Resolve(demo.ID, l.wantRefusal(meeting.CopyUnchecked))
		must(t, err)
		l.recordAndSync("after")
		if got, err := os.ReadFile(file); err != nil || string(got) != content {
			t.Errorf("the file was replaced (error %v)", err)
		}
	})
}

func TestMirror_DoesNotWaitForHungStick(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirroredLaptop(t)
		hung := make(chan []string)
		defer close(hung)
		l.unplug()
		l.drives = func() []string { return <-hung }
		waited := func(do func()) time.Duration { // by the fake clock
			begun := time.Now()
			do()
			return time.Since(begun)
		}
		record := func() { l.recordDecision("during") }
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
	if key == meeting.NamedRulesKey {
		k.pause()
	}
	return k.Keeper.Setting(key)
}

func TestSync_KeepsCopyThatChangedDuringWrite(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirroredLaptop(t)
		file := onlyHandoverFile(t, l.stick)
		l.recordDecision("just before the sleep")
		var other *laptop
		pause := sync.OnceFunc(func() { other = continueOnAnotherLaptop(t, l.stick) })
		l.Keeper = pausingKeeper{withoutMirrorCheck(l.Keeper), pause}
		l.restart()
		_, _ = l.Sync() // interrupted
		_, err := l.Sync()
		must(t, err)
		other.checkFileIsCurrent(file)
		l.wantState(meeting.CopyApart)
	})
}

// removeLocationID leaves the stick and the database as versions without
// location IDs did.
func (l *laptop) removeLocationID(stick string) {
	must(l.t, os.WriteFile(filepath.Join(stick, "thuky-sao-luu.txt"), []byte("Please keep this file.\n"), 0o600))
	must(l.t, l.SaveSetting("backup-folder-id", nil))
}

// makeLegacy restarts the program with a location that an older version chose.
func (l *mirroredLaptop) makeLegacy() {
	l.removeLocationID(l.stick)
	l.restart()
}

// forEachVersion runs test with a location chosen by this version, and with one
// chosen by an older version.
func forEachVersion(t *testing.T, test func(*testing.T, *mirroredLaptop)) {
	versions := map[string]func(*mirroredLaptop){
		"current": func(*mirroredLaptop) {}, "legacy": (*mirroredLaptop).makeLegacy,
	}
	for name, prepare := range versions {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l := newMirroredLaptop(t)
				prepare(l)
				test(t, l)
			})
		})
	}
}

func TestSync_FollowsStickToAnotherDrive(t *testing.T) {
	forEachVersion(t, func(t *testing.T, l *mirroredLaptop) {
		for _, move := range [][2]string{{l.e, l.f}, {l.f, l.e}} {
			must(t, os.Rename(move[0], move[1]))
			folder := filepath.Join(move[1], "club", "thuky")
			l.recordAndSync("moved to " + filepath.Base(move[1]))
			l.checkFileIsCurrent(onlyHandoverFile(t, folder))
			l.wantSecondLocation(folder)
			must(t, l.Backup("declared"))
			must(t, l.Aside())
		}
	})
}

func TestSync_ReturnsFromCopyToChosenStick(t *testing.T) {
	forEachVersion(t, func(t *testing.T, l *mirroredLaptop) {
		l.recordAndSync("before the copy")
		must(t, os.CopyFS(l.f, os.DirFS(l.e)))
		away := filepath.Join(t.TempDir(), "away")
		must(t, os.Rename(l.e, away))
		l.recordAndSync("on the copy")
		must(t, os.Rename(away, l.e))
		l.recordAndSync("on the stick again")
		l.wantSecondLocation(l.stick)
		l.checkFileIsCurrent(onlyHandoverFile(t, l.stick))
	})
}

func TestSync_WritesNothingToAnotherStickAtTheSamePath(t *testing.T) {
	forEachVersion(t, func(t *testing.T, l *mirroredLaptop) {
		root, _ := l.unplug()
		must(t, os.MkdirAll(l.stick, 0o700))
		stranger := newLaptop(t)
		stranger.startMeeting(l.stick)
		list := func() []string {
			files, err := filepath.Glob(filepath.Join(l.stick, "*"))
			must(t, err)
			return files
		}
		before := list()
		l.recordDecision("private")
		must(t, l.Backup("declared"))
		if _, err := l.Sync(); !errors.Is(err, fault.ErrAway) {
			t.Errorf("Sync returned %v, want ErrAway", err)
		}

		must(t, os.Rename(root, l.f))
		l.recordAndSync("on the right stick")
		l.checkFileIsCurrent(onlyHandoverFile(t, filepath.Join(l.f, "club", "thuky")))
		if after := list(); !slices.Equal(after, before) {
			t.Errorf("the other stick had %q, and now has %q", before, after)
		}
	})
}

// This test needs the real clock. On Windows, a goroutine that writes the stick's
// ID sleeps while another has the file open. The others then wait for its mutex,
// which would stop the fake clock for ever.
func TestSync_UsesLegacyStickAtItsPath(t *testing.T) {
	l, stick := newLaptop(t), t.TempDir()
	l.startMeeting(stick)
	l.recordAndSync("before the upgrade")
	l.removeLocationID(stick)
	var starts sync.WaitGroup // several parts of the program look for the stick at once
	for range 4 {
		starts.Go(func() { _, _ = backup.Locate(l.Keeper, func() []string { return nil }) })
	}
	starts.Wait()
	l.restartMirror()
	l.recordAndSync("after the upgrade")
	l.checkFileIsCurrent(onlyHandoverFile(t, stick))
}

func TestChooseSecondLocation_KeepsWorkingLocationIfTestFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newMirroredLaptop(t)
		for path, want := range map[string]error{
			l.f:                          fault.ErrNoFolder,
			onlyHandoverFile(t, l.stick): fault.ErrNoFolder,
			`""`:                         fault.ErrNoFolder,
			filepath.Dir(l.Path()):       fault.ErrFirstPlace,
		} {
			checkError(t, l.ChooseSecondLocation(path), want)
			l.wantSecondLocation(l.stick)
		}
		l.recordAndSync("after")
		l.checkFileIsCurrent(onlyHandoverFile(t, l.stick))
	})
}

func TestChooseSecondLocation_AcceptsQuotesAndTilde(t *testing.T) {
	home := fixture.UseHome(t)
	folder := filepath.Join(home, "my stick")
	must(t, os.Mkdir(folder, 0o700))
	synctest.Test(t, func(t *testing.T) {
		l := newMirroredLaptop(t)
		for typed, want := range map[string]string{
			`"` + folder + `"`: folder, "'" + folder + "' ": folder,
			"~/my stick": folder, `"` + filepath.Join("~", "my stick") + `"`: folder, "~": home,
		} {
			must(t, l.ChooseSecondLocation(typed))
			l.wantSecondLocation(want)
			l.recordAndSync("chosen")
			l.checkFileIsCurrent(onlyHandoverFile(t, want))
			if made, _ := filepath.Glob(filepath.Join(want, "*-place.db")); len(made) == 0 {
				t.Errorf("%s has no backup", want)
			}
		}
		must(t, l.ChooseSecondLocation(" "))
		l.wantSecondLocation("")
	})
}

// BenchmarkCheck measures the check that precedes each recorded event.
func BenchmarkCheck(b *testing.B) {
	be := Backend{Keeper: backup.NewKeeper(newStore(b))}
	events, err := demo.Finished()
	must(b, err)
	must(b, be.Import(demo.ID, events))
	stick := b.TempDir()
	must(b, be.ChooseSecondLocation(stick))
	m := NewMirror(be, func() []string { return nil })
	m.own.folder = stick
	_, _, err = m.writeCopy(m.own, demo.ID)
	must(b, err)
	for b.Loop() {
		m.Check(demo.ID)
	}
}
