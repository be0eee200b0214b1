package home

import (
	"errors"
	"strings"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/screen/history"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// takeOver offers the files that may be handed over by another secretary.
func (l *List) takeOver() request.Request {
	records := l.records
	return request.Background(func() tea.Msg {
		paths := records.HandoverFiles()
		return ui.Reply{Do: func(c *ui.Context) request.Request {
			take := func(path string) request.Request { return request.Background(l.Take(path)) }
			return ui.OpenDialog{Dialog: ui.FilePicker(c, text.TakeOverPick, text.TakeOverPickNone, paths, take)}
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
		return ui.WithContext(func(c *ui.Context) request.Request {
			if m == nil {
				said := text.Explain(c, err)
				return ui.Report{Line: said, IsError: true, Dialog: dialog.NewMessage(c.T(text.Failed), said)}
			}
			l.Know(id, m)
			if c.MeetingID != "" { // another meeting was opened meanwhile
				return request.Batch{
					ui.ReloadProfiles{}, ui.Report{Line: c.T(text.TakenOverTitle) + ": " + m.Info.Title},
				}
			}
			var before request.Request
			if errors.As(err, new(*meeting.ApartError)) { // one question is about both records
				before = ui.CloseDialog{Dialog: l.asked}
			}
			l.asked = l.taken(c, id, m, err)
			return request.Batch{ui.ReloadProfiles{}, before, ui.OpenDialog{Dialog: l.asked}}
		})
	}
}

// taken asks what comes next. err is of what could not be taken.
func (l *List) taken(c *ui.Context, id string, m *meeting.Meeting, err error) dialog.Dialog {
	lines, last := []string{m.Info.Title, ""}, m.Head()
	recorded := text.RecordedLast
	if apart, ok := errors.AsType[*meeting.ApartError](err); ok {
		lines, recorded = append(lines,
			c.T(text.WentApart, history.DescribeEvent(c.Frame, m, apart.Shared), apart.There, apart.Here)), text.GoOnWith
	} else if err != nil { // something beside the record could not be taken
		lines = append(append(lines, strings.Split(text.ExplainAll(c, err), "\n")...), "")
	}
	if m.Signing.IsZero() {
		lines = append(lines, c.T(recorded, history.DescribeEvent(c.Frame, m, int(last.Seq))))
		on := Open{ID: id}
		if open := m.OpenRounds(); len(open) > 0 { // the other computer was in the middle of it
			on.Round = open[len(open)-1].ID
		}
		return dialog.NewConfirm(c.Clock, c.T(text.GoOnTitle), lines, c.T(text.GoOnHere), on)
	}
	lines = append(lines, c.T(text.TakenOver, last.Seq, last.Hash.Fingerprint()), "", c.T(text.TakenOverNext))
	return dialog.NewConfirm(c.Clock, c.T(text.TakenOverTitle), lines, c.T(text.AfterName),
		request.Background(l.follow(id, c.NewID)))
}
