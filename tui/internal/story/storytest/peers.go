package storytest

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
	"thuky/tui/internal/story/teadriver"
)

// Machine is a running program that shares its records with others, as in a
// cluster.
type Machine struct {
	*story.Story
	Backend *PeerBackend
}

// PeerBackend is one machine's view of shared storage. It implements Backend
// and Peers, and can simulate network failures.
type PeerBackend struct {
	*story.Backend
	Name     string
	ClockLag time.Duration // how far its clock is behind

	settings map[string][]byte // the settings as last read

	LoseReply bool  // save the next write, but report an error
	Paused    bool  // deliver no remote events
	Outage    error // if set, the storage is unreachable
}

// ErrUnreachable is the error of a simulated network failure.
var ErrUnreachable = errors.New("the cable is out")

// StartMachines starts a machine for each name, all sharing a meeting made from
// bodies.
func StartMachines(t *testing.T, bodies []meeting.Body, names ...string) []*Machine {
	t.Helper()
	d, clock := story.NewBackend(), &story.Clock{}
	d.AddMeetings(t, clock, bodies...)
	var machines []*Machine
	for _, name := range names {
		machines = append(machines, StartMachine(t, clock, &PeerBackend{Backend: d, Name: name}))
	}
	return machines
}

// StartMachine starts the program on backend.
func StartMachine(t testing.TB, clock *story.Clock, backend *PeerBackend, options ...func(*tui.Options)) *Machine {
	t.Helper()
	backend.settings = map[string][]byte{}
	opts := tui.Options{Now: clock.Now, Theme: "dark", MeetingID: story.MeetingID, Peers: backend}
	for _, option := range options {
		option(&opts)
	}
	s := &story.Story{T: t, Backend: backend.Backend, Clock: clock}
	s.Run(backend, opts)
	return &Machine{s, backend}
}

// Append saves e if it continues the shared record.
func (s *PeerBackend) Append(id string, e meeting.Event, drafts ...string) error {
	return s.writeIfNext(id, []meeting.Event{e}, func() error {
		return s.Backend.Append(id, e, s.draftKeys(drafts)...)
	})
}

// Import saves events if they continue the shared record.
func (s *PeerBackend) Import(id string, events []meeting.Event) error {
	return s.writeIfNext(id, events, func() error { return s.Backend.Import(id, events) })
}

// writeIfNext calls store if events continue the stored record.
func (s *PeerBackend) writeIfNext(id string, events []meeting.Event, store func() error) error {
	record, err := s.Backend.Events(id)
	if s.Outage != nil || err != nil {
		return errors.Join(s.Outage, err)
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
	if err := store(); err != nil || !s.LoseReply {
		return err
	}
	s.LoseReply, s.Outage = false, ErrUnreachable
	return ErrUnreachable
}

// draftKeys returns keys with the machine's name appended, so that each machine
// has its own drafts.
func (s *PeerBackend) draftKeys(keys []string) []string {
	keys = slices.Clone(keys)
	for i := range keys {
		keys[i] += "@" + s.Name
	}
	return keys
}

// Events returns the shared record, or an error during an outage.
func (s *PeerBackend) Events(id string) ([]meeting.Event, error) {
	if s.Outage != nil {
		return nil, s.Outage
	}
	return s.Backend.Events(id)
}

// SaveDraft saves a draft for this machine alone.
func (s *PeerBackend) SaveDraft(id, key string, value []byte) error {
	if s.Outage != nil {
		return s.Outage
	}
	return s.Backend.SaveDraft(id, key+"@"+s.Name, value)
}

// Draft returns a draft of this machine.
func (s *PeerBackend) Draft(id, key string) ([]byte, error) {
	return s.Backend.Draft(id, key+"@"+s.Name)
}

// Setting returns a shared setting, and remembers the value for SaveSetting.
func (s *PeerBackend) Setting(key string) ([]byte, error) {
	value, err := s.Backend.Setting(key)
	s.settings[key] = value
	return value, err
}

// SaveSetting saves a shared setting, unless it has changed since this machine
// read it.
func (s *PeerBackend) SaveSetting(key string, value []byte) error {
	if now, err := s.Backend.Setting(key); err != nil || !bytes.Equal(now, s.settings[key]) {
		return errors.Join(meeting.ErrChain, err)
	}
	s.settings[key] = value
	return s.Backend.SaveSetting(key, value)
}

// Notices returns no notices.
func (s *PeerBackend) Notices() []error { return nil }

// Machine returns the machine's name.
func (s *PeerBackend) Machine() string { return s.Name }

// Behind returns the lag of the machine's clock.
func (s *PeerBackend) Behind() time.Duration { return s.ClockLag }

// Follow returns a function that yields new events, and reports when an outage
// starts or ends.
func (s *PeerBackend) Follow(ctx context.Context, id string, after uint64) (next func() ([]meeting.Event, error)) {
	var outage error
	return func() ([]meeting.Event, error) {
		events := s.Records[id][after:]
		switch {
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case !errors.Is(s.Outage, outage):
			outage = s.Outage
			return nil, outage
		case s.Paused || outage != nil || len(events) == 0:
			panic(teadriver.ErrWouldBlock)
		}
		after += uint64(len(events))
		return events, nil
	}
}
