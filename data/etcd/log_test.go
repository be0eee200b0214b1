package etcd

import (
	"errors"
	"testing"

	"thuky/data/etcd/etcdtest"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/meeting"
)

// TestARecordIsReadWholeWhileItIsReplaced: as it was, as it is, or not at all, and never as a damaged one.
func TestARecordIsReadWholeWhileItIsReplaced(t *testing.T) {
	t.Parallel()
	url := etcdtest.Start(t, 1).URL()
	reader, writer := enter(t, url, "reader"), enter(t, url, "writer")
	longer, shorter := fixture.Chain(meeting.Event{}, 300, ""), fixture.Chain(meeting.Event{}, 200, "other")
	done := make(chan struct{})
	go func() {
		defer close(done)
		for range fixture.Times(12, 400) {
			for _, events := range [][]meeting.Event{longer, shorter} {
				if err := writer.Put("m", events, true); err != nil {
					t.Error(err)
				}
			}
		}
	}()
	for read := 0; ; read++ {
		events, err := reader.Events("m")
		if !errors.Is(err, fault.ErrNoMeeting) && (err != nil || !fixture.Same(events, longer) && !fixture.Same(events, shorter)) {
			t.Errorf("reading %d: %d events, %v", read, len(events), err)
		}
		if _, err := reader.Head("m"); err != nil {
			t.Errorf("its head: %v", err)
		}
		select {
		case <-done:
			return
		default:
		}
	}
}
