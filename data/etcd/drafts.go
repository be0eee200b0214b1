package etcd

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"thuky/data/archive"
	"thuky/data/fault"
	"thuky/data/store"
	"thuky/meeting"
)

// SaveDraft keeps a value beside a meeting's record, as store.Store does. Each machine has its own. ErrDraftTaken says, once, that another
// has gone on with it.
func (s *Store) SaveDraft(id, key string, value []byte) error {
	if err := archive.CheckID(id); err != nil {
		return err
	}
	return s.save(s.draftKey(id, key), key, value)
}

// Draft gives back what SaveDraft kept: by this machine, or by one that has gone, whichever was the last. What one that has gone
// has left belongs to this machine from then on.
func (s *Store) Draft(id, key string) ([]byte, error) {
	found, err := s.get(draftKeys(id, key), clientv3.WithPrefix())
	if err != nil {
		return nil, err
	}
	own, newest := s.draftKey(id, key), ""
	revision := int64(0)
	s.note(own, 0)
	for _, kv := range found.Kvs {
		stored, first := strings.CutSuffix(string(kv.Key), "0")
		if !first {
			continue
		}
		if stored == own {
			s.note(own, kv.ModRevision)
		}
		if len(kv.Value) < sha256.Size || kv.ModRevision < revision {
			continue
		}
		free := stored == own
		if !free {
			free, err = s.absent(machineOf(stored))
		}
		if err != nil {
			return nil, err
		}
		if free {
			newest, revision = stored, kv.ModRevision
		}
	}
	if newest == "" {
		return nil, nil
	}
	value, err := s.join(key,
		slices.DeleteFunc(found.Kvs, func(kv *mvccpb.KeyValue) bool {
			return !strings.HasPrefix(string(kv.Key), newest)
		}))
	if err == nil && newest != own {
		return s.takeDraft(id, key, newest, revision, value)
	}
	return value, err
}

// takeDraft makes a draft of a machine that has gone one of this machine. That one may only have been asleep: then it is told when it comes
// back. Where it has written on meanwhile, the draft is its own.
func (s *Store) takeDraft(id, key, from string, revision int64, value []byte) ([]byte, error) {
	if err := s.SaveDraft(id, key, value); err != nil {
		return nil, err
	}
	done, err := s.change([]clientv3.Cmp{clientv3.Compare(clientv3.ModRevision(from+"0"), "=", revision)},
		[]clientv3.Op{clientv3.OpPut(from+"0", s.machine)}, []clientv3.Op{clientv3.OpGet(from + "0")})
	if err != nil || done.Succeeded {
		return value, err
	}
	if now := done.Responses[0].GetResponseRange().Kvs; len(now) == 1 && string(now[0].Value) == s.machine { // the first answer was lost
		return value, nil
	}
	return nil, s.SaveDraft(id, key, nil)
}

// note remembers at which revision this machine knows a value.
func (s *Store) note(stored string, revision int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.noted[stored] = revision
}

// revisionOf is that; where the value was never looked at, it is now.
func (s *Store) revisionOf(stored string) (int64, error) {
	s.mu.Lock()
	revision, known := s.noted[stored]
	s.mu.Unlock()
	if known {
		return revision, nil
	}
	found, err := s.get(stored+"0", clientv3.WithKeysOnly())
	if err != nil {
		return 0, err
	}
	for _, kv := range found.Kvs {
		revision = kv.ModRevision
	}
	s.note(stored, revision)
	return revision, nil
}

// spend are the conditions and operations by which drafts end with the event that is made of them. What was still on its way to one of them
// comes too late then, since it names a revision that is past.
func (s *Store) spend(id string, drafts []string) (conditions []clientv3.Cmp, ends []clientv3.Op, err error) {
	for _, key := range drafts {
		stored := s.draftKey(id, key)
		revision, err := s.revisionOf(stored)
		if err != nil {
			return nil, nil, err
		}
		conditions = append(conditions, clientv3.Compare(clientv3.ModRevision(stored+"0"), "=", revision))
		ends = append(ends, clientv3.OpPut(stored+"0", ""),
			clientv3.OpDelete(stored+"1", clientv3.WithRange(clientv3.GetPrefixRangeEnd(stored))))
	}
	return conditions, ends, nil
}

// taken says that another machine has gone on with one of these drafts, if it has. It says so once: who has been told may go on too.
func (s *Store) taken(id string, drafts []string) (taken error) {
	for _, key := range drafts {
		stored := s.draftKey(id, key)
		found, err := s.get(stored + "0")
		if err != nil {
			return err
		}
		s.note(stored, 0)
		for _, kv := range found.Kvs {
			s.note(stored, kv.ModRevision)
			if n := len(kv.Value); n > 0 && n < sha256.Size {
				taken = &fault.Error{Kind: fault.ErrDraftTaken, Path: s.url, Meeting: id}
			}
		}
	}
	return taken
}

// Drafts lists the keys of this machine's drafts of a meeting in byte order.
func (s *Store) Drafts(id string) ([]string, error) {
	found, err := s.get(root+"draft/"+id+"/", clientv3.WithPrefix())
	if err != nil {
		return nil, err
	}
	keys := []string{}
	for _, kv := range found.Kvs {
		if len(kv.Value) < sha256.Size {
			continue
		}
		part := strings.Split(string(kv.Key), "/")
		if key, err := url.PathUnescape(part[4]); err == nil && part[5] == s.machine && part[6] == "0" {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys, nil
}

func draftKeys(id, key string) string { return root + "draft/" + id + "/" + url.PathEscape(key) + "/" }

func (s *Store) draftKey(id, key string) string { return draftKeys(id, key) + s.machine + "/" }

func machineOf(stored string) string { return strings.Split(stored, "/")[5] }

// SaveSetting keeps a value for every machine. A nil value deletes it. Where another machine has saved one since this machine read it,
// ErrConflict says so: what is added to must be read again.
func (s *Store) SaveSetting(key string, value []byte) error {
	return s.save(settingKey(key), key, value)
}

// Setting gives back what SaveSetting kept; nil where there is nothing.
func (s *Store) Setting(key string) ([]byte, error) {
	stored := settingKey(key)
	found, err := s.get(stored, clientv3.WithPrefix())
	if err != nil {
		return nil, err
	}
	if len(found.Kvs) == 0 {
		s.note(stored, 0)
		return nil, nil
	}
	s.note(stored, found.Kvs[0].ModRevision)
	if len(found.Kvs[0].Value) == 0 {
		return nil, nil
	}
	return s.join(key, found.Kvs)
}

func settingKey(key string) string { return root + "setting/" + url.PathEscape(key) + "/" }

// save writes a value in its parts, the first of them last: with it stands the sum of all, which tells where only some were written. Of no
// value an empty one stays. It replaces only what this machine knows: what comes late finds another revision, and is no longer wanted.
func (s *Store) save(stored, key string, value []byte) error {
	if len(key) == 0 || len(key) > store.MaxKeySize || len(value) > store.MaxDraftSize {
		return &fault.Error{
			Kind: fault.ErrTooLarge, Path: s.url, Cause: fmt.Errorf("%.80q has %d bytes", key, len(value)),
		}
	}
	revision, err := s.revisionOf(stored)
	if err != nil {
		return err
	}
	all, first := parts(value), ""
	if value != nil {
		sum := sha256.Sum256(value)
		first = string(sum[:]) + all[0]
	}
	for i, part := range all[1:] {
		if _, err := s.change(nil, []clientv3.Op{clientv3.OpPut(stored+strconv.Itoa(i+1), part)}, nil); err != nil {
			return err
		}
	}
	done, err := s.change([]clientv3.Cmp{clientv3.Compare(clientv3.ModRevision(stored+"0"), "=", revision)},
		[]clientv3.Op{
			clientv3.OpPut(stored+"0", first),
			clientv3.OpDelete(stored+strconv.Itoa(len(all)), clientv3.WithRange(clientv3.GetPrefixRangeEnd(stored))), // of a longer one before
		}, []clientv3.Op{clientv3.OpGet(stored + "0")})
	switch {
	case err != nil:
		return err
	case done.Succeeded:
		s.note(stored, done.Header.Revision)
		return nil
	}
	s.note(stored, 0)
	for _, kv := range done.Responses[0].GetResponseRange().Kvs {
		s.note(stored, kv.ModRevision)
		switch now := string(kv.Value); {
		case now == first: // the answer to an earlier attempt was lost
			return nil
		case strings.HasPrefix(stored, root+"draft/") && now != "" && len(now) < sha256.Size:
			return &fault.Error{Kind: fault.ErrDraftTaken, Path: s.url}
		}
	}
	if strings.HasPrefix(stored, root+"draft/") { // an earlier one of this machine stands there, of which the answer was lost
		return s.save(stored, key, value)
	}
	return &fault.Error{
		Kind:  fault.ErrConflict,
		Path:  s.url,
		Cause: errors.Join(meeting.ErrChain, fmt.Errorf("%.80q was changed meanwhile", key)),
	}
}

// join gives a value back that save has written.
func (s *Store) join(key string, found []*mvccpb.KeyValue) ([]byte, error) {
	value := []byte{}
	for _, kv := range found {
		value = append(value, kv.Value...)
	}
	if len(value) >= sha256.Size {
		sum, whole := value[:sha256.Size], value[sha256.Size:]
		if now := sha256.Sum256(whole); bytes.Equal(sum, now[:]) {
			return whole, nil
		}
	}
	return nil, &fault.Error{Kind: fault.ErrDraftLost, Path: s.url, Cause: fmt.Errorf("%.80q", key)}
}
