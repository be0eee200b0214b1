package story

import (
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// Skip skips the step whose dialog is open. If no dialog is open, it first opens that of the next step.
func (s *Story) Skip() *Story {
	s.T.Helper()
	if s.App.Controls().Dialog() == nil {
		s.Press("f4")
	}

	s.Assert(s.App.Controls().CanSkip(), "there is no Skip button")
	return s.Press(dialog.SkipKey)
}

// Declare declares the result of the current vote. The question whether to declare may already be open.
func (s *Story) Declare() *Story {
	s.T.Helper()
	if _, isAsked := s.App.Controls().Dialog().(*dialog.Confirm); !isAsked {
		s.Press("ctrl+r", "enter")
	}
	return s.Press(dialog.YesKey)
}

// FinishItem finishes the running item, which must be selected on the agenda screen.
func (s *Story) FinishItem() *Story {
	s.T.Helper()
	s.Find(s.App.Controls().Frame().T(text.ItemFinish.Label))
	return s
}
