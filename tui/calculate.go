package tui

import (
	"maps"
	"sync"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/paper"
	"thuky/tui/internal/ledger"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/workspace"
	"thuky/tui/internal/widget/request"
)

// A calculation is a [ui.Calculate] in progress.
type calculation struct {
	then request.Batch // follows its result, as when F4 tracks the dialog that it opens
}

// calculate runs r in the background, and then handles its result as if r had run at once. If the meeting
// has changed meanwhile, the result could overwrite that change. It then runs r again in the event loop, so
// that tellers who keep entering ballot papers cannot delay it for ever.
func (a *App) calculate(r ui.Calculate) tea.Cmd {
	snapshot, answered, isClicked := a.snapshotLater(), a.dialogs.Answered(), a.mouse.clicked
	id, head, rehearsal, device := a.ledger.ID, a.ledger.M.Head().Hash, a.rehearsal, a.eventSource("")
	again := ui.WithContext(func(c *ui.Context) request.Request { return r(&c.Snapshot) })

	started := &calculation{}
	finish := func(result request.Request) tea.Cmd {
		// Input stops waiting after a time, so the secretary may have left. A rehearsal has the meeting's ID.
		if a.ledger.M == nil || a.ledger.ID != id || a.rehearsal != rehearsal {
			return nil
		}
		if a.ledger.M.Head().Hash != head || a.hasUnsavedMinutes() {
			result = a.minutes.Save(a.screenContext(), again)
		}

		a.mouse.clicked = isClicked
		defer func() { a.mouse.clicked = false }()
		result = request.Batch{result, started.then}
		return a.trackResult(func() tea.Cmd {
			return a.dialogs.WithAnswered(answered, func() tea.Cmd { return a.handle(result) })
		})
	}

	a.calculation = started
	return a.read(func() tea.Msg {
		c := snapshot()
		result := r(c)
		var validated ledger.Validation
		if bodies := ui.RecordedBy(result); bodies != nil { // validating a correction replays the meeting
			validated = ledger.Validate(c.Meeting, ledger.Request{Bodies: bodies, At: c.Now, Device: device})
		}

		return request.Run(func() tea.Cmd {
			a.validated = validated
			defer func() { a.validated = ledger.Validation{} }()
			if a.calculation == started { // another may have begun after input stopped waiting
				a.calculation = nil
			}
			return a.saves.WhenIdle(request.Run(func() tea.Cmd { return finish(result) }))
		})
	})
}

// snapshotLater returns a function that builds the present snapshot in another goroutine. The result shares
// nothing that the event loop modifies.
func (a *App) snapshotLater() func() *ui.Snapshot {
	c := a.screenContext().Snapshot
	copyMeeting, drafts := c.Meeting.CopyLater(), maps.Clone(a.ledger.Drafts)
	return func() *ui.Snapshot {
		m := copyMeeting()
		c.Frame, c.Meeting, c.Draft = c.ForMeeting(m), m, func(key string) string { return drafts[key] }
		c.Entries = sync.OnceValue(func() []paper.Section { return workspace.SectionsOf(m) })
		return &c
	}
}
