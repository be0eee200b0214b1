package archive

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"thuky/meeting"
)

// Between them, these records have every version of every event.
func TestVerify_AgreesWithEveryStoredRecord(t *testing.T) {
	t.Parallel()
	paths, err := filepath.Glob(filepath.Join("..", "..", "meeting", "testdata", "*.jsonl"))
	if err != nil || len(paths) == 0 {
		t.Fatalf("found no stored records (%v)", err)
	}

	for _, path := range paths {
		raw, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		var events []meeting.Event
		for line := range bytes.Lines(raw) {
			e, err := meeting.DecodeEvent(bytes.TrimSpace(line))
			if err != nil {
				t.Fatalf("%s: %v", path, err)
			}
			events = append(events, e)
		}

		if _, err := Verify("stored", events); err != nil {
			t.Errorf("%s: %v", path, err)
		}
	}
}
