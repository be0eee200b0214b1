package etcd

import (
	"errors"
	"io"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	clientv3 "go.etcd.io/etcd/client/v3"

	"thuky/data/fault"
	"thuky/data/store"
)

// Backup writes all records and shared settings to w as an ordinary database
// file, which any build of the program can open.
func (s *clusterStore) Backup(w io.Writer) (err error) {
	folder, err := os.MkdirTemp("", "thuky-*")
	if err != nil {
		return fault.Writing(os.TempDir(), err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(folder)) }()

	into, err := store.Open(filepath.Join(folder, "thuky.db"))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, into.Close()) }()

	ids, err := s.IDs()
	if err != nil {
		return err
	}
	for _, id := range ids {
		events, err := s.Events(id)
		if err == nil {
			err = into.Import(id, events)
		}
		if err != nil {
			return err
		}
	}

	settings, err := s.get(keyPrefix+"setting/", clientv3.WithPrefix(), clientv3.WithKeysOnly())
	if err != nil {
		return err
	}
	for _, kv := range settings.Kvs {
		key, first := strings.CutSuffix(strings.TrimPrefix(string(kv.Key), keyPrefix+"setting/"), "/0")
		if key, err := url.PathUnescape(key); first && err == nil {
			value, err := s.Setting(key)
			if err == nil {
				err = into.SaveSetting(key, value)
			}
			if err != nil {
				return err
			}
		}
	}

	return into.Backup(w)
}
