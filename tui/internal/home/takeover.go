package home

import (
	"errors"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/screen"
	"thuky/tui/internal/text"
)

// takeOver offers the files that may be handed over by another secretary.
func (l *List) takeOver() tea.Msg {
	records := l.records
	return tea.Cmd(func() tea.Msg {
		paths := records.HandoverFiles()
		return screen.Reply{Do: func(c *screen.Context) tea.Msg {
			take := func(path string) tea.Msg { return l.Take(path) }
			return screen.Open{Dialog: screen.PickFile(c, text.TakeOverPick, text.TakeOverPickNone, paths, take)}
		}}
	})
}

// Take takes a meeting from another computer. It goes on here until its minutes are signed; after that the next one is offered.
// What has come of it is said whatever else is open by then.
func (l *List) Take(path string) tea.Cmd {
	records := l.records
	return func() tea.Msg {
		id, err := records.TakeOver(path)
		var m *meeting.Meeting
		if id != "" {
			var unread error
			if m, unread = Fold(records, id); unread != nil {
				m, err = nil, unread
			}
		}
		return func(c *screen.Context) tea.Msg {
			if m == nil {
				said := text.Explain(c, err)
				return screen.Report{Line: said, Bad: true, Dialog: dialog.NewMessage(c.T(text.Failed), said)}
			}
			l.Know(id, m)
			if c.ID != "" { // another meeting was opened meanwhile
				return []tea.Msg{
					screen.LoadRules{}, screen.Report{Line: c.T(text.TakenOverTitle) + ": " + m.Info.Title},
				}
			}
			var before tea.Msg
			if errors.As(err, new(*meeting.ApartError)) { // one question is about both records
				before = screen.Close{Dialog: l.asked}
			}
			l.asked = l.taken(c, id, m, err)
			return []tea.Msg{screen.LoadRules{}, before, screen.Open{Dialog: l.asked}}
		}
	}
}

// taken asks what comes next. err is of what could not be taken.
func (l *List) taken(c *screen.Context, id string, m *meeting.Meeting, err error) dialog.Dialog {
	lines, last := []string{m.Info.Title, ""}, m.Head()
	recorded := text.RecordedLast
	if apart, ok := errors.AsType[*meeting.ApartError](err); ok {
		lines, recorded = append(lines,
			c.T(text.WentApart, screen.Recorded(c.Frame, m, apart.Shared), apart.There, apart.Here)), text.GoOnWith
	} else if err != nil { // something beside the record could not be taken
		lines = append(append(lines, strings.Split(text.ExplainAll(c, err), "\n")...), "")
	}
	if m.Signing.IsZero() {
		lines = append(lines, c.T(recorded, screen.Recorded(c.Frame, m, int(last.Seq))))
		on := Open{ID: id}
		if open := m.OpenRounds(); len(open) > 0 { // the other computer was in the middle of it
			on.Round = open[len(open)-1].ID
		}
		return dialog.NewConfirm(c.Clock, c.T(text.GoOnTitle), lines, c.T(text.GoOnHere), on)
	}
	lines = append(lines, c.T(text.TakenOver, last.Seq, last.Hash.Fingerprint()), "", c.T(text.TakenOverNext))
	return dialog.NewConfirm(c.Clock, c.T(text.TakenOverTitle), lines, c.T(text.AfterName), l.follow(id, c.NewID))
}
