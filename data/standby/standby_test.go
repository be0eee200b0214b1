package standby

import (
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// A fakeStick is a second backup location whose writes take time or fail. A
// write stores the events that existed when it began.
type fakeStick struct {
	sync.Mutex                     // held by the test except while it sleeps
	recorded, copied int           // numbers of events
	busy, flush      time.Duration // processor time and disk time of one write
	err              error
	changed          chan struct{}
	writing          time.Duration // total processor time
}

// startCopy starts a Copy to s, and returns with s locked.
func (s *fakeStick) startCopy() *Copy {
	s.changed = make(chan struct{})
	c := Keep(s.changes, s.write)
	synctest.Wait()
	s.Lock()
	return c
}

func (s *fakeStick) changes() <-chan struct{} {
	s.Lock()
	defer s.Unlock()
	return s.changed
}

func (s *fakeStick) write() (time.Duration, error) {
	s.Lock()
	defer s.Unlock()
	now := s.recorded
	if now == s.copied {
		return 0, nil
	}
	s.sleepUnlocked(s.busy + s.flush)
	s.writing += s.busy
	if s.err == nil {
		s.copied = now
	}
	return s.busy, s.err
}

func (s *fakeStick) sleepUnlocked(d time.Duration) {
	s.Unlock()
	time.Sleep(d)
	s.Lock()
}

func (s *fakeStick) closeCopy(c *Copy) (missing time.Time) {
	s.Unlock()
	defer s.Lock()
	return c.Close()
}

func (s *fakeStick) recordEvent() {
	s.recorded++
	close(s.changed)
	s.changed = make(chan struct{})
}

// At one ballot paper a second, each is copied before the next, on a stick that
// takes 300 ms each to sync a file and its folder.
func TestCopy_WritesEachEventWithinASecond(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &fakeStick{busy: 6 * time.Millisecond, flush: 600 * time.Millisecond}
		c := s.startCopy()
		defer s.Unlock()
		for range 100 {
			s.recordEvent()
			s.sleepUnlocked(time.Second)
			if s.copied != s.recorded || !c.Behind().IsZero() {
				t.Fatalf("%d of %d events were copied", s.copied, s.recorded)
			}
		}
		s.closeCopy(c)
	})
}

// If packing the record takes half a second, writing uses a tenth of the time,
// however fast events arrive.
func TestCopy_UsesATenthOfProcessorTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &fakeStick{busy: 500 * time.Millisecond}
		c := s.startCopy()
		defer s.Unlock()
		const hour = time.Hour
		for begun := time.Now(); time.Since(begun) < hour; s.sleepUnlocked(300 * time.Millisecond) {
			s.recordEvent()
		}
		if s.writing > hour/10+time.Second || s.recorded-s.copied > 20 {
			t.Errorf("writing took %v of an hour; %d of %d events were copied", s.writing, s.copied, s.recorded)
		}
		if missing := s.closeCopy(c); !missing.IsZero() || s.copied != s.recorded {
			t.Errorf("%d of %d events were copied after Close", s.copied, s.recorded)
		}
	})
}

// While the stick is missing or full, Behind reports the first lost change.
// When it returns, the copy catches up without a new change.
func TestCopy_CatchesUpWhenStickReturns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &fakeStick{err: errors.New("it is gone")}
		c := s.startCopy()
		defer s.Unlock()
		first := time.Now()
		s.recordEvent()
		for range 10 {
			s.sleepUnlocked(time.Minute)
			s.recordEvent()
		}
		if got := c.Behind(); !got.Equal(first) {
			t.Errorf("it is behind since %v, not %v", got, first)
		}
		s.err = nil
		s.sleepUnlocked(3 * time.Second)
		if s.copied != s.recorded || !c.Behind().IsZero() {
			t.Errorf("%d of %d events were copied", s.copied, s.recorded)
		}
		s.closeCopy(c)
	})
}

// Close waits five seconds for a hung stick, and no longer.
func TestClose_TimesOutOnHungStick(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &fakeStick{flush: time.Minute}
		c := s.startCopy()
		defer s.Unlock()
		s.recordEvent()
		s.sleepUnlocked(10 * time.Second)
		if c.Behind().IsZero() {
			t.Error("Behind does not report the hung stick")
		}
		begun := time.Now()
		missing := s.closeCopy(c)
		if took := time.Since(begun); took != 5*time.Second || missing.IsZero() {
			t.Errorf("Close took %v and returned %v", took, missing)
		}
		s.sleepUnlocked(2 * time.Minute) // let the goroutine finish
	})
}

// A hung stick must not block start-up.
func TestLook_TimesOutOnHungStick(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		if found, answered := Look(func() []string { return []string{"a.thuky"} }); !answered || len(found) != 1 {
			t.Errorf("%v, %t", found, answered)
		}
		hangs, begun := make(chan []string), time.Now()
		defer close(hangs)
		if _, answered := Look(func() []string { return <-hangs }); answered || time.Since(begun) > 3*time.Second {
			t.Errorf("%t after %s", answered, time.Since(begun))
		}
	})
}

func TestBehind_ReportsLagOverTwoSeconds(t *testing.T) {
	for name, s := range map[string]*fakeStick{
		"failed write": {err: errors.New("it is gone")},
		"slow write":   {flush: 4 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := s.startCopy()
				defer s.Unlock()
				defer s.closeCopy(c)
				recorded := time.Now()
				s.recordEvent()
				s.sleepUnlocked(1900 * time.Millisecond)
				if got := c.Behind(); !got.IsZero() {
					t.Errorf("Behind after 1.9 s = %v, want zero", got)
				}
				s.sleepUnlocked(200 * time.Millisecond)
				if got := c.Behind(); !got.Equal(recorded) {
					t.Errorf("Behind after 2.1 s = %v, want %v", got, recorded)
				}
			})
		})
	}
}

func TestBehind_CountsChangeMadeBetweenWrites(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &fakeStick{busy: time.Second} // the writer then rests for nine seconds
		c := s.startCopy()
		defer s.Unlock()
		defer s.closeCopy(c)
		s.recordEvent()
		s.sleepUnlocked(500 * time.Millisecond)
		recorded := time.Now()
		s.recordEvent()
		s.sleepUnlocked(3 * time.Second)
		if got := c.Behind(); !got.Equal(recorded) {
			t.Errorf("Behind = %v, want %v", got, recorded)
		}
	})
}
