package standby

import (
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// stick is a second place whose writing takes time, or fails; it holds how much of the record was there when that began.
type stick struct {
	sync.Mutex      // held but for the time that writing takes
	recorded, holds int
	busy, flush     time.Duration // of the processor, and of the disk
	err             error
	changed         chan struct{}
	writing         time.Duration // altogether
}

// keep begins a copy there, and holds the stick.
func (s *stick) keep() *Copy {
	s.changed = make(chan struct{})
	c := Keep(s.changes, s.write)
	synctest.Wait()
	s.Lock()
	return c
}

func (s *stick) changes() <-chan struct{} {
	s.Lock()
	defer s.Unlock()
	return s.changed
}

func (s *stick) write() (time.Duration, error) {
	s.Lock()
	defer s.Unlock()
	now := s.recorded
	if now == s.holds {
		return 0, nil
	}
	s.pass(s.busy + s.flush)
	s.writing += s.busy
	if s.err == nil {
		s.holds = now
	}
	return s.busy, s.err
}

func (s *stick) pass(d time.Duration) {
	s.Unlock()
	time.Sleep(d)
	s.Lock()
}

func (s *stick) close(c *Copy) (missing time.Time) {
	s.Unlock()
	defer s.Lock()
	return c.Close()
}

func (s *stick) record() {
	s.recorded++
	close(s.changed)
	s.changed = make(chan struct{})
}

// A paper every second is there before the next one, on a stick that takes 300 ms to sync a file and its folder.
func TestEachPaperIsThereWithinASecond(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &stick{busy: 6 * time.Millisecond, flush: 600 * time.Millisecond}
		c := s.keep()
		defer s.Unlock()
		for range 100 {
			s.record()
			s.pass(time.Second)
			if s.holds != s.recorded || !c.Behind().IsZero() {
				t.Fatalf("%d of %d are there", s.holds, s.recorded)
			}
		}
		s.close(c)
	})
}

// A record that takes half a second to pack takes a tenth of the time, however fast papers come.
func TestALongRecordTakesATenthOfTheTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &stick{busy: 500 * time.Millisecond}
		c := s.keep()
		defer s.Unlock()
		const hour = time.Hour
		for begun := time.Now(); time.Since(begun) < hour; s.pass(300 * time.Millisecond) {
			s.record()
		}
		if s.writing > hour/10+time.Second || s.recorded-s.holds > 20 {
			t.Errorf("writing took %v of an hour; %d of %d are there", s.writing, s.holds, s.recorded)
		}
		if missing := s.close(c); !missing.IsZero() || s.holds != s.recorded {
			t.Errorf("%d of %d are there at the end", s.holds, s.recorded)
		}
	})
}

// Pulled out or full, it is said since when something is missing; once it is there again, so is the record, without another key.
func TestAStickThatComesBackCatchesUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &stick{err: errors.New("it is gone")}
		c := s.keep()
		defer s.Unlock()
		first := time.Now()
		s.record()
		for range 10 {
			s.pass(time.Minute)
			s.record()
		}
		if got := c.Behind(); !got.Equal(first) {
			t.Errorf("it is behind since %v, not %v", got, first)
		}
		s.err = nil
		s.pass(3 * time.Second)
		if s.holds != s.recorded || !c.Behind().IsZero() {
			t.Errorf("%d of %d are there", s.holds, s.recorded)
		}
		s.close(c)
	})
}

// Who leaves the program waits a few seconds for a stick that does not answer, and no longer.
func TestNobodyWaitsForLong(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &stick{flush: time.Minute}
		c := s.keep()
		defer s.Unlock()
		s.record()
		s.pass(10 * time.Second)
		if c.Behind().IsZero() {
			t.Error("nothing is said of a stick that does not answer")
		}
		begun := time.Now()
		missing := s.close(c)
		if took := time.Since(begun); took != 5*time.Second || missing.IsZero() {
			t.Errorf("it took %v, and lacks what came since %v", took, missing)
		}
		s.pass(2 * time.Minute) // it ends all the same
	})
}

// A stick that hangs keeps nobody from starting.
func TestAStickThatHangsIsNotWaitedFor(t *testing.T) {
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
	for name, s := range map[string]*stick{
		"failed write": {err: errors.New("it is gone")},
		"slow write":   {flush: 4 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := s.keep()
				defer s.Unlock()
				defer s.close(c)
				recorded := time.Now()
				s.record()
				s.pass(1900 * time.Millisecond)
				if got := c.Behind(); !got.IsZero() {
					t.Errorf("Behind after 1.9 s = %v, want zero", got)
				}
				s.pass(200 * time.Millisecond)
				if got := c.Behind(); !got.Equal(recorded) {
					t.Errorf("Behind after 2.1 s = %v, want %v", got, recorded)
				}
			})
		})
	}
}

func TestBehind_CountsChangeMadeBetweenWrites(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &stick{busy: time.Second} // the writer then rests for nine seconds
		c := s.keep()
		defer s.Unlock()
		defer s.close(c)
		s.record()
		s.pass(500 * time.Millisecond)
		recorded := time.Now()
		s.record()
		s.pass(3 * time.Second)
		if got := c.Behind(); !got.Equal(recorded) {
			t.Errorf("Behind = %v, want %v", got, recorded)
		}
	})
}
