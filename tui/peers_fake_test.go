package tui_test

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/teatest"
)

// machine is a running program that shares its records with others, as in a
// cluster.
type machine struct {
	*story.Story
	backend *peerBackend
}

// peerBackend is one machine's view of shared storage. It implements Backend
// and Peers, and can simulate network failures.
type peerBackend struct {
	*story.Backend
	name     string
	clockLag time.Duration // how far its clock is behind

	settings map[string][]byte // the settings as last read

	loseReply bool  // save the next write, but report an error
	paused    bool  // deliver no remote events
	outage    error // if set, the storage is unreachable
}

var errUnreachable = errors.New("the cable is out")

// startMachines starts a machine for each name, all sharing a meeting made from
// bodies.
func startMachines(t *testing.T, bodies []meeting.Body, names ...string) []*machine {
	t.Helper()
	d, clock := story.NewBackend(), &story.Clock{}
	d.AddMeetings(t, clock, bodies...)
	var machines []*machine
	for _, name := range names {
		machines = append(machines, startMachine(t, clock, &peerBackend{Backend: d, name: name}))
	}
	return machines
}

// startMachine starts the program on backend.
func startMachine(t *testing.T, clock *story.Clock, backend *peerBackend, options ...func(*tui.Options)) *machine {
	t.Helper()
	backend.settings = map[string][]byte{}
	opts := tui.Options{Now: clock.Now, Theme: "dark", MeetingID: story.MeetingID, Peers: backend}
	for _, option := range options {
		option(&opts)
	}
	s := &story.Story{T: t, Backend: backend.Backend, Clock: clock}
	s.Run(backend, opts)
	return &machine{s, backend}
}

func (s *peerBackend) Append(id string, e meeting.Event, drafts ...string) error {
	return s.writeIfNext(id, []meeting.Event{e}, func() error {
		return s.Backend.Append(id, e, s.draftKeys(drafts)...)
	})
}

func (s *peerBackend) Import(id string, events []meeting.Event) error {
	return s.writeIfNext(id, events, func() error { return s.Backend.Import(id, events) })
}

// writeIfNext calls store if events continue the stored record.
func (s *peerBackend) writeIfNext(id string, events []meeting.Event, store func() error) error {
	record, err := s.Backend.Events(id)
	if s.outage != nil || err != nil {
		return errors.Join(s.outage, err)
	}
	var next meeting.Event
	for _, e := range events {
		if e.Seq == uint64(len(record))+1 {
			next = e
		}
	}
	if err := next.Follows(record[len(record)-1]); err != nil {
		return err
	}
	if err := store(); err != nil || !s.loseReply {
		return err
	}
	s.loseReply, s.outage = false, errUnreachable
	return errUnreachable
}

// draftKeys returns keys with the machine's name appended, so that each machine
// has its own drafts.
func (s *peerBackend) draftKeys(keys []string) []string {
	keys = slices.Clone(keys)
	for i := range keys {
		keys[i] += "@" + s.name
	}
	return keys
}

func (s *peerBackend) Events(id string) ([]meeting.Event, error) {
	if s.outage != nil {
		return nil, s.outage
	}
	return s.Backend.Events(id)
}

func (s *peerBackend) SaveDraft(id, key string, value []byte) error {
	if s.outage != nil {
		return s.outage
	}
	return s.Backend.SaveDraft(id, key+"@"+s.name, value)
}

func (s *peerBackend) Draft(id, key string) ([]byte, error) {
	return s.Backend.Draft(id, key+"@"+s.name)
}

func (s *peerBackend) Setting(key string) ([]byte, error) {
	value, err := s.Backend.Setting(key)
	s.settings[key] = value
	return value, err
}

func (s *peerBackend) SaveSetting(key string, value []byte) error {
	if now, err := s.Backend.Setting(key); err != nil || !bytes.Equal(now, s.settings[key]) {
		return errors.Join(meeting.ErrChain, err)
	}
	s.settings[key] = value
	return s.Backend.SaveSetting(key, value)
}

func (s *peerBackend) Notices() []error { return nil }

func (s *peerBackend) Machine() string { return s.name }

func (s *peerBackend) Behind() time.Duration { return s.clockLag }

func (s *peerBackend) Follow(ctx context.Context, id string, after uint64) (next func() ([]meeting.Event, error)) {
	var outage error
	return func() ([]meeting.Event, error) {
		events := s.Records[id][after:]
		switch {
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case !errors.Is(s.outage, outage):
			outage = s.outage
			return nil, outage
		case s.paused || outage != nil || len(events) == 0:
			panic(teatest.ErrWouldBlock)
		}
		after += uint64(len(events))
		return events, nil
	}
}
