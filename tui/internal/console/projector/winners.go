package projector

import (
	"thuky/meeting"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
)

// The automatic slide of a result names all its winners. While the chair reads them out, the
// room view must therefore not fall back to it.

// WithholdsWinners reports whether the secretary has yet to finish revealing the winners of a vote.
// That stays true if she undoes or reopens the result, because it may be declared again.
func (p *Projector) WithholdsWinners(m *meeting.Meeting) bool {
	read, r := p.Choice().WinnersRead, m.Round(p.Choice().Scene.ID)
	if r == nil || read == 0 {
		return false
	}
	winners := len(roomview.DeclaredWinners(r))
	return r.State == meeting.Open || (winners > 0 && read <= winners)
}

// followReading remembers an unfinished reading of winners. It ends a finished one once its
// vote is no longer the one on the secretary's screen.
func (p *Projector) followReading(m *meeting.Meeting, onScreen meeting.ID) {
	choice := p.Choice()
	if p.WithholdsWinners(m) {
		p.privacy.Reveal = roomview.Reveal{Vote: choice.Scene.ID, WinnersRead: choice.WinnersRead}
		return
	}
	if choice.Scene.ID == p.privacy.Reveal.Vote {
		p.privacy.Reveal = roomview.Reveal{}
	}
	if choice.WinnersRead != 0 && onScreen != choice.Scene.ID {
		p.ShowScene(m, ui.ShowScene{})
	}
}

// resumeReading returns to an unfinished reading after another slide, such as a break, unless
// the meeting has moved on.
func (p *Projector) resumeReading(m *meeting.Meeting) {
	result := roomview.Scene{Kind: roomview.Result, ID: p.privacy.Reveal.Vote}
	if result.ID != "" && p.Choice().Scene != result && p.Choice().VisibleScene(m) == result {
		p.ShowScene(m, ui.ShowScene{Scene: result, WinnersShown: p.privacy.Reveal.WinnersRead})
	}
}
