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

// Request limits, chosen to stay below etcd's defaults of 1.5 MiB for a request
// and 128 operations for a transaction.
const (
	maxPartSize    = 512 << 10
	maxRequestSize = 1 << 20
	maxRequestOps  = 100
	keysPerRead    = 5000
)

// maxSeq is greater than any real Seq. Log keys pad Seq to ten digits, so that
// they sort in order.
const maxSeq = 9_999_999_999

// logKey returns the etcd key prefix under which one event is stored. A long
// event is split across several keys with this prefix.
func logKey(id string, seq uint64) string { return fmt.Sprintf("%slog/%s/%010d/", keyPrefix, id, seq) }

// splitValue splits text into at least one part of at most maxPartSize bytes.
func splitValue(text []byte) (parts []string) {
	for len(text) > maxPartSize {
		parts, text = append(parts, string(text[:maxPartSize])), text[maxPartSize:]
	}
	return append(parts, string(text))
}

// batchPuts returns the etcd put operations that store the events, grouped into
// batches that each fit in one transaction. lines[i] is the encoding of
// events[i].
func batchPuts(id string, events []meeting.Event, lines [][]byte) (batches [][]clientv3.Op) {
	var batch []clientv3.Op
	size := 0
	for i, e := range events {
		for n, part := range splitValue(lines[i]) {
			size += len(part)
			if len(batch) > 0 && (size > maxRequestSize || len(batch) == maxRequestOps) {
				batches, batch, size = append(batches, batch), nil, len(part)
			}
			batch = append(batch, clientv3.OpPut(logKey(id, e.Seq)+strconv.Itoa(n), part))
		}
	}
	return append(batches, batch)
}

// tryAppend makes one attempt to append events to the meeting id and update its
// summary. The head argument is where the record is expected to end. If it
// returns false without an error, the caller should read the record's end again
// and retry.
func (s *clusterStore) tryAppend(
	id string, head recordHead, events []meeting.Event, lines [][]byte, drafts []string,
) (written bool, err error) {
	m, err := s.meetingAfterAppend(id, head, events)
	if err != nil {
		return false, err
	}
	last := events[len(events)-1]
	next := recordHead{Seq: last.Seq, Hash: last.Hash.String()}
	if m != nil {
		next.Summary = newStoredSummary(id, m)
	}
	next.revision, err = s.commitBatches(id, head, next, batchPuts(id, events, lines), drafts)
	written = next.revision > 0
	if written {
		s.swapCache(cachedRecord{id, next, m})
	} else if m != nil {
		s.swapCache(cachedRecord{id, head, replayFirstEvents(m, head.Seq)})
	}
	return written, err
}

// commitBatches appends events to a meeting record, using one transaction for
// each batch. The parameter "head" is the old end of the record, and the
// parameter "next" is the new end. Readers see nothing until the last
// transaction stores the new end.
//
// It returns the etcd revision of that transaction. It returns 0 if the record
// has changed or another machine is appending to it, and the caller must then
// start again.
func (s *clusterStore) commitBatches(
	id string, head, next recordHead, batches [][]clientv3.Op, drafts []string,
) (revision int64, err error) {
	value, err := json.Marshal(next)
	if err != nil {
		return 0, fmt.Errorf("data: %w", err)
	}
	last := len(batches) - 1
	batches[last] = append(batches[last], clientv3.OpPut(headKey(id), string(value)))

	conditions := []clientv3.Cmp{
		clientv3.Compare(clientv3.CreateRevision(logKey(id, head.Seq+1)), "=", 0).WithRange(logKey(id, maxSeq)),
		head.unchangedCondition(id),
	}
	draftConditions, draftOps, err := s.draftDeletionOps(id, drafts)
	if err != nil {
		return 0, err
	}
	conditions, batches[last] = append(conditions, draftConditions...), append(batches[last], draftOps...)

	for _, puts := range batches {
		getHead := clientv3.OpGet(headKey(id), clientv3.WithKeysOnly())
		response, err := s.transact(conditions, puts, []clientv3.Op{getHead})
		if err != nil {
			return 0, err
		}
		if !response.Succeeded {
			return 0, s.prepareCommitRetry(id, head, response.Responses[0].GetResponseRange().Kvs, drafts)
		}
		revision = response.Header.Revision
		// Later batches require that this one is still in place.
		conditions[0] = clientv3.Compare(clientv3.ModRevision(string(puts[0].KeyBytes())), "=", revision)
	}

	for _, key := range drafts {
		s.setKnownRevision(s.ownDraftPrefix(id, key), revision)
	}
	return revision, nil
}

// prepareCommitRetry prepares another attempt to append events after etcd
// rejected the transaction. A nil result means that the caller should retry.
//
// If the end of the record has moved, there is nothing to prepare. Otherwise it
// returns fault.ErrDraftTaken if another machine has taken over one of the
// drafts, or deletes the uncommitted events that blocked the write.
func (s *clusterStore) prepareCommitRetry(
	id string, head recordHead, current []*mvccpb.KeyValue, drafts []string,
) error {
	revision := int64(0)
	for _, kv := range current {
		revision = kv.ModRevision
	}
	if revision != head.revision {
		return nil
	}
	if err := s.checkDraftsNotTaken(id, drafts); err != nil {
		return err
	}
	return s.removeUncommitted(id, head)
}

// abandonedAfter is how long uncommitted events must stay unchanged before they
// count as abandoned.
const abandonedAfter = 500 * time.Millisecond

// removeUncommitted deletes the events that another machine wrote beyond the
// end of a record but never committed. If that machine is still writing, it
// waits first. Starting again would cost that machine more, and it would then
// interrupt others in turn.
func (s *clusterStore) removeUncommitted(id string, head recordHead) error {
	start, end := logKey(id, head.Seq+1), clientv3.WithRange(logKey(id, maxSeq))
	newest := clientv3.WithSort(clientv3.SortByModRevision, clientv3.SortDescend)
	for seen, deadline := int64(0), time.Now().Add(s.timeout); ; {
		found, err := s.get(start, end, newest, clientv3.WithLimit(1), clientv3.WithKeysOnly())
		if err != nil || len(found.Kvs) == 0 {
			return err
		}
		latest := found.Kvs[0].ModRevision
		if latest == seen || time.Now().After(deadline) {
			remove := clientv3.OpDelete(start, end)
			_, err := s.transact([]clientv3.Cmp{head.unchangedCondition(id)}, []clientv3.Op{remove}, nil)
			return err
		}
		seen = latest
		time.Sleep(abandonedAfter)
	}
}

// readLines returns the encoded events of the meeting id in an inclusive range
// of sequence numbers. It rejoins events that are stored in several parts.
func (s *clusterStore) readLines(id string, from, to uint64) ([][]byte, error) {
	var lines [][]byte
	next, end := logKey(id, from), logKey(id, to+1)
	for {
		found, err := s.get(next, clientv3.WithRange(end), clientv3.WithLimit(keysPerRead))
		if err != nil {
			return nil, err
		}
		for _, kv := range found.Kvs {
			next = string(kv.Key) + "\x00"
			if strings.HasSuffix(string(kv.Key), "/0") {
				lines = append(lines, kv.Value)
			} else if n := len(lines); n > 0 {
				lines[n-1] = append(lines[n-1], kv.Value...)
			} else {
				return nil, fault.Broken(s.url, id, from, errors.New("its beginning is missing"))
			}
		}
		if !found.More {
			return lines, nil
		}
	}
}
