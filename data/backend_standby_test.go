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
	"thuky/data/standby"
	"thuky/meeting"
)

// laptop is a computer of its own with a database of its own.
type laptop struct {
	t *testing.T
	Backend
	events  []meeting.Event
	catchUp func() (busy time.Duration, err error)
}

func newLaptop(t *testing.T) *laptop {
	t.Helper()
	be := Backend{Keeper: backup.Keep(newStore(t)), Out: t.TempDir()}
	return &laptop{t: t, Backend: be, catchUp: be.Standby()}
}

// begin has a meeting that runs, with a second place.
func (l *laptop) begin(stick string) {
	l.t.Helper()
	events, err := demo.Planned()
	must(l.t, err)
	m, err := meeting.Fold(events)
	must(l.t, err)
	begun, err := meeting.Continue(events, []meeting.Body{meeting.ItemBegun{Item: m.Items[0].ID}}, m.Info.Start,
		meeting.SecretarySeat)
	must(l.t, err)
	must(l.t, l.Import(demo.ID, append(events, begun...)))
	must(l.t, l.SaveSetting(backup.SecondPlace, []byte(stick)))
	must(l.t, l.Backup(backup.Placing))
}

// note records something more, and has the stick hold it.
func (l *laptop) note(text string) {
	l.t.Helper()
	l.record(text)
	_, err := l.catchUp()
	must(l.t, err)
}

func (l *laptop) record(text string) {
	l.t.Helper()
	events, err := l.Events(demo.ID)
	must(l.t, err)
	more, err := meeting.Continue(events, []meeting.Body{meeting.DecisionMade{ID: l.NewID(), Text: text}}, time.Now(),
		meeting.SecretarySeat)
	must(l.t, err)
	must(l.t, l.Append(demo.ID, more[0]))
	l.events = append(events, more[0])
}

// holds checks that a file has the laptop's whole record.
func (l *laptop) holds(file string) {
	l.t.Helper()
	a, err := archive.ReadFile(file)
	must(l.t, err)
	if !fixture.Same(a.Events, l.events) {
		l.t.Errorf("%s has %d events of %d", filepath.Base(file), len(a.Events), len(l.events))
	}
}

// The first laptop dies, the next one goes on from the stick, and the first one has it all when it is back. Where both went on, the
// stick has both records, and neither is written over.
func TestAnotherLaptopGoesOnFromTheStick(t *testing.T) {
	first, second, stick := newLaptop(t), newLaptop(t), t.TempDir()
	first.begin(stick)
	first.note("một")
	files, err := filepath.Glob(filepath.Join(stick, "*.thuky"))
	if err != nil || len(files) != 1 {
		t.Fatalf("on the stick are %v, %v", files, err)
	}
	first.holds(files[0])

	_, err = second.TakeOver(files[0])
	must(t, err)
	if place, err := second.Setting(backup.SecondPlace); err != nil || string(place) != stick {
		t.Errorf("the second place there is %q, %v", place, err)
	}
	second.note("hai")
	second.holds(files[0])
	first.catchUp = first.Standby() // it is started again, and has nothing that is not there
	_, err = first.catchUp()
	must(t, err)
	if files, err := filepath.Glob(filepath.Join(stick, "*.thuky")); err != nil || len(files) != 1 {
		t.Errorf("an older copy is beside it: %v, %v", files, err)
	}
	if ahead := first.Ahead(); !slices.Equal(ahead, files) || len(second.Ahead()) > 0 {
		t.Errorf("more than the first has is in %v; the second is told of %v", ahead, second.Ahead())
	}
	_, err = first.TakeOver(files[0])
	must(t, err)
	if got, err := first.Events(demo.ID); err != nil || !fixture.Same(got, second.events) {
		t.Errorf("the first has %d events, %v", len(got), err)
	}

	must(t, first.SaveSetting(backup.SecondPlace, nil)) // both go on, each for itself
	first.note("ba")
	second.note("bốn")
	second.note("năm")
	other, err := first.TakeOver(files[0])
	apart, ok := errors.AsType[*meeting.ApartError](err)
	if !ok || *apart != (meeting.ApartError{Shared: len(first.events) - 1, Here: 1, There: 2}) {
		t.Errorf("they went apart as %+v, %v", apart, err)
	}
	if got, err := first.Events(other); err != nil || other == demo.ID || !fixture.Same(got, second.events) {
		t.Errorf("the other record is %q with %d events, %v", other, len(got), err)
	}
	must(t, first.SaveSetting(backup.SecondPlace, []byte(stick)))
	first.note("sáu")
	second.holds(files[0])
	files, err = filepath.Glob(filepath.Join(stick, "*-2.thuky"))
	if err != nil || len(files) != 1 {
		t.Fatalf("beside it are %v, %v", files, err)
	}
	first.holds(files[0])
}

// In the empty folder that is left where the stick was mounted nothing is written.
func TestAStickThatIsGoneIsNotItsFolder(t *testing.T) {
	l, stick := newLaptop(t), t.TempDir()
	l.begin(stick)
	must(t, os.RemoveAll(stick))
	must(t, os.Mkdir(stick, 0o700))
	_, err := l.catchUp()
	fails(t, err, fault.ErrAway)
	if entries, err := os.ReadDir(stick); err != nil || len(entries) > 0 {
		t.Errorf("there are %v, %v", entries, err)
	}
}

// A decision is saved beside the stick's file that follows it, and without one; busy is what that file takes at most.
func BenchmarkDecisionBesideStandby(b *testing.B) {
	for _, beside := range []bool{false, true} {
		b.Run(strconv.FormatBool(beside), func(b *testing.B) {
			s := openAt(b, filepath.Join(b.TempDir(), "thuky.db"))
			be := Backend{Keeper: backup.Keep(s)}
			events, err := demo.Finished()
			must(b, err)
			must(b, be.Import(demo.ID, events))
			if beside {
				must(b, be.SaveSetting(backup.SecondPlace, []byte(b.TempDir())))
				must(b, be.Backup(backup.Placing))
			}
			var busy time.Duration
			catchUp := be.Standby()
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
				now, more := time.Now(), meeting.Amended{
					Amendment: meeting.Amendment{Text: strconv.Itoa(i), Reason: "b", By: "c"},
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

// A stick whose files cannot be read is left alone; once they can be, it gets what was recorded meanwhile, of each meeting.
func TestAStickThatDoesNotAnswerIsLeftAlone(t *testing.T) {
	l, stick := newLaptop(t), t.TempDir()
	l.begin(stick)
	l.note("một")
	files, err := filepath.Glob(filepath.Join(stick, "*.thuky"))
	must(t, err)
	must(t, os.Rename(files[0], files[0]+"-away"))
	must(t, os.Mkdir(files[0], 0o700)) // which can be read as little
	other, err := meeting.Continue(l.events, []meeting.Body{meeting.DecisionMade{ID: l.NewID(), Text: "khác"}},
		time.Now(), meeting.SecretarySeat)
	must(t, err)
	must(t, l.Import("other", append(slices.Clip(l.events), other...)))
	l.record("hai")
	if _, err := l.catchUp(); err == nil {
		t.Error("nothing is said of it")
	}
	must(t, os.Remove(files[0]))
	_, err = l.catchUp()
	must(t, err)
	if files, err = filepath.Glob(filepath.Join(stick, "*.thuky")); err != nil || len(files) != 2 {
		t.Errorf("there are %v, %v", files, err)
	}
}

// The meeting was closed while the stick was out, and the program left: the stick does not go on saying that it runs.
func TestAStickCatchesUpWithAMeetingThatHasEnded(t *testing.T) {
	l, stick := newLaptop(t), t.TempDir()
	l.begin(stick)
	l.note("một")
	must(t, os.Rename(stick, stick+"-out"))
	l.close()
	l.catchUp = l.Standby()
	_, _ = l.catchUp() // it is started without the stick
	must(t, os.Rename(stick+"-out", stick))
	_, err := l.catchUp()
	must(t, err)
	l.holds(only(t, stick))
}

// close ends the meeting; its minutes are not signed.
func (l *laptop) close() {
	l.t.Helper()
	more, err := meeting.Continue(l.events, []meeting.Body{meeting.Closed{Draft: true}}, time.Now(),
		meeting.SecretarySeat)
	must(l.t, err)
	must(l.t, l.Append(demo.ID, more[0]))
	l.events = append(l.events, more[0])
}

// only is the one meeting's file on a stick.
func only(t *testing.T, stick string) string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(stick, "*.thuky"))
	if err != nil || len(files) != 1 {
		t.Fatalf("on the stick are %v, %v", files, err)
	}
	return files[0]
}

// Who takes a signed meeting from somebody's stick does not go on from it: all her own meetings would be backed up there.
func TestAStickThatHandsOverIsNoSecondPlace(t *testing.T) {
	first, second, stick := newLaptop(t), newLaptop(t), t.TempDir()
	first.begin(stick)
	first.note("một")
	first.close()
	signed, err := meeting.Continue(first.events, []meeting.Body{meeting.MinutesSigned{}}, time.Now(),
		meeting.SecretarySeat)
	must(t, err)
	must(t, first.Append(demo.ID, signed[0]))
	_, err = first.catchUp()
	must(t, err)
	_, err = second.TakeOver(only(t, stick))
	must(t, err)
	if place, err := second.Setting(backup.SecondPlace); err != nil || len(place) > 0 {
		t.Errorf("the second place is %q, %v", place, err)
	}
}

// The backup that rescues a database that was written over gets to the stick; without a stick none is said to be behind.
func TestTheStickGetsTheBackupOfAFileThatWasWrittenOver(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("an open database cannot be written over")
	}
	for _, plugged := range []bool{true, false} {
		l, stick := newLaptop(t), t.TempDir()
		l.begin(stick)
		if !plugged {
			must(t, l.SaveSetting(backup.SecondPlace, nil))
		}
		l.note("một")
		other, err := os.ReadFile(newStore(t).Path())
		must(t, err)
		must(t, os.WriteFile(l.Path(), other, 0o600))
		_, _ = l.IDs() // which finds it out
		must(t, l.Backup("closing"))
		_, err = l.catchUp()
		if there, _ := filepath.Glob(filepath.Join(stick, "*-closing.db")); err != nil || (len(there) == 1) != plugged {
			t.Errorf("plugged in: %v; there are %v, %v", plugged, there, err)
		}
	}
}
