package projector

import (
	"thuky/meeting"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
)

// The automatic slide of a result names all its winners. While the chair reads them out, the
// room view must therefore not fall back to it.

// WithholdsWinners reports whether the chosen slide is a result whose winners the secretary has
// yet to finish revealing.
func (p *Projector) WithholdsWinners(m *meeting.Meeting) bool {
	return p.chosenReveal().IsUnfinished(m)
}

func (p *Projector) chosenReveal() roomview.Reveal {
	return roomview.Reveal{Vote: p.Choice().Scene.ID, WinnersRead: p.Choice().WinnersRead}
}

// Reveal returns the reading of winners that the secretary began last. It outlasts other slides.
// Every display and the control strip must hide what [roomview.Reveal.Unread] returns.
func (p *Projector) Reveal(m *meeting.Meeting) roomview.Reveal {
	if p.WithholdsWinners(m) || p.Choice().Scene.ID == p.privacy.Reveal.Vote {
		return p.chosenReveal()
	}
	return p.privacy.Reveal
}

// followReading remembers an unfinished reading of winners, because an undo may return to it. It ends
// a finished one once its vote is no longer the one on the secretary's screen.
func (p *Projector) followReading(m *meeting.Meeting, onScreen meeting.ID) {
	choice := p.Choice()
	p.privacy.Reveal = p.Reveal(m)
	if !p.privacy.Reveal.IsUnfinished(m) {
		p.privacy.Reveal = roomview.Reveal{}
	}

	isPassed := p.privacy.Reveal.IsOvertaken(m) && choice.VisibleScene(m).ID != p.privacy.Reveal.Vote
	isOver := isPassed || (!p.WithholdsWinners(m) && onScreen != choice.Scene.ID)
	if choice.WinnersRead != 0 && isOver {
		p.ShowScene(m, ui.ShowScene{})
	}
}

// resumeReading returns to an unfinished reading after another slide, such as a break, unless
// the meeting has moved on.
func (p *Projector) resumeReading(m *meeting.Meeting) {
	result := roomview.Scene{Kind: roomview.Result, ID: p.privacy.Reveal.Vote}
	if result.ID == "" || p.Choice().Scene == result {
		return
	}
	decision := roomview.Scene{Kind: roomview.Decision, ID: result.ID}
	if visible := p.Choice().VisibleScene(m); visible == result || visible == decision {
		p.ShowScene(m, ui.ShowScene{Scene: result, WinnersShown: p.privacy.Reveal.WinnersRead})
	}
}
