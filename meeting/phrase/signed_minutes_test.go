package phrase_test

import (
	"bytes"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/phrase"
)

// closedMeeting returns the events of a stored record up to its close, with a confidential item.
func closedMeeting(t *testing.T) (events []meeting.Event) {
	t.Helper()
	raw, err := os.ReadFile("../testdata/every-rewording.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	for line := range bytes.Lines(raw) {
		e, err := meeting.DecodeEvent(bytes.TrimSpace(line))
		if err != nil {
			t.Fatal(err)
		}
		events = append(events, e)
		if e.Kind == (meeting.Closed{Draft: true}).Kind() {
			break
		}
	}
	return continued(t, events, meeting.ConfidentialitySet{Item: "i3", Confidential: true})
}

func continued(t *testing.T, events []meeting.Event, bodies ...meeting.Body) []meeting.Event {
	t.Helper()
	later, err := meeting.Continue(events, bodies, events[len(events)-1].At, meeting.SecretarySeat)
	if err != nil {
		t.Fatal(err)
	}
	return slices.Concat(events, later)
}

func fold(t *testing.T, events []meeting.Event) *meeting.Meeting {
	t.Helper()
	m, err := meeting.Fold(events)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// printed returns all the text of the minutes of m.
func printed(m *meeting.Meeting) string {
	extract := paper.KindNamed("extract").Build(m)[0]
	all := []any{paper.Minutes(m), paper.Reading(m), paper.ConfidentialDocuments(m), extract.Heading, extract.Body[:3]}
	for _, s := range paper.MinutesSections(m.Public()) {
		for _, e := range s.Entries {
			if len(e.Printed) > 0 && !e.InTitle {
				all = append(all, e.Printed)
			}
		}
	}
	return fmt.Sprint(all)
}

func TestSignedMinutes_PrintTheSameAfterSentencesChange(t *testing.T) {
	unsigned := closedMeeting(t)
	signed := continued(t, unsigned, paper.Sign(fold(t, unsigned))...)
	before := printed(fold(t, signed))

	phrase.RewordAll(t, "ZZZ ")
	if !strings.Contains(fmt.Sprint(paper.Minutes(fold(t, unsigned)).Body), "ZZZ") {
		t.Fatal("the change does not reach unsigned minutes")
	}
	if after := printed(fold(t, signed)); after != before {
		t.Errorf("the signed minutes were\n%s\nand are now\n%s", before, after)
	}
	corrected := continued(t, signed, meeting.PhrasesCorrected{
		Phrases: phrase.Set{"signatures.chair": "CHỦ TỊCH"}, Reason: "Theo mẫu", By: "Lan",
	})
	if body := paper.Minutes(fold(t, corrected)).Body; strings.Count(fmt.Sprint(body), "ZZZ") > 2 {
		t.Errorf("a correction changed more than its own heading and note: %v", body)
	}
	unsignedAgain := continued(t, signed, meeting.Undone{Seq: uint64(len(unsigned)) + 1})
	if got, want := printed(fold(t, unsignedAgain)), printed(fold(t, unsigned)); got != want {
		t.Errorf("after an undo the minutes are\n%s\nwant\n%s", got, want)
	}
}
