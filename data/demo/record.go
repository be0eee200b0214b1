package demo

import (
	"bytes"
	"embed"
	"fmt"

	"thuky/meeting"
)

// records are the demos, an event a line, by its ID. To change one, write the new words into its
// bodies: go test -update counts and seals it anew.
//
//go:embed *.jsonl
var records embed.FS

// Planned gives the record of the meeting ready to begin: set up the day before.
func (r Record) Planned() ([]meeting.Event, error) {
	events, err := r.Finished()
	if err != nil {
		return nil, err
	}
	return events[:1], nil
}

// Finished gives the whole record, from the set-up to the adjournment. It is the same every time.
func (r Record) Finished() ([]meeting.Event, error) {
	record, err := records.ReadFile(string(r) + ".jsonl")
	if err != nil {
		return nil, fmt.Errorf("demo: %w", err)
	}
	var events []meeting.Event
	for line := range bytes.Lines(record) {
		e, err := meeting.DecodeEvent(bytes.TrimSpace(line)) // a checkout on Windows may end lines otherwise
		if err != nil {
			return nil, fmt.Errorf("demo: %w", err)
		}
		events = append(events, e)
	}
	return events, nil
}

// Finished is the conference from the set-up to the adjournment.
func (c Conference) Finished() ([]meeting.Event, error) { return Record(c.ID()).Finished() }

// Planned is the Vietnamese conference ready to begin.
func Planned() ([]meeting.Event, error) { return Record(ID).Planned() }

// Finished is the Vietnamese conference from the set-up to the adjournment.
func Finished() ([]meeting.Event, error) { return Record(ID).Finished() }
