package data

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"testing"
	"time"

	"thuky/data/archive"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/data/place"
	"thuky/data/standby"
	"thuky/meeting"
)

// A laptop simulates a computer with its own database.
type laptop struct {
	t *testing.T
	Backend
	events  []meeting.Event
	catchUp func() (busy time.Duration, err error)
}

func newLaptop(t *testing.T) *laptop {
	t.Helper()
	be := Backend{Keeper: backup.NewKeeper(newStore(t)), Out: t.TempDir()}
	return &laptop{t: t, Backend: be, catchUp: NewMirror(be, place.Drives).Sync}
}

// startMeeting creates a running meeting, with stick as the second backup
// location.
func (l *laptop) startMeeting(stick string) {
	l.t.Helper()
	events, err := demo.Planned()
	must(l.t, err)
	m, err := meeting.Fold(events)
	must(l.t, err)
	begun, err := meeting.Continue(events, []meeting.Body{meeting.ItemBegun{Item: m.Items[0].ID}}, m.Info.Start,
		meeting.SecretarySeat)
	must(l.t, err)
	must(l.t, l.Import(demo.ID, append(events, begun...)))
	must(l.t, l.SaveSetting(backup.SecondLocation, []byte(stick)))
	must(l.t, l.Backup(backup.Placing))
}

// recordAndSync records a decision and copies it to the stick.
func (l *laptop) recordAndSync(text string) {
	l.t.Helper()
	l.recordDecision(text)
	_, err := l.catchUp()
	must(l.t, err)
}

func (l *laptop) recordDecision(text string) {
	l.t.Helper()
	events, err := l.Events(demo.ID)
	must(l.t, err)
	more, err := meeting.Continue(events, []meeting.Body{meeting.DecisionMade{ID: l.NewID(), Text: text}}, time.Now(),
		meeting.SecretarySeat)
	must(l.t, err)
	must(l.t, l.Append(demo.ID, more[0]))
	l.events = append(events, more[0])
}

// checkFileIsCurrent checks that file has the laptop's whole record.
func (l *laptop) checkFileIsCurrent(file string) {
	l.t.Helper()
	a, err := archive.ReadFile(file)
	must(l.t, err)
	if !fixture.Same(a.Events, l.events) {
		l.t.Errorf("%s has %d events of %d", filepath.Base(file), len(a.Events), len(l.events))
	}
}

// The first laptop fails, a second continues from the stick, and the first
// catches up when it returns. If both then continue separately, the stick gets
// both records and neither is overwritten.
func TestStandby_AnotherLaptopContinuesFromStick(t *testing.T) {
	first, second, stick := newLaptop(t), newLaptop(t), t.TempDir()
	first.startMeeting(stick)
	first.recordAndSync("một")
	files, err := filepath.Glob(filepath.Join(stick, "*.thuky"))
	if err != nil || len(files) != 1 {
		t.Fatalf("on the stick are %v, %v", files, err)
	}
	first.checkFileIsCurrent(files[0])

	_, err = second.TakeOver(files[0])
	must(t, err)
	if place, err := second.Setting(backup.SecondLocation); err != nil || len(place) > 0 {
		t.Errorf("the second laptop's backup location is %q, %v", place, err)
	}
	second.recordAndSync("hai")
	second.checkFileIsCurrent(files[0])
	first.restartMirror() // restart, with nothing that the stick lacks
	_, err = first.catchUp()
	must(t, err)
	if files, err := filepath.Glob(filepath.Join(stick, "*.thuky")); err != nil || len(files) != 1 {
		t.Errorf("an older copy was written too: %v, %v", files, err)
	}
	if ahead := first.Ahead(); !slices.Equal(ahead, files) || len(second.Ahead()) > 0 {
		t.Errorf("Ahead = %v on the first laptop and %v on the second", ahead, second.Ahead())
	}
	_, err = first.TakeOver(files[0])
	must(t, err)
	if got, err := first.Events(demo.ID); err != nil || !fixture.Same(got, second.events) {
		t.Errorf("the first has %d events, %v", len(got), err)
	}

	must(t, first.SaveSetting(backup.SecondLocation, nil)) // the records now diverge
	first.recordAndSync("ba")
	second.recordAndSync("bốn")
	second.recordAndSync("năm")
	other, err := first.TakeOver(files[0])
	apart, ok := errors.AsType[*meeting.ApartError](err)
	if !ok || *apart != (meeting.ApartError{Shared: len(first.events) - 1, Here: 1, There: 2}) {
		t.Errorf("the divergence is %+v, %v", apart, err)
	}
	if got, err := first.Events(other); err != nil || other == demo.ID || !fixture.Same(got, second.events) {
		t.Errorf("the other record is %q with %d events, %v", other, len(got), err)
	}
	must(t, first.SaveSetting(backup.SecondLocation, []byte(stick)))
	first.recordAndSync("sáu")
	second.checkFileIsCurrent(files[0])
	files, err = filepath.Glob(filepath.Join(stick, "*-2.thuky"))
	if err != nil || len(files) != 1 {
		t.Fatalf("the numbered files are %v, %v", files, err)
	}
	first.checkFileIsCurrent(files[0])
}

// Nothing is written to the empty mount point that remains after the stick is
// removed.
func TestStandby_IgnoresEmptyMountPoint(t *testing.T) {
	l, stick := newLaptop(t), t.TempDir()
	l.startMeeting(stick)
	must(t, os.RemoveAll(stick))
	must(t, os.Mkdir(stick, 0o700))
	_, err := l.catchUp()
	checkError(t, err, fault.ErrAway)
	if entries, err := os.ReadDir(stick); err != nil || len(entries) > 0 {
		t.Errorf("the mount point contains %v, %v", entries, err)
	}
}

// BenchmarkAppendWithStandby measures saving an event with and without a
// standby copy. The busy metric is the longest processor time of one copy.
func BenchmarkAppendWithStandby(b *testing.B) {
	for _, beside := range []bool{false, true} {
		b.Run(strconv.FormatBool(beside), func(b *testing.B) {
			s := openAt(b, filepath.Join(b.TempDir(), "thuky.db"))
			be := Backend{Keeper: backup.NewKeeper(s)}
			events, err := demo.Finished()
			must(b, err)
			must(b, be.Import(demo.ID, events))
			if beside {
				must(b, be.SaveSetting(backup.SecondLocation, []byte(b.TempDir())))
				must(b, be.Backup(backup.Placing))
			}
			var busy time.Duration
			catchUp := NewMirror(be, place.Drives).Sync
			second := standby.Keep(s.Changes, func() (time.Duration, error) {
				took, err := catchUp()
				busy = max(busy, took)
				return took, err
			})
			m, err := meeting.Fold(events)
			must(b, err)
			for i := 0; b.Loop(); i++ {
				b.StopTimer()
				time.Sleep(20 * time.Millisecond) // fifty keys a second
				now, more := time.Now(), meeting.FormallyCorrected{
					Text: strconv.Itoa(i), Reason: "b", By: "c",
				}
				e, err := m.Decide(more, now, now, meeting.SecretarySeat)
				must(b, err)
				must(b, m.Apply(e))
				b.StartTimer()
				must(b, be.Append(demo.ID, e))
			}
			b.StopTimer()
			second.Close()
			b.ReportMetric(float64(busy.Microseconds()), "busy-µs")
		})
	}
}

// A stick with unreadable files is left alone. Once it recovers, it gets the
// new events of every meeting.
func TestStandby_LeavesUnreadableFilesAlone(t *testing.T) {
	l, stick := newLaptop(t), t.TempDir()
	l.startMeeting(stick)
	l.recordAndSync("một")
	files, err := filepath.Glob(filepath.Join(stick, "*.thuky"))
	must(t, err)
	must(t, os.Rename(files[0], files[0]+"-away"))
	must(t, os.Mkdir(files[0], 0o700)) // a folder is unreadable as a file
	other, err := meeting.Continue(l.events, []meeting.Body{meeting.DecisionMade{ID: l.NewID(), Text: "khác"}},
		time.Now(), meeting.SecretarySeat)
	must(t, err)
	must(t, l.Import("other", append(slices.Clip(l.events), other...)))
	l.recordDecision("hai")
	if _, err := l.catchUp(); err == nil {
		t.Error("the unreadable file was not reported")
	}
	must(t, os.Remove(files[0]))
	_, err = l.catchUp()
	must(t, err)
	if files, err = filepath.Glob(filepath.Join(stick, "*.thuky")); err != nil || len(files) != 2 {
		t.Errorf("the stick has %v, %v", files, err)
	}
}

// The meeting is closed and the program exits while the stick is out. After a
// restart, the stick must not keep showing a running meeting.
func TestStandby_UpdatesClosedMeeting(t *testing.T) {
	l, stick := newLaptop(t), t.TempDir()
	l.startMeeting(stick)
	l.recordAndSync("một")
	must(t, os.Rename(stick, stick+"-out"))
	l.closeMeeting()
	l.restartMirror()
	_, _ = l.catchUp() // start without the stick
	must(t, os.Rename(stick+"-out", stick))
	_, err := l.catchUp()
	must(t, err)
	l.checkFileIsCurrent(onlyHandoverFile(t, stick))
}

// closeMeeting closes the meeting without signing the minutes.
func (l *laptop) closeMeeting() {
	l.t.Helper()
	more, err := meeting.Continue(l.events, []meeting.Body{meeting.Closed{Draft: true}}, time.Now(),
		meeting.SecretarySeat)
	must(l.t, err)
	must(l.t, l.Append(demo.ID, more[0]))
	l.events = append(l.events, more[0])
}

// onlyHandoverFile returns the handover file on a stick that must have exactly
// one.
func onlyHandoverFile(t *testing.T, stick string) string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(stick, "*.thuky"))
	if err != nil || len(files) != 1 {
		t.Fatalf("on the stick are %v, %v", files, err)
	}
	return files[0]
}

// Someone who receives a signed meeting gives the stick back, and must not be asked for it.
func TestTakeOver_DoesNotAdoptStickOfSignedMeeting(t *testing.T) {
	first, second, stick := newLaptop(t), newLaptop(t), t.TempDir()
	first.startMeeting(stick)
	first.recordAndSync("một")
	first.closeMeeting()
	signed, err := meeting.Continue(first.events, []meeting.Body{meeting.MinutesSigned{}}, time.Now(),
		meeting.SecretarySeat)
	must(t, err)
	must(t, first.Append(demo.ID, signed[0]))
	_, err = first.catchUp()
	must(t, err)
	_, err = second.TakeOver(onlyHandoverFile(t, stick))
	must(t, err)
	if backup.HasLocation(second) || backup.HasLocation(backup.Origin(second, demo.ID)) {
		t.Error("the second laptop goes on using the stick")
	}
}

// The backup of an overwritten database reaches the stick. Without a second
// location, syncing reports no error.
func TestStandby_CopiesBackupOfOverwrittenFile(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("an open database cannot be written over")
	}
	for _, plugged := range []bool{true, false} {
		l, stick := newLaptop(t), t.TempDir()
		l.startMeeting(stick)
		if !plugged {
			must(t, l.SaveSetting(backup.SecondLocation, nil))
		}
		l.recordAndSync("một")
		other, err := os.ReadFile(newStore(t).Path())
		must(t, err)
		must(t, os.WriteFile(l.Path(), other, 0o600))
		_, _ = l.IDs() // this detects the overwrite
		must(t, l.Backup("closing"))
		_, err = l.catchUp()
		copies, _ := filepath.Glob(filepath.Join(stick, "*-closing.db"))
		if err != nil || (len(copies) == 1) != plugged {
			t.Errorf("plugged in: %v; the stick has %v, %v", plugged, copies, err)
		}
	}
}

// restartMirror replaces the mirror of l, as a restart of the program does.
func (l *laptop) restartMirror() { l.catchUp = NewMirror(l.Backend, place.Drives).Sync }
