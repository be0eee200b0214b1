package roomview

import (
	"encoding/json"
	"time"

	"thuky/meeting"
)

// Sight is how much the hall sees of a secret count.
type Sight string

// The sights. All but the first seal the round, which its record keeps.
const (
	EveryPaper Sight = ""
	PapersOnly Sight = "number"
	NothingYet Sight = "nothing"
)

// Privacy is what the secretary has chosen for the hall, and how her own terminal serves it where the hall sees that: by itself, or
// as a projector's mirror. The hall's picture then covers the console, and what is private on it.
type Privacy struct {
	Choice  Choice
	Sight   Sight // as it was chosen last
	One     bool  // there is one screen only: it shows the hall what holds its eyes
	Asked   bool  // whether that is so has been said
	covered bool  // F9: the hall's picture covers the console
	slide   bool  // F12 was pressed here: the title slide covers it
	lifted  Scene // the scene that was taken off again
	read    any   // what is private, and was uncovered nevertheless
	Refused bool  // a key came while the title slide stood, and was not taken
}

// Console is what is on a console, as far as it matters to the hall.
type Console struct {
	Scene   Scene // what the hall is to see
	Private any   // what is not for the hall; nil where there is nothing
	Window  bool  // the hall has a window of its own
}

// Covers reports whether the terminal shows the hall's picture. What opens under it waits there until it is uncovered.
func (p *Privacy) Covers(c Console) bool {
	return p.Slides(c) || p.covered || p.One && (p.holds(c.Scene) && c.Scene != p.lifted || p.Guards(c))
}

// holds reports whether the one screen belongs to the hall: something holds its eyes, or was chosen for it.
func (p *Privacy) holds(s Scene) bool { return s.Clears() || s == p.Choice.Scene }

// Guards reports whether the one screen is covered because of what would be seen on it.
func (p *Privacy) Guards(c Console) bool { return p.One && c.Private != nil && c.Private != p.read }

// Slides reports whether the title slide stands on this terminal: where there is no other that the hall sees.
func (p *Privacy) Slides(c Console) bool { return p.slide && p.Choice.Hidden && p.mirrored(c) }

// Refuses reports whether a key or a paste is not taken: the title slide stands on this terminal.
func (p *Privacy) Refuses(c Console) bool {
	p.Refused = p.Slides(c)
	return p.Refused
}

// mirrored reports whether the hall sees this terminal, as far as can be known: it has no window of its own.
func (p *Privacy) mirrored(c Console) bool { return p.One || !c.Window }

// Turn is F9: the terminal shows the hall's picture, or the console again.
func (p *Privacy) Turn(c Console) {
	switch {
	case p.Covers(c):
		p.covered, p.slide, p.lifted, p.read = false, false, c.Scene, c.Private
	case p.One && (p.lifted != Scene{} && p.holds(c.Scene) || p.read != nil):
		p.lifted, p.read = Scene{}, nil
	default:
		p.covered = true
	}
}

// Hide is F12: the title slide stands before everything, at once. Pressed again, what was there comes back. Where F9 has
// uncovered the console since, it is the slide that comes back.
func (p *Privacy) Hide(c Console) {
	p.Choice.Hidden = !p.Choice.Hidden || p.mirrored(c) && !p.slide
	p.slide, p.Refused = p.Choice.Hidden, false
}

// SetOne says whether there is one screen only.
func (p *Privacy) SetOne(one bool) { p.One, p.Asked, p.lifted, p.read = one, true, Scene{}, nil }

// Follow lets the hall's picture come up again once the one has passed that was taken off, or what was uncovered.
func (p *Privacy) Follow(c Console) {
	if p.lifted != c.Scene {
		p.lifted = Scene{}
	}
	if p.read != c.Private {
		p.read = nil
	}
}

// Public is what the hall is shown: nothing of what waits behind the title slide.
func (p *Privacy) Public() Choice {
	if p.Choice.Hidden {
		return Choice{Hidden: true}
	}
	return p.Choice
}

// kept is what is kept of it for the next start.
type kept struct {
	Choice
	Cover bool `json:"cover,omitempty"`
}

// Save gives what is kept for the next start; empty where there is nothing.
func (p *Privacy) Save() string {
	k := kept{p.Choice, p.covered}
	if k == (kept{}) {
		return ""
	}
	raw, err := json.Marshal(k)
	if err != nil { // made of texts and times: there is nothing that cannot be written
		return ""
	}
	return string(raw)
}

// Resume takes up what was saved. What a later version has written is passed over: the hall then follows the meeting.
func (p *Privacy) Resume(raw string) {
	var k kept
	if raw != "" && json.Unmarshal([]byte(raw), &k) != nil {
		k = kept{}
	}
	*p = Privacy{Choice: k.Choice, Sight: p.Sight, One: p.One, Asked: p.Asked, covered: k.Cover, slide: k.Hidden}
}

// Seated reports whether the hall is taken to be there: while the meeting runs, from shortly before it is to begin, and
// until shortly after it was adjourned.
func Seated(m *meeting.Meeting, now time.Time) bool {
	const come, gone = time.Hour, 15 * time.Minute
	switch m.Phase() {
	case meeting.Planned:
		until := m.Info.Start.Sub(now)
		return until <= come && until > -24*time.Hour
	case meeting.Ended:
		return now.Sub(m.Adjourned) <= gone
	}
	return true
}
