package workspace

import (
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/ui"
)

// A minutesCache holds results that are derived from the minutes, each with the last event that it reflects.
type minutesCache struct {
	entries          []paper.Section
	entriesHead      meeting.Hash
	untidyLines      int
	untidyHead       meeting.Hash
	lackingHonorific []meeting.Person
	lackingHead      meeting.Hash
}

// MinutesSections returns the sections of the open meeting's minutes, each with
// its passages of text. The result is cached until the meeting record changes.
func (w *Workspace) MinutesSections() []paper.Section {
	if head := w.Meeting().Head().Hash; w.cache.entries == nil || w.cache.entriesHead != head {
		m := w.VisibleMeeting()
		w.cache.entries, w.cache.entriesHead = paper.MinutesSections(m), head
		editor.WarnOfDifferingActions(m, w.cache.entries)
	}
	return w.cache.entries
}

// UntidyLineCount returns the number of lines of the minutes that tidying
// would change. The result is cached until the meeting record changes.
func (w *Workspace) UntidyLineCount(c *ui.Context) int {
	if head := w.Meeting().Head().Hash; w.cache.untidyHead != head {
		w.cache.untidyLines, w.cache.untidyHead = minutes.CountUntidyLines(c), head
	}
	return w.cache.untidyLines
}

// PeopleLackingHonorific returns the people whom the minutes would name
// without an honorific. The result is cached until the meeting record changes,
// because every frame needs it and a meeting may have thousands of members.
func (w *Workspace) PeopleLackingHonorific() []meeting.Person {
	if head := w.Meeting().Head().Hash; w.cache.lackingHead != head {
		w.cache.lackingHonorific = w.VisibleMeeting().PeopleLackingHonorific()
		w.cache.lackingHead = head
	}
	return w.cache.lackingHonorific
}
