package demo

import (
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// Step is the payload of one event of a demo meeting, and the time at which it
// occurred.
type Step struct {
	At   time.Time
	Body meeting.Body
}

// Setup returns the initial settings from which the demo conference is created.
func (c Conference) Setup() meeting.Setup {
	return Record(c.ID()).steps()[0].Body.(meeting.Created).Setup
}

// course returns everything that happens in the demo conference after its
// creation, as event payloads with their times, in order. They can be recorded
// in a meeting created from [Conference.Setup].
func (c Conference) course() []Step { return Record(c.ID()).steps()[1:] }

// steps returns the payload and time of each event of the demo r, starting with
// its creation. It omits the fields that the meeting fills in itself. An award
// that draws on an earlier one keeps them, because its marks follow the stored
// order of its candidates, which is by votes.
func (r Record) steps() []Step {
	events, err := r.Finished()
	if err != nil {
		panic(err) // the record is embedded, so this is a bug
	}

	steps, isDrawn := make([]Step, len(events)), map[meeting.ID]bool{}
	for i, e := range events {
		body, err := meeting.DecodeBody(e)
		if err != nil {
			panic(err)
		}
		if created, ok := body.(meeting.Created); ok {
			for _, election := range created.Elections {
				isDrawn[election.ID] = election.From != ""
			}
		}
		if opened, ok := body.(meeting.RoundOpened); ok && opened.Election != "" && !isDrawn[opened.Election] {
			opened.Rule, opened.Candidates = nil, nil // the meeting fills these in
			body = opened
		}
		steps[i] = Step{At: e.Occurred, Body: body}
	}
	return steps
}

// Setup returns the initial settings of the Vietnamese demo conference. See
// [Conference.Setup].
func Setup() meeting.Setup { return Conference(lang.Vietnamese).Setup() }

// Course returns the event payloads of the Vietnamese demo conference after its
// creation. See [Conference.course].
func Course() []Step { return Conference(lang.Vietnamese).course() }
