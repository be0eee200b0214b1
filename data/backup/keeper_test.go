package backup

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"thuky/data/fault"
	"thuky/data/store"
	"thuky/meeting"
)

// A disk that refuses a save, and the opening after it, and is then put right: the next save but one lands, without the
// program being started again.
func TestADiskThatIsPutRightIsWrittenTo(t *testing.T) {
	t.Parallel()
	onlyUnix(t, "no open file is renamed")
	var refused func(committed bool) error
	s, err := store.OpenWith(filepath.Join(t.TempDir(), "thuky.db"),
		store.Options{Create: true, Fault: func(committed bool) error {
			if refused == nil {
				return nil
			}
			return refused(committed)
		}})
	must(t, err)
	d := Keep(s)
	events := chain(meeting.Event{}, 3, "")
	must(t, d.Append("m", events[0]))
	aside := d.Path() + ".aside"
	refused = func(bool) error {
		must(t, os.Rename(s.Path(), aside)) // so that it cannot be opened either
		return errors.New("operation not permitted")
	}
	if err := d.Append("m", events[1]); !errors.Is(err, fault.ErrNotSaved) {
		t.Error(err)
	}
	refused = nil
	for range 2 { // not yet
		if err := d.Append("m", events[1]); !errors.Is(err, fault.ErrNotSaved) {
			t.Error(err)
		}
	}
	must(t, os.Rename(aside, d.Path()))
	if err := d.Append("m", events[1]); !errors.Is(err, fault.ErrNotSaved) { // it is opened anew
		t.Error(err)
	}
	must(t, d.Append("m", events[1]))
	must(t, d.Append("m", events[2]))
	holds(t, s, "m", events)

	refused = func(bool) error { return errors.New("operation not permitted") }
	fails(t, d.Store.SaveDraft("m", "paper", nil), fault.ErrNotSaved)
	must(t, d.Close())
	fails(t, d.SaveDraft("m", "paper", nil), fault.ErrClosed) // what was closed on purpose is not opened again
}
