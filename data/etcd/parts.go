package etcd

import (
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"thuky/data/fault"
	"thuky/meeting"
)

// What etcd takes by default: 1.5 MiB in a request, 128 operations in a transaction. A request of ours has less.
const (
	partSize    = 512 << 10
	requestSize = 1 << 20
	requestOps  = 100
	page        = 5000 // keys that are read at once
)

// lastSeq is more than any event has: ten digits keep the keys of a log in its order.
const lastSeq = 9_999_999_999

func logKey(id string, seq uint64) string { return fmt.Sprintf("%slog/%s/%010d/", root, id, seq) }

// parts are the values that together hold a text, each of a size that etcd takes.
func parts(text []byte) (all []string) {
	for len(text) > partSize {
		all, text = append(all, string(text[:partSize])), text[partSize:]
	}
	return append(all, string(text))
}

// requests groups the parts of events into transactions.
func requests(id string, events []meeting.Event, lines [][]byte) (all [][]clientv3.Op) {
	var now []clientv3.Op
	size := 0
	for i, e := range events {
		for n, part := range parts(lines[i]) {
			if size += len(part); len(now) > 0 && (size > requestSize || len(now) == requestOps) {
				all, now, size = append(all, now), nil, len(part)
			}
			now = append(now, clientv3.OpPut(logKey(id, e.Seq)+strconv.Itoa(n), part))
		}
	}
	return append(all, now)
}

// write adds events behind the head, and says what the record tells then.
func (s *Store) write(
	id string, at head, events []meeting.Event, lines [][]byte, drafts []string,
) (written bool, err error) {
	m, err := s.follow(id, at, events)
	if err != nil {
		return false, err
	}
	last := events[len(events)-1]
	next := head{Seq: last.Seq, Hash: last.Hash.String()}
	if m != nil {
		next.Summary = summarize(id, m)
	}
	next.revision, err = s.publish(id, at, next, requests(id, events, lines), drafts)
	written = next.revision > 0
	if written {
		s.know(known{id, next, m})
	} else if m != nil {
		s.know(known{id, at, until(m, at.Seq)})
	}
	return written, err
}

// publish writes behind the head, which moves with the last of it: until then nobody sees anything. Where the record has gone on
// meanwhile, or another is writing behind the same head, there is no revision: who comes second begins anew.
func (s *Store) publish(id string, at, next head, all [][]clientv3.Op, drafts []string) (revision int64, err error) {
	value, err := json.Marshal(next)
	if err != nil {
		return 0, fmt.Errorf("data: %w", err)
	}
	last := len(all) - 1
	all[last] = append(all[last], clientv3.OpPut(headKey(id), string(value)))
	conditions := []clientv3.Cmp{
		clientv3.Compare(clientv3.CreateRevision(logKey(id, at.Seq+1)), "=", 0).WithRange(logKey(id, lastSeq)),
		at.same(id),
	}
	unspent, ends, err := s.spend(id, drafts)
	if err != nil {
		return 0, err
	}
	conditions, all[last] = append(conditions, unspent...), append(all[last], ends...)
	for _, puts := range all {
		done, err := s.change(conditions, puts, []clientv3.Op{clientv3.OpGet(headKey(id), clientv3.WithKeysOnly())})
		if err != nil {
			return 0, err
		}
		if !done.Succeeded {
			return 0, s.giveWay(id, at, done.Responses[0].GetResponseRange().Kvs, drafts)
		}
		revision = done.Header.Revision
		conditions[0] = clientv3.Compare(clientv3.ModRevision(string(puts[0].KeyBytes())), "=", revision) // from now on this must stand there
	}
	for _, key := range drafts {
		s.note(s.draftKey(id, key), revision)
	}
	return revision, nil
}

// giveWay finds out why nothing was written: the head is another one now, a draft was taken, or something stands behind the head.
func (s *Store) giveWay(id string, at head, now []*mvccpb.KeyValue, drafts []string) error {
	revision := int64(0)
	for _, kv := range now {
		revision = kv.ModRevision
	}
	if revision != at.revision {
		return nil
	}
	if err := s.taken(id, drafts); err != nil {
		return err
	}
	return s.tidy(id, at)
}

// writing is how long nothing is added behind a head before it is taken for left there.
const writing = 500 * time.Millisecond

// tidy deletes what somebody has left behind the head without publishing it. Who is still writing is waited for: to begin anew costs him
// more, and he would do the same to others.
func (s *Store) tidy(id string, at head) error {
	behind, end := logKey(id, at.Seq+1), clientv3.WithRange(logKey(id, lastSeq))
	newest := clientv3.WithSort(clientv3.SortByModRevision, clientv3.SortDescend)
	for seen, over := int64(0), time.Now().Add(s.patient); ; {
		found, err := s.get(behind, end, newest, clientv3.WithLimit(1), clientv3.WithKeysOnly())
		if err != nil || len(found.Kvs) == 0 {
			return err
		}
		now := found.Kvs[0].ModRevision
		if now == seen || time.Now().After(over) {
			_, err := s.change([]clientv3.Cmp{at.same(id)}, []clientv3.Op{clientv3.OpDelete(behind, end)}, nil)
			return err
		}
		seen = now
		time.Sleep(writing)
	}
}

// lines reads events from one to another as they were written.
func (s *Store) lines(id string, from, to uint64) ([][]byte, error) {
	var all [][]byte
	next, end := logKey(id, from), logKey(id, to+1)
	for {
		found, err := s.get(next, clientv3.WithRange(end), clientv3.WithLimit(page))
		if err != nil {
			return nil, err
		}
		for _, kv := range found.Kvs {
			next = string(kv.Key) + "\x00"
			if strings.HasSuffix(string(kv.Key), "/0") {
				all = append(all, kv.Value)
			} else if n := len(all); n > 0 {
				all[n-1] = append(all[n-1], kv.Value...)
			} else {
				return nil, fault.Broken(s.url, id, from, errors.New("its beginning is missing"))
			}
		}
		if !found.More {
			return all, nil
		}
	}
}
