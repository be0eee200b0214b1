package input

import "time"

// A terminal reports no release of a key. A held key arrives once, again after a delay,
// and from then on at short intervals. Its first repeat looks like a deliberate press,
// so a repeated key is in doubt until the next repeats arrive or fail to.
const (
	// A held key first repeats after 250 to 1000 ms.
	minRepeatDelay, maxRepeatDelay = 200 * time.Millisecond, 1100 * time.Millisecond
	// It then repeats every 30 to 90 ms. Keys that are much closer were buffered.
	minRepeatInterval, maxRepeatInterval = 10 * time.Millisecond, 100 * time.Millisecond
	// releasePause ends a hold. A busy computer delivers the repeats unevenly.
	releasePause = 250 * time.Millisecond
	// These many short intervals prove that a key is still held. One does not, because a
	// tap that is delivered late shortens the interval after it.
	intervalsAfterDelay, intervalsWithoutDelay = 2, 8
	// A key that is let go after two repeats has only one interval. That counts as a hold
	// if it follows a whole delay, and is shorter than anybody can tap.
	minWholeDelay, minTapInterval = 240 * time.Millisecond, 60 * time.Millisecond
)

// A run is a series of presses of one key at short intervals. Either all are repeats of
// a held key, or none is.
type run struct {
	missing     int           // how many more short intervals prove a hold
	lastPause   time.Duration // before the latest press
	isShortHold bool          // the presses so far are the two repeats of a short hold
	isOver      bool          // no further press can join the run
}

// add adds a press that came after pause.
func (r *run) add(pause time.Duration) {
	isInterval := pause >= minRepeatInterval
	if isInterval {
		r.missing--
	}
	r.isShortHold = isInterval && pause < minTapInterval && r.lastPause >= minWholeDelay
	r.lastPause = pause
}

// hasRepeats reports whether the presses of r, which may be nil, are known to be repeats.
func (r *run) hasRepeats() bool { return r.isHeld() || (r != nil && r.isOver && r.isShortHold) }

// isHeld reports whether r, which may be nil, comes from a key that keeps repeating.
func (r *run) isHeld() bool { return r != nil && r.missing <= 0 }

// isInDoubt reports whether r, which may be nil, can still prove to be a held key.
func (r *run) isInDoubt() bool { return r != nil && !r.isOver && !r.isHeld() }

// A holdDetector divides key presses into runs.
type holdDetector struct {
	key string    // the last key to arrive
	at  time.Time // when it arrived
	run *run      // its run; nil if it cannot be a repeat
}

// arrive finds the run of a key press.
func (h *holdDetector) arrive(key string, now time.Time) {
	again, pause := key == h.key, now.Sub(h.at).Abs()
	h.key, h.at = key, now
	continues := (h.run.isHeld() && pause < releasePause) || (h.run.isInDoubt() && pause < maxRepeatInterval)
	if again && continues {
		h.run.add(pause)
		return
	}
	h.endDoubt()
	switch {
	case !again, pause < minRepeatInterval, pause >= maxRepeatDelay:
		h.run = nil
	case pause >= minRepeatDelay:
		h.run = &run{missing: intervalsAfterDelay, lastPause: pause}
	default:
		h.run = &run{missing: intervalsWithoutDelay}
	}
}

// endDoubt ends the run, and so settles whether its presses count.
func (h *holdDetector) endDoubt() {
	if h.run != nil {
		h.run.isOver = true
	}
}
