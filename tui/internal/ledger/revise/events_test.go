package revise_test

import (
	"bytes"
	"encoding/json"
	"go/token"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/ledger/revise"
)

// storedPayloads returns a payload for each of [meeting.Kinds], from the stored records of package meeting.
func storedPayloads(t *testing.T) map[string]meeting.Body {
	t.Helper()
	payloads := map[string]meeting.Body{}
	files, _ := filepath.Glob("../../../../meeting/testdata/*.jsonl") // the pattern is valid
	for _, file := range files {
		record, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}

		for line := range bytes.Lines(record) {
			var e struct {
				Kind string
				Body json.RawMessage
			}
			if json.Unmarshal(line, &e) != nil || payloads[meeting.ListedKind(e.Kind)] != nil {
				continue
			}
			if b, err := meeting.DecodeBody(meeting.Event{Kind: e.Kind, Body: e.Body}); err == nil {
				payloads[meeting.ListedKind(e.Kind)] = b
			}
		}
	}
	return payloads
}

func TestRouteOf_HasRowForEveryEvent(t *testing.T) {
	payloads := storedPayloads(t)
	for _, kind := range meeting.Kinds() {
		switch b := payloads[kind]; {
		case b == nil:
			t.Errorf("no stored record has the event %s: add one to goldenRecords in package meeting", kind)
		case !token.IsExported(reflect.TypeOf(b).Name()): // no other package can name it
		case revise.RouteOf(b) == revise.Unlisted:
			t.Errorf("%T has no row in events.go", b)
		case !meeting.CanBeRevised(b) && revise.RouteOf(b) != revise.NoForm:
			t.Errorf("%T has a form, but cannot be corrected", b)
		}
	}
}
