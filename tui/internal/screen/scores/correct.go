package scores

import "thuky/tui/internal/screen/ui"

// Subject implements [ui.SubjectScreen].
func (s *Screen) Subject(*ui.Context) ui.Subject {
	return ui.Subject{Scores: s.tabs.Index == rankingTab}
}
