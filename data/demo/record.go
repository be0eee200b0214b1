package demo

import (
	"bytes"
	"embed"
	"fmt"

	"thuky/meeting"
)

// records holds each demo as a file named after its ID, with one event per
// line. To change a demo, edit the event payloads and run go test -update,
// which recomputes the results and hashes.
//
//go:embed *.jsonl
var records embed.FS

// Planned returns the events of the demo meeting before it starts. The only one
// is its creation, dated the day before the meeting.
func (r Record) Planned() ([]meeting.Event, error) {
	events, err := r.Finished()
	if err != nil {
		return nil, err
	}
	return events[:1], nil
}

// Finished returns the whole record, from the meeting's creation to its close.
// The result is the same on every call.
func (r Record) Finished() ([]meeting.Event, error) {
	record, err := records.ReadFile(string(r) + ".jsonl")
	if err != nil {
		return nil, fmt.Errorf("demo: %w", err)
	}
	var events []meeting.Event
	for line := range bytes.Lines(record) {
		e, err := meeting.DecodeEvent(bytes.TrimSpace(line)) // a Windows checkout may use CRLF
		if err != nil {
			return nil, fmt.Errorf("demo: %w", err)
		}
		events = append(events, e)
	}
	return events, nil
}

// Finished returns the whole record of c. See [Record.Finished].
func (c Conference) Finished() ([]meeting.Event, error) { return Record(c.ID()).Finished() }

// Planned returns the events of the Vietnamese demo conference before it
// starts. See [Record.Planned].
func Planned() ([]meeting.Event, error) { return Record(ID).Planned() }

// Finished returns all events of the Vietnamese demo conference. See
// [Record.Finished].
func Finished() ([]meeting.Event, error) { return Record(ID).Finished() }
