package export_test

import (
	"bytes"
	"path/filepath"
	"slices"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
)

// recordsWithEdits returns, by path, the events of each stored record whose minutes were edited.
func recordsWithEdits(t *testing.T) map[string][]meeting.Event {
	t.Helper()
	records := map[string][]meeting.Event{}
	for _, folder := range []string{"../../meeting/testdata", "testdata/*", "../../tui/internal/story/*/testdata"} {
		paths, err := filepath.Glob(folder + "/*.jsonl")
		fixture.Must(t, err)

		for _, path := range paths {
			content := fixture.Read(t, path)
			if !bytes.Contains(content, []byte(`"minutes-edited/`)) {
				continue
			}
			for line := range bytes.Lines(content) {
				// The first and last lines of an archive are no events.
				if e, err := meeting.DecodeEvent(bytes.TrimSpace(line)); err == nil {
					records[path] = append(records[path], e)
				}
			}
		}
	}
	return records
}

// Each record is checked before every signing, as a reprint, and at its end.
func TestStoredRecords_PrintEveryEditedPassage(t *testing.T) {
	t.Parallel()
	checked := 0
	for path, events := range recordsWithEdits(t) {
		m := &meeting.Meeting{}
		for i, e := range events {
			body, err := meeting.DecodeBody(e)
			fixture.Must(t, err)
			switch body.(type) {
			case meeting.Closed, meeting.MinutesSigned, meeting.SignedTextStored:
				checked += wantEditedPassages(t, path, m)
			}

			fixture.Must(t, m.Apply(e))
			if i == len(events)-1 {
				checked += wantEditedPassages(t, path, m)
			}
		}
	}
	if checked == 0 {
		t.Error("no record has an edited passage")
	}
}

// wantEditedPassages checks that the minutes of m print each passage that the secretary reworded. It
// returns their number.
func wantEditedPassages(t *testing.T, path string, m *meeting.Meeting) (count int) {
	t.Helper()
	sections := paper.MinutesSections(m)
	for _, key := range m.EditedEntryKeys() {
		wording := m.Wording(key)
		isStationery := key == entrykey.PlaceDate || key == entrykey.Recipients // they are in no section
		if isStationery || key.IsTypedText() || wording.Omit || len(wording.Lines) == 0 {
			continue
		}

		count++
		_, e := minutes.FindEntry(sections, key)
		if e == nil || e.Printed == nil || !slices.Equal(e.Lines, wording.Lines) {
			t.Errorf("%s after event %d: %s does not print %q", path, m.Head().Seq, key, wording.Lines)
		}
	}
	return count
}
