package demo

import (
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// Step is something that happened at the conference, and when.
type Step struct {
	At   time.Time
	Body meeting.Body
}

// Setup is the conference before it begins.
func (c Conference) Setup() meeting.Setup {
	return Record(c.ID()).steps()[0].Body.(meeting.Created).Setup
}

// Course is the conference as it went, in order: every step may be entered into a Meeting set up by Planned.
func (c Conference) Course() []Step { return Record(c.ID()).steps()[1:] }

// steps are what was entered, from the set-up on.
func (r Record) steps() []Step {
	events, err := r.Finished()
	if err != nil {
		panic(err) // the record is part of the program
	}
	steps := make([]Step, len(events))
	for i, e := range events {
		body, err := meeting.DecodeBody(e)
		if err != nil {
			panic(err)
		}
		if opened, ok := body.(meeting.RoundOpened); ok && opened.Title != "" {
			opened.Rule, opened.Candidates = nil, nil // the meeting gives them
			body = opened
		}
		steps[i] = Step{At: e.Occurred, Body: body}
	}
	return steps
}

// Setup is the Vietnamese conference before it begins.
func Setup() meeting.Setup { return Conference(lang.Vietnamese).Setup() }

// Course is the Vietnamese conference as it went.
func Course() []Step { return Conference(lang.Vietnamese).Course() }
