package roomview

import (
	"encoding/json"
	"time"

	"thuky/meeting"
)

// A CountVisibility is how much of a secret count the audience sees.
type CountVisibility string

// The levels of visibility. All but EveryPaper seal the vote, which is stored
// in the meeting record.
const (
	EveryPaper           CountVisibility = ""
	PaperCountOnly       CountVisibility = "number"
	NothingUntilDeclared CountVisibility = "nothing"
)

// Privacy holds the secretary's choices for the room view. If the audience can
// see the secretary's terminal, directly or mirrored by a projector, Privacy
// also decides when the room view covers the console and its private content.
type Privacy struct {
	Choice       Choice
	Visibility   CountVisibility // the most recent choice
	SingleScreen bool            // the audience sees this terminal, so important scenes take it over
	covered      bool            // F9 has put the room view over the console
	slide        bool            // F12 on this terminal has put the title slide over the console
	dismissed    Scene           // the scene that the secretary dismissed with F9
	uncovered    any             // the private content that the secretary chose to uncover
	InputRefused bool            // the last input was ignored because the title slide was showing
}

// ConsoleState describes the secretary's console, as far as Privacy needs to
// know it.
type ConsoleState struct {
	Scene         Scene // the scene that the audience should see
	Private       any   // identifies content that the audience must not see; nil if none
	HasRoomWindow bool  // the room view has its own window
}

// CoversConsole reports whether the terminal shows the room view instead of the
// console. A dialog that opens meanwhile waits until the console is uncovered.
func (p *Privacy) CoversConsole(c ConsoleState) bool {
	sceneTakesOver := p.SingleScreen && p.claimsScreen(c.Scene) && c.Scene != p.dismissed
	return p.ShowsSlide(c) || p.covered || sceneTakesOver || p.HidesPrivateContent(c)
}

// claimsScreen reports whether s should fill a single screen, because it always
// takes over or because it is pinned.
func (p *Privacy) claimsScreen(s Scene) bool { return s.TakesOverScreen() || s == p.Choice.Scene }

// HidesPrivateContent reports whether a single screen is covered because the
// console shows private content.
func (p *Privacy) HidesPrivateContent(c ConsoleState) bool {
	return p.SingleScreen && c.Private != nil && c.Private != p.uncovered
}

// ShowsSlide reports whether the title slide covers this terminal. It does so
// only if the audience has no other screen.
func (p *Privacy) ShowsSlide(c ConsoleState) bool {
	return p.slide && p.Choice.ForceSlide && p.audienceSeesTerminal(c)
}

// RefuseInput reports whether a key or paste must be ignored because the title
// slide covers this terminal. It stores the result in p.InputRefused.
func (p *Privacy) RefuseInput(c ConsoleState) bool {
	p.InputRefused = p.ShowsSlide(c)
	return p.InputRefused
}

// audienceSeesTerminal reports whether the audience is assumed to see this
// terminal: in single-screen mode, or if the room view has no window of its
// own.
func (p *Privacy) audienceSeesTerminal(c ConsoleState) bool {
	return p.SingleScreen || !c.HasRoomWindow
}

// ToggleCover handles F9, which switches between the room view and the console.
func (p *Privacy) ToggleCover(c ConsoleState) {
	sceneDismissed := p.dismissed != Scene{} && p.claimsScreen(c.Scene)
	switch {
	case p.CoversConsole(c):
		p.covered, p.slide, p.dismissed, p.uncovered = false, false, c.Scene, c.Private
	case p.SingleScreen && (sceneDismissed || p.uncovered != nil):
		p.dismissed, p.uncovered = Scene{}, nil
	default:
		p.covered = true
	}
}

// ToggleSlide handles F12, which immediately replaces everything with the title
// slide, or restores the previous view. If F9 has uncovered the console since
// the last F12, the slide comes back instead.
func (p *Privacy) ToggleSlide(c ConsoleState) {
	consoleExposed := p.audienceSeesTerminal(c) && !p.slide
	p.Choice.ForceSlide = !p.Choice.ForceSlide || consoleExposed
	p.slide, p.InputRefused = p.Choice.ForceSlide, false
}

// SetSingleScreen turns single-screen mode on or off, and forgets anything that
// was dismissed or uncovered.
func (p *Privacy) SetSingleScreen(single bool) {
	p.SingleScreen = single
	p.dismissed, p.uncovered = Scene{}, nil
}

// ExpireDismissals forgets the dismissed scene and the uncovered private
// content once they are no longer current, so that the room view can cover the
// console again.
func (p *Privacy) ExpireDismissals(c ConsoleState) {
	if p.dismissed != c.Scene {
		p.dismissed = Scene{}
	}
	if p.uncovered != c.Private {
		p.uncovered = nil
	}
}

// PublicChoice returns the Choice to send to the room view. While the title
// slide is showing, it omits everything behind the slide.
func (p *Privacy) PublicChoice() Choice {
	if p.Choice.ForceSlide {
		return Choice{ForceSlide: true}
	}
	return p.Choice
}

// savedPrivacy is the part of Privacy that is stored for the next start.
type savedPrivacy struct {
	Choice
	Cover bool `json:"cover,omitempty"`
}

// Encode returns the state to store for the next start, or "" if there is none.
func (p *Privacy) Encode() string {
	saved := savedPrivacy{p.Choice, p.covered}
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
		SingleScreen: p.SingleScreen,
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
		return now.Sub(m.Adjourned) <= leaveAfter
	}
	return true
}
