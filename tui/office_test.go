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
	"thuky/tui/internal/teatest"
)

// machine is one of several that write one record, as they do on a cluster, with its program.
type machine struct {
	*story.Story
	at *seat
}

// seat is the desk as a machine has it.
type seat struct {
	*story.Desk
	name  string
	clock time.Duration // how far its clock is behind

	read map[string][]byte // the settings, as it knows them

	lose bool // the next answer: it is written, and reported as not
	deaf bool // it hears nothing
	away error
}

var errAway = errors.New("the cable is out")

// share has these machines in a meeting on which this has happened.
func share(t *testing.T, bodies []meeting.Body, names ...string) []*machine {
	t.Helper()
	d, clock := story.NewDesk(), &story.Watch{}
	d.Shelve(t, clock, bodies...)
	var all []*machine
	for _, name := range names {
		all = append(all, enter(t, clock, &seat{Desk: d, name: name}))
	}
	return all
}

func enter(t *testing.T, clock *story.Watch, at *seat, options ...func(*tui.Options)) *machine {
	t.Helper()
	at.read = map[string][]byte{}
	opts := tui.Options{Now: clock.Now, Theme: "dark", Meeting: story.ID, Others: at}
	for _, option := range options {
		option(&opts)
	}
	s := &story.Story{T: t, Desk: at.Desk, Watch: clock}
	s.Run(at, opts)
	return &machine{s, at}
}

func (s *seat) Append(id string, e meeting.Event, drafts ...string) error {
	return s.write(id, []meeting.Event{e}, func() error { return s.Desk.Append(id, e, s.own(drafts)...) })
}

func (s *seat) Import(id string, events []meeting.Event) error {
	return s.write(id, events, func() error { return s.Desk.Import(id, events) })
}

// write adds events where they follow what is there.
func (s *seat) write(id string, events []meeting.Event, do func() error) error {
	record, err := s.Desk.Events(id)
	if s.away != nil || err != nil {
		return errors.Join(s.away, err)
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
	if err := do(); err != nil || !s.lose {
		return err
	}
	s.lose, s.away = false, errAway
	return errAway
}

func (s *seat) own(keys []string) []string {
	keys = slices.Clone(keys)
	for i := range keys {
		keys[i] += "@" + s.name
	}
	return keys
}

func (s *seat) Events(id string) ([]meeting.Event, error) {
	if s.away != nil {
		return nil, s.away
	}
	return s.Desk.Events(id)
}

func (s *seat) SaveDraft(id, key string, value []byte) error {
	if s.away != nil {
		return s.away
	}
	return s.Desk.SaveDraft(id, key+"@"+s.name, value)
}

func (s *seat) Draft(id, key string) ([]byte, error) { return s.Desk.Draft(id, key+"@"+s.name) }

func (s *seat) Setting(key string) ([]byte, error) {
	value, err := s.Desk.Setting(key)
	s.read[key] = value
	return value, err
}

func (s *seat) SaveSetting(key string, value []byte) error {
	if now, err := s.Desk.Setting(key); err != nil || !bytes.Equal(now, s.read[key]) {
		return errors.Join(meeting.ErrChain, err)
	}
	s.read[key] = value
	return s.Desk.SaveSetting(key, value)
}

func (s *seat) Notices() []error { return nil }

func (s *seat) Machine() string { return s.name }

func (s *seat) Behind() time.Duration { return s.clock }

func (s *seat) Follow(ctx context.Context, id string, after uint64) (next func() ([]meeting.Event, error)) {
	var away error
	return func() ([]meeting.Event, error) {
		news := s.Records[id][after:]
		switch {
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case !errors.Is(s.away, away):
			away = s.away
			return nil, away
		case s.deaf || away != nil || len(news) == 0:
			panic(teatest.ErrWouldBlock)
		}
		after += uint64(len(news))
		return news, nil
	}
}
