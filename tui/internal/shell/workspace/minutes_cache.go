package workspace

import (
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/console/editorpane"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/editor/abbreviation"
	"thuky/tui/internal/parse/who"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/ui"
)

// A minutesCache holds results that are derived from the minutes.
type minutesCache struct {
	sections         ui.Memo[[]paper.Section]
	untidyLines      ui.Memo[int]
	shortNames       ui.Memo[int]
	abbreviations    *abbreviation.List // the list with which shortNames was counted
	lackingHonorific ui.Memo[[]meeting.Person]
}

// MinutesSections returns the sections of the open meeting's minutes, each with
// its passages of text. The result is cached until the meeting record changes.
func (w *Workspace) MinutesSections() []paper.Section {
	return w.cache.sections.Of(w.VisibleMeeting(), SectionsOf)
}

// SectionsOf returns the sections of the minutes of m, with all the warnings that the editor shows.
func SectionsOf(m *meeting.Meeting) []paper.Section {
	sections := paper.MinutesSections(m)
	editor.WarnOfDifferingActions(m, sections)
	return sections
}

// UntidyLineCount returns the number of lines of the minutes that tidying
// would change. The result is cached until the meeting record changes.
func (w *Workspace) UntidyLineCount(c *ui.Context) int {
	return w.cache.untidyLines.Of(w.Meeting(), func(*meeting.Meeting) int { return minutes.CountUntidyLines(c) })
}

// ShortNameCount is like [Workspace.UntidyLineCount] for the abbreviations that tidying would offer to
// write out. It also counts again if the secretary's list has changed.
func (w *Workspace) ShortNameCount(c *ui.Context) int {
	if w.cache.abbreviations != c.Abbreviations {
		w.cache.shortNames, w.cache.abbreviations = ui.Memo[int]{}, c.Abbreviations
	}
	count := func(*meeting.Meeting) int { return editorpane.CountShortNames(&c.Snapshot) }
	return w.cache.shortNames.Of(w.Meeting(), count)
}

// PeopleLackingHonorific returns the people whom the minutes would name
// without an honorific. The result is cached until the meeting record changes,
// because every frame needs it and a meeting may have thousands of members.
func (w *Workspace) PeopleLackingHonorific() []meeting.Person {
	return w.cache.lackingHonorific.Of(w.VisibleMeeting(), who.LackingHonorific)
}
