package story

import (
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// Skip skips the step whose dialog is open. If no dialog is open, it first opens that of the next step.
func (s *Story) Skip() *Story {
	s.T.Helper()
	controls := s.App.Controls()
	if controls.Dialog() == nil {
		s.Press("f4")
	}
	s.Assert(controls.Dialog() != nil, "the step has no dialog")

	s.Press("esc")
	if controls.Message() == controls.Frame().T(text.StepCancelled) {
		s.Choose(text.SkipOrPostpone).Press("enter")
	}
	return s
}

// Declare declares the result of the current vote. The question whether to declare may already be open.
func (s *Story) Declare() *Story {
	s.T.Helper()
	if _, isAsked := s.App.Controls().Dialog().(*dialog.Confirm); !isAsked {
		s.Press("ctrl+r", "enter")
	}
	return s.Press("enter")
}

// FinishItem finishes the running item, which must be selected on the agenda screen.
func (s *Story) FinishItem() *Story { s.T.Helper(); return s.Choose(text.ItemFinish) }
