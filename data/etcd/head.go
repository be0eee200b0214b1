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

// A recordHead says where a record ends. It includes the meeting's summary, so
// that listing meetings reads no records.
type recordHead struct {
	Seq     uint64         `json:"seq"`
	Hash    string         `json:"hash"`
	Summary *storedSummary `json:"summary,omitempty"` // nil if the events cannot be replayed

	revision     int64 // when the head was last written; 0 if there is no record
	readRevision int64 // the cluster's revision when the head was read
	created      int64 // when the head was created; changes if the meeting is recreated
}

// A storedSummary is the form in which a meeting.Summary is saved in etcd. It
// includes the fields that meeting.Summary omits from JSON.
type storedSummary struct {
	meeting.Summary
	Organisation string           `json:"cluster"`
	City         string           `json:"city"`
	Start        time.Time        `json:"start"`
	Locale       meeting.Locale   `json:"locale"`
	Settings     meeting.Settings `json:"form"`
}

func newStoredSummary(id string, m *meeting.Meeting) *storedSummary {
	s := meeting.Summarize(id, m)
	return &storedSummary{s, s.Organisation, s.City, s.Start, s.Locale, s.Settings}
}

func (s *storedSummary) toSummary() meeting.Summary {
	summary := s.Summary
	summary.Organisation, summary.City, summary.Start = s.Organisation, s.City, s.Start
	summary.Locale, summary.Settings = s.Locale, s.Settings
	return summary
}

func headKey(id string) string { return keyPrefix + "meeting/" + id }

// lastEvent returns a stub of the last event, with only the fields that
// Event.Follows needs.
func (h recordHead) lastEvent() (e meeting.Event, err error) {
	e.Seq = h.Seq
	n, err := hex.Decode(e.Hash[:], []byte(h.Hash))
	if err == nil && n != len(e.Hash) && h.Seq > 0 {
		err = fmt.Errorf("a hash of %d bytes", n)
	}
	return e, err
}

// unchangedCondition returns an etcd transaction condition that is true as long
// as the record of the meeting id still ends at h.
func (h recordHead) unchangedCondition(id string) clientv3.Cmp {
	return clientv3.Compare(clientv3.ModRevision(headKey(id)), "=", h.revision)
}

// readHead reads the key that says where the record of the meeting id ends. The
// result's Seq and revision are 0 if there is no such meeting.
func (s *clusterStore) readHead(id string) (h recordHead, err error) {
	found, err := s.get(headKey(id))
	if err != nil {
		return h, err
	}
	if len(found.Kvs) > 0 {
		h, err = s.parseHead(id, found.Kvs[0])
	}
	h.readRevision = found.Header.Revision
	return h, err
}

func (s *clusterStore) parseHead(id string, kv *mvccpb.KeyValue) (h recordHead, err error) {
	if err = json.Unmarshal(kv.Value, &h); err == nil {
		_, err = h.lastEvent()
	}
	if err != nil {
		return recordHead{}, fault.Broken(s.url, id, 0, err)
	}
	h.revision, h.created = kv.ModRevision, kv.CreateRevision
	return h, nil
}
