package roomview

import (
	"encoding/json"
	"time"

	"thuky/meeting"
)

// A CountVisibility is how much of a secret count the audience sees.
type CountVisibility string

// The levels of visibility. Every level except EveryPaper hides the totals
// until the result is declared, and that fact is stored in the meeting record.
const (
	EveryPaper           CountVisibility = ""
	PaperCountOnly       CountVisibility = "number"
	NothingUntilDeclared CountVisibility = "nothing"
)

// Privacy holds the secretary's choices for the room view, and decides whether
// this terminal shows the room view or the console.
//
// The room view is a slide above a control strip. F9 switches to it and back.
// In mirrored mode it also appears by itself; see [Privacy.Follow].
type Privacy struct {
	Choice       Choice
	Visibility   CountVisibility // the most recent choice
	Mirrored     bool            // mirrored mode: the audience sees this terminal
	ShowsWriting bool            // in mirrored mode, the audience may read what the secretary writes
	InputRefused bool            // the last input was ignored because the title slide was showing
	covered      bool            // the room view is over the console
	slide        bool            // F12 on this terminal has put the title slide over everything
	lastScene    Scene           // the scene at the last call of Follow; zero without an audience

	// Reveal outlasts other slides, such as a break. It is zero once all winners are revealed.
	Reveal Reveal
}

// CoversConsole reports whether the terminal shows the room view or the title
// slide instead of the console. hasWindow is true if the room view also has a
// window of its own.
func (p *Privacy) CoversConsole(hasWindow bool) bool { return p.covered || p.ShowsSlide(hasWindow) }

// ShowsSlide reports whether the title slide fills this terminal, without a
// strip. It does so only if the audience has no other screen.
func (p *Privacy) ShowsSlide(hasWindow bool) bool {
	return p.slide && p.Choice.ForceSlide && p.audienceSeesTerminal(hasWindow)
}

// RefuseInput reports whether a key or paste must be ignored because the title
// slide fills this terminal. It stores the result in p.InputRefused.
func (p *Privacy) RefuseInput(hasWindow bool) bool {
	p.InputRefused = p.ShowsSlide(hasWindow)
	return p.InputRefused
}

// audienceSeesTerminal reports whether the audience is assumed to see this
// terminal. That is the case if a projector mirrors it, or if the room view has
// no window of its own.
func (p *Privacy) audienceSeesTerminal(hasWindow bool) bool { return p.Mirrored || !hasWindow }

// SetCovered shows the room view on this terminal, or else the secretary's
// interface. If a projector mirrors this terminal, it also turns
// off the title slide forced by F12, which would otherwise hide every later
// scene.
func (p *Privacy) SetCovered(covered bool) {
	p.covered, p.slide = covered, false
	if p.Mirrored {
		p.Choice.ForceSlide = false
	}
}

// ToggleSlide handles F12, which immediately replaces everything with the title
// slide, or restores the previous view. If F9 has been pressed since the last
// F12, the slide comes back instead.
func (p *Privacy) ToggleSlide(hasWindow bool) {
	exposed := p.audienceSeesTerminal(hasWindow) && !p.slide
	p.Choice.ForceSlide = !p.Choice.ForceSlide || exposed
	p.slide, p.InputRefused = p.Choice.ForceSlide, false
}

// SetMirrored sets whether a projector mirrors this terminal. Turning that
// off also switches from the room view back to the secretary's interface.
func (p *Privacy) SetMirrored(mirrored bool) {
	if p.Mirrored && !mirrored {
		p.covered = false
	}
	p.Mirrored, p.lastScene = mirrored, Scene{}
}

// Follow switches this terminal to the room view when the audience arrives and
// whenever the scene changes, if a projector mirrors the terminal. So if the
// secretary leaves the room view with F9 and forgets to return, the next slide
// brings it back. Call Follow after every update.
func (p *Privacy) Follow(m *meeting.Meeting, now time.Time) {
	if !p.Mirrored || !AudiencePresent(m, now) {
		p.lastScene = Scene{}
		return
	}
	choice := p.Choice
	choice.ForceSlide = false // a second F12 returns to the view before the first
	if scene := choice.VisibleScene(m); scene != p.lastScene {
		p.covered, p.lastScene = true, scene
	}
}

// PublicChoice returns the secretary's Choice as it may be sent to the
// audience's display. While the title slide is forced, the result omits the
// scene that the slide hides.
func (p *Privacy) PublicChoice() Choice {
	if p.Choice.ForceSlide {
		return Choice{ForceSlide: true}
	}
	return p.Choice
}

// savedPrivacy is the part of Privacy that is stored for the next start.
type savedPrivacy struct {
	Choice
	Cover   bool   `json:"cover,omitempty"`
	Writing bool   `json:"writing,omitempty"`
	Reveal  Reveal `json:"reveal,omitzero"`
}

// Encode returns the state to store for the next start, or "" if there is none.
func (p *Privacy) Encode() string {
	saved := savedPrivacy{p.Choice, p.covered, p.ShowsWriting, p.Reveal}
	if saved == (savedPrivacy{}) {
		return ""
	}
	raw, err := json.Marshal(saved)
	if err != nil { // cannot happen for strings and times
		return ""
	}
	return string(raw)
}

// Restore loads state from the result of Encode. It ignores data that it cannot
// parse, such as that of a later version; the room view then follows the
// meeting.
func (p *Privacy) Restore(raw string) {
	var saved savedPrivacy
	if raw != "" && json.Unmarshal([]byte(raw), &saved) != nil {
		saved = savedPrivacy{}
	}
	*p = Privacy{
		Choice:       saved.Choice,
		Visibility:   p.Visibility,
		Mirrored:     p.Mirrored,
		ShowsWriting: saved.Writing,
		Reveal:       saved.Reveal,
		covered:      saved.Cover,
		slide:        saved.ForceSlide,
	}
}

// AudiencePresent reports whether the audience is assumed to be in the room:
// from shortly before the planned start until shortly after the meeting closes.
func AudiencePresent(m *meeting.Meeting, now time.Time) bool {
	const arriveBefore, leaveAfter = time.Hour, 15 * time.Minute
	switch m.Phase() {
	case meeting.Planned:
		until := m.Info.Start.Sub(now)
		return until <= arriveBefore && until > -24*time.Hour
	case meeting.Ended:
		return now.Sub(m.ClosedAt) <= leaveAfter
	}
	return true
}
