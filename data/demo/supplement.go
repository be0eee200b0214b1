package demo

import (
	"fmt"
	"slices"

	"thuky/meeting"
	"thuky/meeting/paper"
)

// AddSampleContentToDemo returns a copy of a demo meeting's events, with
// sample content added. It adds settings, and fills the agenda's report item
// with sub-items and minutes. The content is added here because the stored
// demos lack it, and a stored record is never rewritten.
//
// The first event must be the meeting's creation. Sample minutes dated after
// the last event are left out, so they cannot start a meeting that has not
// begun. If the events end with the close, the minutes are signed with their text.
func (r Record) AddSampleContentToDemo(events []meeting.Event) ([]meeting.Event, error) {
	created := events[0]
	m, err := meeting.Fold(events[:1])
	if err != nil {
		return nil, fmt.Errorf("demo: %w", err)
	}

	report := r.sampleReportAgendaItem(m)
	// As in meeting.NewMeetingEvents, the choice of style ends the set-up, so Ctrl+Z cannot undo any of it.
	endOfSetup := meeting.MinutesStyleSet{Style: meeting.ConciseMinutes, Initial: true}
	setup := slices.Concat(r.settingsEvents(m), report.subItemEvents(m), []meeting.Body{endOfSetup})
	prepared, err := meeting.Continue(events[:1], setup, created.At, created.Seat)
	if err != nil {
		return nil, fmt.Errorf("demo: %w", err)
	}

	record, steps := slices.Concat(events[:1], prepared), report.steps
	for _, e := range events[1:] {
		for ; len(steps) > 0 && steps[0].At.Before(e.At); steps = steps[1:] {
			added, err := meeting.Continue(record, []meeting.Body{steps[0].Body}, steps[0].At, created.Seat)
			if err != nil {
				return nil, fmt.Errorf("demo: %w", err)
			}
			record = append(record, added...)
		}
		record = append(record, e.Seal(record[len(record)-1]))
	}

	record, err = withSignedText(record)
	if err != nil {
		return nil, fmt.Errorf("demo: %w", err)
	}
	return record, nil
}

// withSignedText replaces a final close that counts as the signing with a close and a signing that
// stores the text. The minutes would otherwise be written afresh for each export. It returns any
// other record unchanged.
func withSignedText(record []meeting.Event) ([]meeting.Event, error) {
	open, last := record[:len(record)-1], record[len(record)-1]
	if last.Kind != (meeting.Closed{}).Kind() {
		return record, nil
	}

	closing, err := meeting.Continue(open, []meeting.Body{meeting.Closed{Draft: true}}, last.At, last.Seat)
	if err != nil {
		return nil, err
	}
	closed := slices.Concat(open, closing)
	m, err := meeting.Fold(closed)
	if err != nil {
		return nil, err
	}

	signing, err := meeting.Continue(closed, paper.Sign(m), last.At, last.Seat)
	if err != nil {
		return nil, err
	}
	return append(closed, signing...), nil
}
