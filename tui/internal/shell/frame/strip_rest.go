package frame

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/tui/internal/console/keyhelp"
	"thuky/tui/internal/console/nextstep"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// isStripAtRest reports whether the secretary has nothing to enter or read in the strip with the given content.
func (s *Snapshot) isStripAtRest(content widget.ControlStrip) bool {
	m := s.Screens.Meeting()
	vote := s.Screens.ShownVote(m)
	hasRollToCall := ui.OrZero(m.RunningItem()).Part == meeting.RollCall ||
		s.Room.Choice().VisibleScene(m).Kind == roomview.RollCall
	callsRoll := s.Screens.Shows(ui.AttendanceScreen) && hasRollToCall
	awaitsParagraph := s.Screens.IsTakingMinutes() && s.Screens.IsEditingMinutes() && s.Screens.Editor.IsOnBlankLine()
	switch {
	case content.Input != nil && !awaitsParagraph, content.Alert != "", len(content.Message) > 0,
		s.Dialogs.Top() != nil,
		callsRoll, vote != nil && vote.State == meeting.Open, s.Room.Strip().IsAwake(s.Now):
		return false
	}
	_, status := s.statusText()
	_, warning := s.SystemWarning()
	return status == "" && warning == "" && !s.Storage.HasFailed
}

// restingRow returns the only row of a strip at rest. It says where typed text goes, if that
// fits beside the next step.
func (s *Snapshot) restingRow(c *ui.Context) string {
	margin := c.W / 20
	typing, step := strings.Repeat(" ", margin)+s.typingHint(c)+"  ", s.restingHint(c)
	if widget.Width(typing)+widget.Width(step) > c.W-margin {
		return widget.FitRight(step, c.W-margin)
	}
	return widget.JoinLeftRight(typing, step, c.W-margin)
}

// restingHint returns the hint of a strip at rest: the next step without its subject, after
// the key for any further page.
func (s *Snapshot) restingHint(c *ui.Context) string {
	label := s.Secrets.StepLabelForAudience(c, tactfulStep(c, s.NextStep(c)))
	step, _, _ := strings.Cut(c.T(label), ": ")
	namesSpeaker := func(s *meeting.Speech) bool { return strings.Contains(step, s.Speaker) }
	namesGuest := func(g meeting.Guest) bool { return strings.Contains(step, g.Person.Called()) }
	if slices.ContainsFunc(c.Meeting.Speeches, namesSpeaker) || slices.ContainsFunc(c.Meeting.Guests, namesGuest) {
		step = c.T(text.StripNextSpeaker)
	}
	return widget.JoinCells(s.nextPageHint(), keyhelp.Name(nextstep.Keys[0]), text.Capitalise(step))
}

// tactfulStep returns step, with a neutral name if its own would tell a speaker that their
// speech is to end.
func tactfulStep(c *ui.Context, step ui.Action) ui.Action {
	if speech := c.Meeting.Speaking(); speech != nil && strings.Contains(c.T(step.Name), speech.Speaker) {
		step.Name = text.StripNext
	}
	return step
}

var stylePattern = lazy.Regexp("\x1b\\[[0-9;:]*m")

// quietly returns hints in the faint style of f, in place of their own styles.
func quietly(f widget.Frame, hints string) string {
	return f.Theme.Dim.Render(stylePattern().ReplaceAllString(hints, ""))
}
