package store

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"thuky/meeting"
)

var keepSchema = flag.Bool("keep-schema", false,
	"write testdata/schema-N.db for the current schema if it is missing")

// goldenEvents returns the events in every testdata/schema-N.db.
func goldenEvents() []meeting.Event { return makeChain(meeting.Event{}, 60, "golden") }

// A database of every past schema must open with its events intact. Never
// regenerate these files. For a new schema, add a file made by the last version
// of the program that wrote the previous one.
func TestOpen_ReadsEverySchema(t *testing.T) {
	for version := uint64(1); version <= schemaVersion; version++ {
		golden := filepath.Join("testdata", fmt.Sprintf("schema-%d.db", version))
		if _, err := os.Stat(golden); err != nil && *keepSchema && version == schemaVersion {
			s := newStore(t)
			must(t, s.Import("2020-12-18", goldenEvents()))
			must(t, s.SaveDraft("2020-12-18", "paper", []byte("x·x")))
			must(t, s.SaveSetting("lang", []byte("en")))
			must(t, os.MkdirAll("testdata", 0o700))
			must(t, BackupFile(s, golden))
		}
		path := filepath.Join(t.TempDir(), "thuky.db")
		writeFile(t, path, readFile(t, golden))
		s := openAt(t, path)
		checkRecord(t, s, "2020-12-18", goldenEvents())
		if draft, err := s.Draft("2020-12-18", "paper"); err != nil || string(draft) != "x·x" {
			t.Errorf("schema %d: draft %q, %v", version, draft, err)
		}
		if lang, err := s.Setting("lang"); err != nil || string(lang) != "en" {
			t.Errorf("schema %d: setting %q, %v", version, lang, err)
		}
		must(t, s.Append("2020-12-18", makeChain(goldenEvents()[59], 1, "")[0]))
		if len(s.Warnings()) > 0 {
			t.Errorf("schema %d: %v", version, s.Warnings())
		}
		if version == schemaVersion {
			r, err := OpenReadOnly(golden)
			must(t, err)
			before := readFile(t, golden)
			checkRecord(t, r, "2020-12-18", goldenEvents())
			must(t, r.Close())
			if !bytes.Equal(before, readFile(t, golden)) {
				t.Error("reading changed it")
			}
		}
	}
}
