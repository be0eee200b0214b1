package home

import (
	"slices"
	"strings"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// deleteAction deletes the meeting under the cursor, after its name has been typed and a backup made.
func (l *List) deleteAction(c *ui.Context) ui.Action {
	act := ui.Action{Keys: []string{"delete"}, Name: text.DeleteName, Do: func() request.Request {
		return request.Batch{ui.Notify{Text: c.T(text.MeetingReading)}, request.Background(l.readDoomed())}
	}}
	if l.at >= len(l.Meetings) {
		act.DisabledReason = ui.FixedReason(text.ErrNotOne)
	}
	return act
}

// readDoomed reads the meeting under the cursor, to say what would be lost with it. What cannot be read is not deleted: nobody could
// say what it is.
func (l *List) readDoomed() tea.Cmd {
	records, id := l.records, l.shown[l.at].ID
	return func() tea.Msg {
		m, err := Fold(records, id)
		return ui.Reply{Do: func(c *ui.Context) request.Request {
			f := c.Frame
			if err != nil {
				return request.Batch{
					ui.Notify{}, ui.OpenDialog{Dialog: dialog.NewMessage(f.T(text.Failed), text.Explain(f.Lang, err))},
				}
			}
			return request.Batch{ui.Notify{}, ui.OpenDialog{Dialog: l.askDeletion(f, id, m)}}
		}}
	}
}

// askDeletion says what will be lost, and asks for the name.
func (l *List) askDeletion(f widget.Frame, id string, m *meeting.Meeting) dialog.Dialog {
	lines := []string{
		m.Info.Title,
		f.T(text.DeleteState, m.Info.Year, f.T(text.States[string(m.Phase())])),
		"",
		f.T(text.DeleteLoses, losses(f, m)),
		f.T(text.DeleteBackup, l.records.Path()),
		f.T(text.DeleteForGood),
	}
	is := func(typed string) bool { return name.Equal(typed, m.Info.Title) || name.Equal(typed, m.Info.Cluster) }
	prompt, yes := f.T(text.DeletePrompt, m.Info.Cluster), f.T(text.DeleteName)
	return dialog.NewRetype(yes, lines, prompt, yes, is, f.T(text.DeleteWrong), l.delete(f, id, m.Info.Title))
}

// losses say what there is of a meeting.
func losses(f widget.Frame, m *meeting.Meeting) string {
	said := []string{f.T(text.DeleteEvents, m.Head().Seq)}
	papers := 0
	for _, r := range m.Rounds {
		papers += len(r.Papers)
	}
	if papers > 0 {
		said = append(said, f.T(text.DeletePapers, papers))
	}
	if n := len(m.Decisions); n > 0 {
		said = append(said, f.T(text.DeleteDecided, n))
	}
	return strings.Join(said, ", ")
}

// delete deletes a meeting; no key does anything until that has ended.
func (l *List) delete(f widget.Frame, id, title string) request.Request {
	records, notice := l.records, dialog.NewWorking(title, f.T(text.DeleteUnder))
	do := func() tea.Msg {
		backup, err := records.Delete(id)
		return ui.Reply{Dialog: notice, Do: func(*ui.Context) request.Request {
			return request.Batch{
				ui.CloseDialog{Dialog: notice}, ui.OpenDialog{Dialog: l.deleted(f, id, title, backup, err)},
			}
		}}
	}
	return request.Batch{ui.OpenDialog{Dialog: notice}, request.Background(do)}
}

// deleted takes the meeting off the list, and says where the backup is and how it brings the meeting back: see tui.Backend.
func (l *List) deleted(f widget.Frame, id, title, backup string, err error) dialog.Dialog {
	if backup == "" {
		return dialog.NewMessage(f.T(text.Failed), text.Explain(f.Lang, err))
	}
	l.set(slices.DeleteFunc(l.Meetings, func(s meeting.Summary) bool { return s.ID == id }))
	l.at = min(l.at, len(l.Meetings)+1)
	archive := id + ".jsonl"
	said := []string{
		title, "", f.T(text.DeletedBackup), backup, "", f.T(text.DeletedBack) + ":",
		`thuky --db "` + backup + `" archive ` + id + " --out " + archive,
		`thuky --db "` + l.records.Path() + `" restore ` + archive,
	}
	return dialog.NewMessage(f.T(text.DeletedName), strings.Join(said, "\n"))
}
