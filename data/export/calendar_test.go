package export_test

import (
	"bytes"
	"strings"
	"testing"
	"time"

	ics "github.com/arran4/golang-ical"

	"thuky/data/export"
	"thuky/meeting"
)

// The entry has the meeting's time and place, and keeps its UID when the
// meeting changes.
func TestCalendar_RoundTripsWithStableUID(t *testing.T) {
	t.Parallel()
	entry := func(events []meeting.Event) *ics.VEvent {
		m, err := meeting.Fold(events)
		if err != nil {
			t.Fatal(err)
		}
		var file bytes.Buffer
		if err := export.Calendar(&file, m); err != nil {
			t.Fatal(err)
		}
		c, err := ics.ParseCalendar(&file)
		if err != nil || len(c.Events()) != 1 {
			t.Fatalf("%d entries, %v", len(c.Events()), err)
		}
		return c.Events()[0]
	}
	events := loadRecord(t, "every-signing.jsonl")
	original, updated := entry(events[:1]), entry(events)
	if original.Id() != updated.Id() {
		t.Errorf("%s has become %s", original.Id(), updated.Id())
	}
	begins, err := updated.GetStartAt()
	ends, err2 := updated.GetEndAt()
	if err != nil || err2 != nil || ends.Sub(begins) != 65*time.Minute || begins.UTC().Hour() != 6 {
		t.Errorf("from %v to %v, %v, %v", begins, ends, err, err2)
	}
	description := updated.GetProperty(ics.ComponentPropertyDescription).Value
	location := updated.GetProperty(ics.ComponentPropertyLocation).Value
	if !strings.Contains(description, "2. Báo cáo") || location != "Phòng họp 2" {
		t.Errorf("the entry is %s", updated.Serialize(&ics.SerializationConfiguration{MaxLength: 75, NewLine: "\r\n"}))
	}
}
