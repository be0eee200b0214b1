package home

import (
	"errors"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/console/history"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// TakeOver returns a command that imports a meeting from a handover file
// written on another computer. It then offers to continue the meeting or, if
// its minutes are signed, to start the next one. The outcome is reported even
// if the user has opened something else in the meantime.
func (l *List) TakeOver(path string) tea.Cmd {
	records := l.records
	return func() tea.Msg {
		if imported, err := records.TakeOverBook(path); imported != nil || err != nil {
			return ui.WithContext(func(c *ui.Context) request.Request { return l.reportImportedBook(c, imported, err) })
		}

		id, err := records.TakeOver(path)
		var m *meeting.Meeting
		if id != "" {
			var loadErr error
			m, loadErr = LoadMeeting(records, id)
			if loadErr != nil {
				m, err = nil, loadErr
			}
		}

		return ui.WithContext(func(c *ui.Context) request.Request {
			if m == nil {
				return reportFailure(c, err)
			}

			l.UpdateMeeting(id, m)
			if c.MeetingID != "" { // The user has opened another meeting in the meantime.
				return request.Batch{
					ui.ReloadNamedRules{}, ui.Report{Line: c.T(text.TakenOverTitle) + ": " + m.Info.Title},
				}
			}

			var closePrevious request.Request
			if errors.As(err, new(*meeting.ApartError)) { // The new prompt covers both records.
				closePrevious = ui.CloseDialog{Dialog: l.takeOverPrompt}
			}
			l.takeOverPrompt = l.afterHandoverDialog(c, id, m, err)
			return request.Batch{ui.ReloadNamedRules{}, closePrevious, ui.OpenDialog{Dialog: l.takeOverPrompt}}
		})
	}
}

func reportFailure(c *ui.Context, err error) request.Request {
	message := text.Explain(c, err)
	return ui.Report{Line: message, IsError: true, Dialog: dialog.NewMessage(c.T(text.Failed), message)}
}

// reportImportedBook returns a request that shows the imported meetings and describes them.
// A non-nil err describes what could not be imported.
func (l *List) reportImportedBook(c *ui.Context, imported []meeting.ImportedCopy, err error) request.Request {
	if imported == nil {
		return reportFailure(c, err)
	}
	title, message := c.T(text.BookTakenOver), lang.Join(text.DescribeImportedBook(imported), "\n").In(c.Lang)
	if err != nil {
		message += "\n" + text.ExplainAll(c, err)
	}
	report := ui.Report{Line: title, IsError: err != nil, Dialog: dialog.NewMessage(title, message)}
	return request.Batch{ui.ReloadNamedRules{}, request.Await(l.readThen(report))}
}

// afterHandoverDialog returns the dialog that offers the next step after m has
// been imported from a handover file. A non-nil err means that two computers
// continued the meeting separately, or that part of the file could not be
// imported.
func (l *List) afterHandoverDialog(c *ui.Context, id string, m *meeting.Meeting, err error) dialog.Dialog {
	lines, last := []string{m.Info.Title, ""}, m.Head()
	recorded := text.RecordedLast
	if apart, ok := errors.AsType[*meeting.ApartError](err); ok {
		shared := history.DescribeEvent(c.Frame, m, apart.Shared)
		lines = append(lines, c.T(text.WentApart, shared, apart.There, apart.Here))
		recorded = text.GoOnWith
	} else if err != nil { // Something that accompanies the record failed to import.
		lines = append(append(lines, strings.Split(text.ExplainAll(c, err), "\n")...), "")
	}
	if m.Signing.IsZero() {
		lines = append(lines, c.T(recorded, history.DescribeEvent(c.Frame, m, int(last.Seq))))
		resume := OpenMeeting{ID: id}
		if open := m.OpenRounds(); len(open) > 0 { // A vote was in progress on the other computer.
			resume.Round = open[len(open)-1].ID
		}
		return dialog.NewConfirm(c.T(text.GoOnTitle), lines, c.T(text.GoOnHere), resume)
	}
	lines = append(lines, c.T(text.TakenOver, last.Seq, last.Hash.Fingerprint()), "", c.T(text.TakenOverNext))
	return dialog.NewConfirm(c.T(text.TakenOverTitle), lines, c.T(text.AfterName.Label),
		l.StartNextMeeting(id))
}
