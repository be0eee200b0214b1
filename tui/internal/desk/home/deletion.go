package home

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// deleteAction returns the action that deletes the selected meeting. The user
// must confirm, and a backup is made first.
func (l *List) deleteAction(c *ui.Context) ui.Action {
	act := ui.Action{Keys: []string{"delete"}, Command: text.DeleteName, Do: func() request.Request {
		return request.Batch{ui.Notify{Text: c.T(text.MeetingReading)}, request.Await(l.loadAndConfirmDeletion())}
	}}
	if l.focus != meetingsPane || l.selected().meeting == nil || l.selected().passage != nil {
		act.DisabledReason = ui.FixedReason(text.ErrNotOne)
	} else {
		act.Row = l.selected().meeting.Title
	}
	return act
}

// loadAndConfirmDeletion returns a command that loads the selected meeting and then
// asks for confirmation. A meeting that cannot be read is not deleted, because
// the user could not be told what would be lost.
func (l *List) loadAndConfirmDeletion() tea.Cmd {
	records, id := l.records, l.selected().meeting.ID
	return func() tea.Msg {
		m, err := LoadMeeting(records, id)
		ticks := 0
		if inBook := l.Shelf.Find(id); inBook != nil {
			ticks = inBook.Ticks()
		}
		return ui.Reply{Do: func(c *ui.Context) request.Request {
			f := c.Frame
			if err != nil {
				return request.Batch{
					ui.Notify{}, ui.OpenDialog{Dialog: dialog.NewMessage(f.T(text.Failed), text.Explain(f.Lang, err))},
				}
			}
			return request.Batch{ui.Notify{}, ui.OpenDialog{Dialog: l.deletionDialog(f, id, m, ticks)}}
		}}
	}
}

// deletionDialog returns a dialog that describes what deleting m would lose and
// asks for confirmation.
func (l *List) deletionDialog(f widget.Frame, id string, m *meeting.Meeting, ticks int) dialog.Dialog {
	lines := []string{
		m.Info.Title,
		f.T(text.DeleteState, m.Info.Year, f.T(text.States[string(m.Phase())])),
		"",
		f.T(text.DeleteLoses, summariseContents(f, m)),
		f.T(text.DeleteBackup, l.records.Path()),
		f.T(text.DeleteForGood),
	}
	if ticks > 0 {
		lines = slices.Insert(lines, 3, f.T(text.DeleteTicks, ticks))
	}
	yes := f.T(text.DeleteName.Label)
	return dialog.NewConfirm(yes+"?", lines, yes, l.deleteMeeting(f, id, m.Info.Title)).Guarded()
}

// summariseContents lists the numbers of events, ballot papers and decisions in m.
func summariseContents(f widget.Frame, m *meeting.Meeting) string {
	parts := []string{f.T(text.DeleteEvents, m.Head().Seq)}
	papers := 0
	for _, r := range m.Rounds {
		papers += len(r.Papers)
	}
	if papers > 0 {
		parts = append(parts, f.T(text.DeletePapers, papers))
	}
	if n := len(m.Decisions); n > 0 {
		parts = append(parts, f.T(text.DeleteDecided, n))
	}
	return strings.Join(parts, ", ")
}

// deleteMeeting returns a request that deletes a meeting in the background and
// blocks input until it finishes.
func (l *List) deleteMeeting(f widget.Frame, id, title string) request.Request {
	records, notice := l.records, dialog.NewBusyNotice(title, f.T(text.DeleteUnder))
	clerk := l.Clerk()
	run := func() tea.Msg {
		backup, err := "", clerk.PassOn(l.Shelf.Find(id))
		if err == nil {
			backup, err = records.Delete(id)
		}
		return ui.Reply{Dialog: notice, Do: func(*ui.Context) request.Request {
			return request.Batch{
				ui.CloseDialog{Dialog: notice}, ui.OpenDialog{Dialog: l.finishDeletion(f, id, title, backup, err)},
			}
		}}
	}
	return request.Batch{ui.OpenDialog{Dialog: notice}, request.Background(run)}
}

// finishDeletion removes a deleted meeting from the list and returns a message
// with the path of the backup and the commands that restore it. An empty backup
// means that nothing was deleted; the message then explains err.
func (l *List) finishDeletion(f widget.Frame, id, title, backup string, err error) dialog.Dialog {
	if backup == "" {
		return dialog.NewMessage(f.T(text.Failed), text.Explain(f.Lang, err))
	}
	l.stayInBookWithout(id)
	l.showOutline(slices.DeleteFunc(l.Meetings, func(s meeting.Summary) bool { return s.ID == id }))
	archive := id + ".jsonl"
	lines := []string{
		title, "", f.T(text.DeletedBackup), backup, "", f.T(text.DeletedBack),
		`thuky --db "` + backup + `" archive ` + id + " --out " + archive,
		`thuky --db "` + l.records.Path() + `" restore ` + archive,
	}
	return dialog.NewMessage(f.T(text.DeletedName), strings.Join(lines, "\n"))
}
