package meeting

import "time"

// NewSpeech holds the details of an entry in the speaker queue.
type NewSpeech struct {
	ID      ID     `json:"id"`
	Unit    ID     `json:"unit"`    // the member; empty for a guest
	Speaker string `json:"speaker"` // the name by which the speaker is called
	Topic   string `json:"topic"`
	Seconds int    `json:"seconds"` // the time limit; 0 for none
}

// Speech is an entry in the speaker queue and its progress.
type Speech struct {
	NewSpeech
	Item      ID        // the item during which it began
	Spans     []Span    // empty for a speech that was added afterwards
	Added     time.Time // when SpeechAdded recorded it, which is not when it was made
	Over      bool
	Withdrawn bool
	IsAddress bool   // see AddressMarked
	Note      string // a summary for the minutes
	Markup    bool   // Note uses the grammar of package markup
}

// WasMade reports whether the speech has begun or was added afterwards, and has
// not been withdrawn.
func (s *Speech) WasMade() bool { return (len(s.Spans) > 0 || s.Over) && !s.Withdrawn }

// SpeechState is the progress of a speech.
type SpeechState int

// The states of a speech.
const (
	SpeechQueuedUp SpeechState = iota
	SpeechRunning
	SpeechHeld // paused
	SpeechOver
	SpeechDropped // withdrawn
)

// State returns the progress of the speech.
func (s *Speech) State() SpeechState {
	switch n := len(s.Spans); {
	case s.Withdrawn:
		return SpeechDropped
	case s.Over:
		return SpeechOver
	case n == 0:
		return SpeechQueuedUp
	case s.Spans[n-1].To.IsZero():
		return SpeechRunning
	}
	return SpeechHeld
}

// Elapsed returns how long the speaker has spoken up to now, excluding pauses.
func (s *Speech) Elapsed(now time.Time) time.Duration { return totalDuration(s.Spans, now) }

// Limit returns the time limit, or 0 if there is none.
func (s *Speech) Limit() time.Duration { return time.Duration(s.Seconds) * time.Second }

// Speaking returns the speech that is in progress or paused, or nil if there is
// none.
func (m *Meeting) Speaking() *Speech {
	return findFunc(m.Speeches, func(s *Speech) bool { return s.State() == SpeechRunning || s.State() == SpeechHeld })
}

// lastSpeechTime returns the latest time at which a speech began, paused or
// ended. Speeches do not overlap, so the next one cannot begin earlier.
func (m *Meeting) lastSpeechTime() (end time.Time) {
	for _, s := range m.Speeches {
		end = latestTime(end, lastSpanTime(s.Spans))
	}
	return end
}

func (m *Meeting) findSpeech(id ID) *Speech { return findByID(m.Speeches, id) }

// SpeechQueued adds a speaker to the end of the queue.
type SpeechQueued struct {
	NewSpeech
}

// SpeechAdded records a speech that was made under an item but not recorded at
// the time. The speech is over, and has no times.
type SpeechAdded struct {
	NewSpeech
	Item ID `json:"item"`
}

// SpeechChanged corrects the speaker, the topic or the limit.
type SpeechChanged struct {
	NewSpeech
}

// SpeechMoved changes the order of the queue.
type SpeechMoved struct {
	Speech ID `json:"speech"`
	Before ID `json:"before"`
}

// SpeechBegun starts a speech, or resumes it after a pause.
type SpeechBegun struct {
	Speech ID `json:"speech"`
}

// SpeechPaused pauses a speech and its timer.
type SpeechPaused struct {
	Speech ID `json:"speech"`
}

// SpeechEnded ends a speech.
type SpeechEnded struct {
	Speech ID `json:"speech"`
}

// SpeechWithdrawn removes a speaker from the queue, or cancels a finished
// speech that was recorded by mistake.
type SpeechWithdrawn struct {
	Speech ID `json:"speech"`
}

// SpeechNoted replaces a speech's summary for the minutes. If Markup is set,
// the summary may contain lists and other formatting (see package markup), and
// is printed as typed. Otherwise it is plain text, as in version 1 of the
// event.
type SpeechNoted struct {
	Speech ID     `json:"speech"`
	Note   string `json:"note"`
	Markup bool   `json:"markup,omitempty"`
}

var (
	_ = registerEvent[SpeechQueued]()
	_ = registerEvent[SpeechAdded]()
	_ = registerEvent[SpeechChanged]()
	_ = registerEvent[SpeechMoved]()
	_ = registerEvent[SpeechBegun]()
	_ = registerEvent[SpeechPaused]()
	_ = registerEvent[SpeechEnded]()
	_ = registerEvent[SpeechWithdrawn]()
	_ = registerEvent[SpeechNoted]("speech-noted/2")
)

// Kind returns the name and version of the event in the record.
func (SpeechQueued) Kind() string { return "speech-queued/1" }

func (b SpeechQueued) check(m *Meeting, _ time.Time) error {
	return firstError(m.checkNewID(b.ID), m.checkSpeech(b.NewSpeech))
}

func (m *Meeting) checkSpeech(n NewSpeech) error {
	return firstError(
		checkNotBlank(n.Speaker),
		refuseIf(n.Unit != "" && m.Unit(n.Unit) == nil, ErrUnknown, n.Unit),
		refuseIf(n.Seconds < 0 || n.Seconds > 24*3600, ErrRange, n.Seconds),
	)
}

func (b SpeechQueued) apply(m *Meeting, _ Event) {
	m.Speeches = append(m.Speeches, &Speech{NewSpeech: b.NewSpeech})
}

// Kind returns the name and version of the event in the record.
func (SpeechAdded) Kind() string { return "speech-added/1" }

func (b SpeechAdded) check(m *Meeting, at time.Time) error {
	return firstError(
		m.checkBegun(at), m.checkNewID(b.ID), m.checkSpeech(b.NewSpeech), errorOf(requireByID(m.Items, b.Item)),
	)
}

func (b SpeechAdded) apply(m *Meeting, e Event) {
	m.Speeches = append(m.Speeches, &Speech{NewSpeech: b.NewSpeech, Item: b.Item, Added: e.Occurred, Over: true})
}

// Kind returns the name and version of the event in the record.
func (SpeechChanged) Kind() string { return "speech-changed/1" }

func (b SpeechChanged) check(m *Meeting, _ time.Time) error {
	s, err := requireByID(m.Speeches, b.ID)
	if err != nil {
		return err
	}
	return firstError(m.checkSpeech(b.NewSpeech), refuseIf(s.NewSpeech == b.NewSpeech, ErrNoChange))
}

func (b SpeechChanged) apply(m *Meeting, _ Event) { m.findSpeech(b.ID).NewSpeech = b.NewSpeech }

// Kind returns the name and version of the event in the record.
func (SpeechMoved) Kind() string { return "speech-moved/1" }

func (b SpeechMoved) check(m *Meeting, _ time.Time) error {
	s, err := requireByID(m.Speeches, b.Speech)
	if err != nil {
		return err
	}
	return firstError(s.checkQueued(), checkMove(m.Speeches, b.Speech, b.Before))
}

func (b SpeechMoved) apply(m *Meeting, _ Event) {
	m.Speeches = moveBefore(m.Speeches, b.Speech, b.Before)
}

// checkQueued returns an error unless the speech is still waiting in the queue.
func (s *Speech) checkQueued() error {
	st := s.State()
	return firstError(
		refuseIf(st == SpeechRunning || st == SpeechHeld, ErrSpeaking, s.Speaker),
		refuseIf(st != SpeechQueuedUp, ErrSpeechDone, s.Speaker),
	)
}

// Kind returns the name and version of the event in the record.
func (SpeechBegun) Kind() string { return "speech-begun/1" }

func (b SpeechBegun) check(m *Meeting, at time.Time) error {
	s, err := requireByID(m.Speeches, b.Speech)
	if err != nil {
		return err
	}
	if now := m.Speaking(); now != nil && (now != s || s.State() == SpeechRunning) {
		return refuse(ErrSpeaking, now.Speaker)
	}
	st := s.State()
	return firstError(
		m.checkRunning(at),
		refuseIf(st == SpeechOver || st == SpeechDropped, ErrSpeechDone, s.Speaker),
		checkNotBefore(at, m.lastSpeechTime()),
	)
}

func (b SpeechBegun) apply(m *Meeting, e Event) {
	s := m.findSpeech(b.Speech)
	s.Spans = append(s.Spans, Span{From: e.Occurred})
	if s.Item == "" {
		s.Item = m.currentItemID()
	}
}

// Kind returns the name and version of the event in the record.
func (SpeechPaused) Kind() string { return "speech-paused/1" }

func (b SpeechPaused) check(m *Meeting, at time.Time) error {
	s, err := requireByID(m.Speeches, b.Speech)
	if err != nil {
		return err
	}
	return firstError(
		refuseIf(s.State() != SpeechRunning, ErrNotSpeaking, s.Speaker),
		checkNotBefore(at, lastSpanTime(s.Spans)),
	)
}

func (b SpeechPaused) apply(m *Meeting, e Event) {
	s := m.findSpeech(b.Speech)
	s.Spans[len(s.Spans)-1].To = e.Occurred
}

// Kind returns the name and version of the event in the record.
func (SpeechEnded) Kind() string { return "speech-ended/1" }

func (b SpeechEnded) check(m *Meeting, at time.Time) error {
	s, err := requireByID(m.Speeches, b.Speech)
	if err != nil {
		return err
	}
	st := s.State()
	return firstError(
		refuseIf(st != SpeechRunning && st != SpeechHeld, ErrNotSpeaking, s.Speaker),
		checkNotBefore(at, lastSpanTime(s.Spans)),
	)
}

func (b SpeechEnded) apply(m *Meeting, e Event) {
	s := m.findSpeech(b.Speech)
	if last := &s.Spans[len(s.Spans)-1]; last.To.IsZero() {
		last.To = e.Occurred
	}
	s.Over = true
}

// Kind returns the name and version of the event in the record.
func (SpeechWithdrawn) Kind() string { return "speech-withdrawn/1" }

func (b SpeechWithdrawn) check(m *Meeting, _ time.Time) error {
	s, err := requireByID(m.Speeches, b.Speech)
	if err != nil {
		return err
	}
	if s.State() == SpeechOver {
		return nil
	}
	return s.checkQueued()
}

func (b SpeechWithdrawn) apply(m *Meeting, _ Event) { m.findSpeech(b.Speech).Withdrawn = true }

// Kind returns the name and version of the event in the record.
func (b SpeechNoted) Kind() string { return versionedKind("speech-noted", b.Markup) }

func (b SpeechNoted) check(m *Meeting, _ time.Time) error {
	s, err := requireByID(m.Speeches, b.Speech)
	if err != nil {
		return err
	}
	return refuseIf(s.Note == b.Note && (s.Markup == b.Markup || b.Note == ""), ErrNoChange)
}

func (b SpeechNoted) apply(m *Meeting, _ Event) {
	s := m.findSpeech(b.Speech)
	s.Note, s.Markup = b.Note, b.Markup
}
