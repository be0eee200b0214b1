package command

import (
	"slices"
	"testing"
	"testing/synctest"

	"thuky/data"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// A writeLog is a real backend that lists the calls that save events.
type writeLog struct {
	data.Backend
	calls []string
}

func (w *writeLog) Append(id string, e meeting.Event, drafts ...string) error {
	w.calls = append(w.calls, "Append")
	return w.Backend.Append(id, e, drafts...)
}

func (w *writeLog) Import(id string, events []meeting.Event) error {
	w.calls = append(w.calls, "Import")
	return w.Backend.Import(id, events)
}

// TestPowerCut_LeavesValidDatabase shows that an Import saves all of its events or none.
func TestReplaceAll_IsOneImportIntoDatabase(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		bodies := append(story.Begun(5, 5), meeting.ItemBegun{Item: story.ItemID(3)},
			meeting.DecisionMade{ID: "d", Text: "Sửa kho Zeta"}, storytest.TypedText(story.ItemID(3), "Zeta bị dột."))
		l := newStickLaptop(t)
		l.must(l.backend.Import(story.MeetingID, story.Open(t, bodies).Backend.Records[story.MeetingID]))
		log := &writeLog{Backend: l.backend}
		opts := tui.Options{Now: l.Now, Theme: "dark", MeetingID: story.MeetingID, NoAnimation: true}
		l.ManualTimers(&opts)
		l.Run(log, opts)

		l.Show(ui.MinutesScreen).Press("ctrl+f", "Zeta", "tab", "Eta", "ctrl+a", "enter")

		m := l.savedMeeting(story.MeetingID)
		l.Assert(slices.Equal(log.calls, []string{"Import"}), "the writes are %v", log.calls)
		storytest.WantInDocument(t, paper.Minutes(m), "kho Eta", "Eta bị dột")
	})
}
