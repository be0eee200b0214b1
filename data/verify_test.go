package data

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"thuky/data/archive"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/fault"
	"thuky/data/live"
	"thuky/data/pages"
	"thuky/data/store"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// If a database is missing or empty but has backups with meetings, both readers
// and writers are told the newest backup.
func TestOpen_NamesBackupOfLostDatabase(t *testing.T) {
	for name, lose := range map[string]func(path string) error{
		"gone": os.Remove, "empty": func(path string) error { return os.Truncate(path, 0) },
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "thuky.db")
			s := openAt(t, path)
			must(t, s.Append("m", makeChain(meeting.Event{}, 1, "")[0]))
			must(t, backup.NewKeeper(s).Backup("opening"))
			last, err := backup.Newest(path, store.Any)
			must(t, err)
			must(t, s.Close())
			must(t, lose(path))

			_, _, err = live.OpenSource(path)
			namesBackup := strings.Contains(fmt.Sprint(err), "copy the backup "+last)
			if !errors.Is(err, fault.ErrNoDatabase) || !namesBackup || !fault.Misused(err) {
				t.Errorf("reading: %v", err)
			}
			s = openAt(t, path)
			warnings := s.Warnings()
			if len(warnings) != 1 || !strings.Contains(warnings[0].Error(), last) {
				t.Fatalf("writing: %v", warnings)
			}
			messages, _ := lang.Sentence(warnings[0])
			if !strings.Contains(messages[lang.Vietnamese], "đã tạo tệp mới") {
				t.Error(messages)
			}
			must(t, Backend{Keeper: backup.NewKeeper(s)}.Backup("opening")) // an empty database is not backed up
			if newest, err := backup.Newest(path, store.Any); err != nil || newest != last {
				t.Errorf("%s, %v", newest, err)
			}
			must(t, s.Close())
		})
	}
	if warnings := newStore(t).Warnings(); len(warnings) != 0 {
		t.Errorf("a first start: %v", warnings)
	}
}

// With one meta page corrupt, the last event may be lost, so verification must
// fail.
func TestVerifyIn_FailsWithLostMetaPage(t *testing.T) {
	path := filepath.Join(t.TempDir(), "thuky.db")
	s := openAt(t, path)
	events, err := demo.Finished()
	must(t, err)
	for _, e := range events[:3] {
		must(t, s.Append(demo.ID, e))
	}
	must(t, s.Close())
	for head := range 2 {
		raw, err := os.ReadFile(path)
		must(t, err)
		copy(raw[head*os.Getpagesize()+pages.HeaderSize:], "rot")
		corrupt := filepath.Join(t.TempDir(), "thuky.db")
		must(t, os.WriteFile(corrupt, raw, 0o600))
		r, err := openReadOnly(corrupt)
		must(t, err)
		valid := 0
		err = VerifyIn(r, "", func(archive.Verified) error { valid++; return nil })
		if !fault.IsInvalidRecord(err) || !errors.Is(err, fault.ErrMetaLost) || valid != 1 {
			t.Errorf("meta page %d: %d valid records, %v", head, valid, err)
		}
		must(t, r.Close())
	}
}
