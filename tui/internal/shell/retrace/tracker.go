package retrace

import (
	"encoding/json"
	"slices"

	"thuky/tui/internal/widget/dialog"
)

// A Tracker keeps the [Path] to the open dialog. The zero value is on a screen, and knows no way from there.
type Tracker struct {
	path    Path
	end     dialog.Dialog // where path leads; nil for a screen
	pending Input         // the latest input, until Follow has seen its effect
	isSaved bool          // pending has started a save
}

// A Scene is the state of the application once the latest input has taken effect.
type Scene struct {
	Top     dialog.Dialog   // nil if no dialog is open
	Dialogs []dialog.Dialog // all that may return, even if a command has set them aside
	Seq     uint64          // see Path.Seq

	IsAside    bool // Top is not to be opened again; see dialog.Traits.IsOneOff
	IsNextStep bool // Top performs the next step

	Start func() Start            // returns the state for a path that begins now
	Draft func(key string) string // returns a saved draft
}

// IsAt reports whether the path ends at d, which is nil for a screen.
func (t *Tracker) IsAt(d dialog.Dialog) bool { return t.end == d }

// Begin starts a path on the screen.
func (t *Tracker) Begin(start Start) {
	*t = Tracker{path: Path{Start: start, Seq: t.path.Seq, Legs: []Leg{{}}}}
}

// Note remembers in, which the screen or dialog at the end of the path has just handled. isSaved
// is true if in has started a save.
func (t *Tracker) Note(in Input, isSaved bool) { t.pending, t.isSaved = in, isSaved }

// Lose forgets the way, because it cannot be repeated.
func (t *Tracker) Lose() { t.path.Legs, t.pending = nil, Input{} }

// HasPendingInput reports whether [Tracker.Follow] has yet to see the effect of the input from [Tracker.Note].
func (t *Tracker) HasPendingInput() bool { return t.pending != Input{} }

// TakePendingInput returns the arguments of [Tracker.Note], and forgets the input.
func (t *Tracker) TakePendingInput() (in Input, isSaved bool) {
	in, t.pending = t.pending, Input{}
	return in, t.isSaved
}

// Follow extends the path to the scene.
func (t *Tracker) Follow(now Scene) {
	in, hasInput := t.pending, t.HasPendingInput()
	hasRecorded := hasInput && t.isSaved && now.Seq != t.path.Seq
	t.pending, t.path.Seq = Input{}, now.Seq

	switch {
	case now.Top == t.end:
		if hasInput && !hasRecorded {
			t.path.add(in)
		}
	case now.IsAside && slices.Contains(now.Dialogs, t.end): // such as a private note above a form
	case now.Top == nil, now.IsAside:
		t.path.Legs, t.end = nil, nil
	case hasRecorded && now.IsNextStep: // such as the question that follows a count
		t.Begin(now.Start())
		t.path.add(Input{OpensStep: true, ThenKey: InputOf(dialog.KeyFromStep(now.Top)).Key})
		t.enter(now)
	case hasRecorded: // such as a picker that opens again for the next name
		t.path.Legs = t.path.Legs[:max(0, len(t.path.Legs)-1)]
		t.enter(now)
	case hasInput:
		t.path.add(in)
		t.enter(now)
	default: // such as a preview that appears once its file has been read
		t.path.Legs, t.end = nil, now.Top
	}
}

// enter starts the leg of the top dialog, unless the way is lost.
func (t *Tracker) enter(now Scene) {
	t.end = now.Top
	if len(t.path.Legs) == 0 {
		return
	}

	c := now.Top.Describe()
	t.path.Legs = append(t.path.Legs, Leg{Title: c.Title})
	if _, isKnown := t.path.Drafts[c.DraftKey]; c.DraftKey != "" && !isKnown {
		t.path.Drafts[c.DraftKey] = now.Draft(c.DraftKey)
	}
}

// BeforeMenu returns the path as it was before the open menu, for [Tracker.Return].
func (t *Tracker) BeforeMenu() Path {
	p := t.path.clone()
	if len(p.Legs) < 2 {
		return Path{}
	}

	p.Legs = p.Legs[:len(p.Legs)-1]
	leg := &p.Legs[len(p.Legs)-1]
	leg.Inputs = leg.Inputs[:len(leg.Inputs)-1] // the key that opened the menu
	return p
}

// Return continues the path p, which leads to d or to an earlier copy of d. d is nil for a screen.
func (t *Tracker) Return(p Path, d dialog.Dialog) {
	*t = Tracker{path: p, end: d}
	if d == nil || len(p.Legs) == 0 {
		t.Lose()
		return
	}
	t.path.Legs[len(p.Legs)-1].Title = d.Describe().Title
}

// Draft returns the path, encoded for [Decode]. It returns "" if no dialog is to return.
func (t *Tracker) Draft() string {
	if t.end == nil {
		return ""
	}

	p, c := t.path, t.end.Describe()
	if c.Typed == "" && t.end.Traits().LapsesOnRestart {
		return ""
	}

	p.Title, p.Typed, p.IsKept = c.Title, c.Typed, c.Typed != "" && c.DraftKey != "" && c.Draft != ""
	p.IsOnlyCopy = (c.Typed != "" || c.HasUndraftedInput) && !p.IsKept && !t.end.Traits().IsMenu
	encoded, _ := json.Marshal(p) // strings and numbers cannot fail
	return string(encoded)
}
