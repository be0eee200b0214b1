package etcd

import (
	"encoding/hex"
	"encoding/json"
	"fmt"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"thuky/data/fault"
	"thuky/meeting"
)

// head says where a record ends, and what a list of meetings says of it, so that a list reads no records.
type head struct {
	Seq     uint64   `json:"seq"`
	Hash    string   `json:"hash"`
	Summary *summary `json:"summary,omitempty"` // nil where the events tell of no meeting

	revision int64 // at which it was written; 0: there is none
	read     int64 // that of the whole cluster when it was read
	created  int64 // at which the meeting came here: another one where it was deleted and made again
}

// summary is a meeting.Summary with all that it has.
type summary struct {
	meeting.Summary
	Cluster string         `json:"cluster"`
	City    string         `json:"city"`
	Start   time.Time      `json:"start"`
	Locale  meeting.Locale `json:"locale"`
	Form    meeting.Form   `json:"form"`
}

func summarize(id string, m *meeting.Meeting) *summary {
	s := meeting.Summarize(id, m)
	return &summary{s, s.Cluster, s.City, s.Start, s.Locale, s.Form}
}

func (s *summary) whole() meeting.Summary {
	all := s.Summary
	all.Cluster, all.City, all.Start, all.Locale, all.Form = s.Cluster, s.City, s.Start, s.Locale, s.Form
	return all
}

func headKey(id string) string { return root + "meeting/" + id }

// event is as much of the last one as Follows looks at.
func (h head) event() (e meeting.Event, err error) {
	e.Seq = h.Seq
	n, err := hex.Decode(e.Hash[:], []byte(h.Hash))
	if err == nil && n != len(e.Hash) && h.Seq > 0 {
		err = fmt.Errorf("a hash of %d bytes", n)
	}
	return e, err
}

// same holds as long as the record ends there.
func (h head) same(id string) clientv3.Cmp {
	return clientv3.Compare(clientv3.ModRevision(headKey(id)), "=", h.revision)
}

// head reads where a record ends; the zero head where there is none.
func (s *Store) head(id string) (h head, err error) {
	found, err := s.get(headKey(id))
	if err != nil {
		return h, err
	}
	if len(found.Kvs) > 0 {
		h, err = s.parseHead(id, found.Kvs[0])
	}
	h.read = found.Header.Revision
	return h, err
}

func (s *Store) parseHead(id string, kv *mvccpb.KeyValue) (h head, err error) {
	if err = json.Unmarshal(kv.Value, &h); err == nil {
		_, err = h.event()
	}
	if err != nil {
		return head{}, fault.Broken(s.url, id, 0, err)
	}
	h.revision, h.created = kv.ModRevision, kv.CreateRevision
	return h, nil
}
