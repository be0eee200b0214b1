package projector

import (
	"time"

	"thuky/meeting"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
)

// Choice returns what the secretary has selected for the room view.
func (p *Projector) Choice() roomview.Choice { return p.privacy.Choice }

// SetChoice replaces that selection.
func (p *Projector) SetChoice(r ui.SetRoomChoice) { p.privacy.Choice = r.Choice }

// CountVisibility returns how much of a secret count the room sees.
func (p *Projector) CountVisibility() roomview.CountVisibility { return p.privacy.Visibility }

// SetCountVisibility sets how much of a secret count the room sees, and returns a request that
// saves this for later counts.
func (p *Projector) SetCountVisibility(r ui.SetCountVisibility) request.Request {
	p.privacy.Visibility = r.Visibility
	return p.save(visibilitySetting, string(r.Visibility))
}

// ShowScene makes the room view show the requested scene instead of following the
// meeting m. A zero scene makes it follow the meeting again. If the secretary has
// forced the title slide, that slide still hides the scene.
func (p *Projector) ShowScene(m *meeting.Meeting, s ui.ShowScene) {
	next := roomview.Choice{}
	if s.Scene != (roomview.Scene{}) {
		next = roomview.PinScene(m, s.Scene)
		next.WinnersRead, next.Stage = s.WinnersShown, s.Stage
	}
	next.ForceSlide = p.privacy.Choice.ForceSlide
	p.privacy.Choice = next
}

// Picture returns the content of the slide.
func (p *Projector) Picture(c Context) roomview.Picture {
	l := c.Meeting.Info.Locale.Lang()
	if isTestSlide(c.Dialog) && !p.FillsTerminal() {
		return roomview.TestSlide(l, p.Colours(c))
	}
	return roomview.Describe(l, roomview.State{
		M: c.Meeting, Choice: p.Choice(), Visibility: p.CountVisibility(), Now: c.Now,
		Theme: p.Colours(c), Rehearsal: p.open.isRehearsal, Pages: &p.open.pages,
	})
}

// ShownSince returns when the slide appeared, by the meeting's clock.
func (p *Projector) ShownSince() time.Time { return p.open.pageTimer.Since }

// Work describes what the secretary is doing, as far as the slide follows it.
type Work struct {
	Vote            meeting.ID // the vote on the secretary's screen, if any
	Nominating      meeting.ID // the election or award whose nominees or ballot the top dialog asks for, if any
	Putting         string     // the words of the planned motion whose result the secretary is entering, if any
	ShowsMembers    bool       // the secretary has the list of members on her screen
	IsCorrecting    bool       // the secretary's screen shows the past, which the slide must not follow
	RehearsalEvents string     // see [roomview.ViewState]
}

// Follow brings the slide up to date on every display. Call it after each update.
func (p *Projector) Follow(c Context, work Work) error {
	p.window = c.Window

	m, choice := c.Meeting, &p.privacy.Choice
	if !work.IsCorrecting {
		p.followWork(m, work)
	}
	if p.lacksChosenText(m) || p.isChosenTextOver(m) { // it must not return unasked, as after an undo or a redo
		*choice = roomview.Choice{}
	}
	p.resumeReading(m)
	p.privacy.Follow(m, c.Now)
	p.strip.restOnNewSlide(m, *choice)
	p.strip.followAgenda(m)
	p.open.showsSecrets = p.open.showsSecrets && p.IsMirrored() && !p.CoversConsole(c.Dialog)
	p.open.pageTimer.Update(m, *choice, c.Now)
	return p.publish(c, roomview.ViewState{
		Choice: p.privacy.PublicChoice(), Visibility: p.CountVisibility(),
		Rehearsal: p.open.isRehearsal, RehearsalEvents: work.RehearsalEvents,
	})
}

// followWork chooses the slide that the secretary's work implies, if there is one.
func (p *Projector) followWork(m *meeting.Meeting, work Work) {
	p.followReading(m, work.Vote)
	p.privacy.Choice = p.Choice().WhileNominating(m, work.Nominating, p.Reveal(m)).
		WhileTakingAttendance(m, work.ShowsMembers).WhilePutting(m, work.Putting).WhileVoting(m, work.Vote)
}

// Label returns the header text that says which scene the audience
// sees. In mirrored mode, it also names the scene that the secretary has
// chosen and F9 would show.
func (p *Projector) Label(f widget.Frame, m *meeting.Meeting) string {
	choice, format := p.privacy.PublicChoice(), text.RoomSees
	if !p.IsMirrored() && !p.IsShownElsewhere() { // no other screen is known
		format = text.RoomWouldSee
	}
	shown := choice.VisibleScene(m)
	name := sceneName(f, m, shown)
	if shown.IsChosenText() || shown.Kind == roomview.Pledge {
		page := p.Picture(Context{Meeting: m}).PrintedPage()
		name = ui.JoinParts(name, widget.FormatPosition(page.Number-1, page.Of))
	}
	pinned := choice.Scene.Kind != "" && choice.Scene == shown && choice.WinnersRead == 0 && !choice.Implied
	switch {
	case p.IsMirrored() && pinned:
		return f.T(text.RoomSeesThis) + " · ■ F9 " + name
	case p.IsMirrored():
		return f.T(text.RoomSeesThis)
	case choice.ForceSlide || pinned:
		return "■ " + f.T(format, name)
	}
	return f.T(format, name)
}
