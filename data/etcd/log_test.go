package etcd

import (
	"errors"
	"testing"

	"thuky/data/etcd/etcdtest"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/meeting"
)

// A reader sees the old record, the new one or none, but never a damaged one.
func TestEvents_IsConsistentDuringReplacement(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	url := etcdtest.Start(t, 1).URL()
	reader, writer := openMachine(t, url, "reader"), openMachine(t, url, "writer")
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
		complete := err == nil && (fixture.Same(events, longer) || fixture.Same(events, shorter))
		if !complete && !errors.Is(err, fault.ErrNoMeeting) {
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
