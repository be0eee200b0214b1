package tui

import (
	"thuky/meeting"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/theme"
)

// roomState holds the content of the room view and the means of displaying it.
type roomState struct {
	roomview.Privacy // the chosen scene, and whether it covers the console

	strip     stripState
	pageTimer roomview.PageTimer
	sent      roomview.ViewState // the last state sent to the room window
	secrecy   confidentialityCache
	// noticeLifted is true if the secretary chose to show her console although it
	// is mirrored and the meeting has confidential text.
	noticeLifted bool

	// These fields outlast the open meeting.
	slides      *roomview.Renderer
	projector   projectorSetup
	slideChoice theme.Name // the colours chosen for slides; empty for the default
	pageAddress string     // where the second screen is served; empty if it is not
}

// restore prepares for a meeting that is being opened. draft is the value that was
// saved for it under roomChoiceDraftKey.
func (r *roomState) restore(draft string) {
	r.Restore(draft)
	r.secrecy, r.noticeLifted = confidentialityCache{}, false
	r.sent, r.pageTimer = roomview.ViewState{}, roomview.PageTimer{}
}

// setProjector switches to the projector setup p, without saving it.
func (r *roomState) setProjector(p projectorSetup) {
	r.projector = p
	r.SetMirrored(p == mirroredProjector)
}

// isServedToBrowser reports whether a browser on the second screen can show the room
// view.
func (r *roomState) isServedToBrowser() bool {
	return r.projector == secondScreen && r.pageAddress != ""
}

// showScene makes the room view show the requested scene instead of following the
// meeting m. A zero scene makes it follow the meeting again. If the secretary has
// forced the title slide, that slide still hides the scene.
func (r *roomState) showScene(m *meeting.Meeting, s ui.ShowScene) {
	next := roomview.Choice{}
	if s.Scene != (roomview.Scene{}) {
		next = roomview.PinScene(m, s.Scene)
		next.WinnersRead, next.Stage = s.WinnersShown, s.Stage
	}
	next.ForceSlide = r.Choice.ForceSlide
	r.Choice = next
}
