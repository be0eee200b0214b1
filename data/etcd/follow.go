package etcd

import (
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"thuky/data/fault"
	"thuky/meeting"
)

// pollInterval is how often to check a meeting for new events even without a
// notification from etcd, because a broken connection sends none.
const pollInterval = 5 * time.Second

// A follower yields the new events of one meeting. It tracks its position by
// Seq and not by etcd revision, so compaction and restores do not affect it.
type follower struct {
	ctx         context.Context
	store       *clusterStore
	id          string
	after       uint64
	failing     bool   // the last read failed
	onTruncated func() // called if the record has become shorter; may be nil
}

// Follow returns a function that waits for any machine to add events to the
// meeting id, and returns them. It starts with sequence number after+1.
//
// The function returns an error once when the cluster becomes unreachable, and
// neither events nor an error when it recovers. It stops when ctx ends or the
// store is closed.
func (s *clusterStore) Follow(ctx context.Context, id string, after uint64) (next func() ([]meeting.Event, error)) {
	return (&follower{ctx: ctx, store: s, id: id, after: after}).next
}

// next blocks until the meeting has new events, or the cluster becomes
// unreachable or recovers. See clusterStore.Follow.
func (f *follower) next() ([]meeting.Event, error) {
	s := f.store
	for {
		var events []meeting.Event
		head, err := s.readHead(f.id)
		if err == nil && head.revision == 0 && f.after > 0 {
			// Another machine deleted the meeting.
			err = &fault.Error{Kind: fault.ErrNoMeeting, Path: s.url, Cause: fmt.Errorf("%.80q", f.id)}
		}
		if err == nil && head.Seq > f.after {
			events, err = s.EventsAfter(f.id, f.after)
		}
		if f.ctx.Err() != nil || s.ctx.Err() != nil {
			return nil, s.wrapError(context.Canceled)
		}
		if failing := err != nil; failing != f.failing {
			f.failing = failing
			return nil, err
		}
		if err == nil && head.Seq < f.after && f.onTruncated != nil {
			f.onTruncated()
		}
		if len(events) > 0 {
			f.after = events[len(events)-1].Seq
			return events, nil
		}
		f.waitForChange(head)
	}
}

// waitForChange blocks until the meeting record may have changed. The head
// argument is the end of the record as it was last read.
func (f *follower) waitForChange(head recordHead) {
	ctx, cancel := context.WithTimeout(f.ctx, pollInterval)
	defer cancel()
	if f.failing {
		ctx, cancel = context.WithTimeout(ctx, time.Second)
		defer cancel()
		<-ctx.Done()
		return
	}
	waitForKey(ctx, f.store.client, headKey(f.id), head.readRevision)
}

// waitForKey returns when key changes after the given revision, or the watch
// fails. It opens its own stream, because a shared stream keeps the auth token
// that it started with.
func waitForKey(ctx context.Context, server *clientv3.Client, key string, after int64) {
	watcher := clientv3.NewWatcher(server)
	defer func() { _ = watcher.Close() }()
	response := <-watcher.Watch(clientv3.WithRequireLeader(ctx), key, clientv3.WithRev(after+1))
	if len(response.Events) == 0 {
		time.Sleep(retryDelay) // the next watch may fail too
	}
}
