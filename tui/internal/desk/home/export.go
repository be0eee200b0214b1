package home

import (
	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/screen/questions"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// ExportActions returns the command that exports the current book, or nil if there is none.
func (l *List) ExportActions() []ui.Action {
	if len(l.Meetings) == 0 {
		return nil
	}
	return []ui.Action{ui.RequestAction(text.BookExport, l.OnceRead(l.openExportMenu), "f7")}
}

func (l *List) openExportMenu(c *ui.Context) request.Request {
	b := l.currentBook()
	if b == nil || !l.isRead {
		return request.Error{Err: text.ErrNoMeetings}
	}

	var options []dialog.Option
	awaited := describeAwaitedActions(c, b)
	for _, format := range []string{"docx", "xlsx", "pdf", "csv"} {
		write := func(*ui.Context) request.Request { return l.Export(b.Tables(), []string{format}) }
		options = append(options, dialog.Option{
			Label: c.T(text.BookTables, c.T(text.FormatNames[format])), Result: ui.WithContext(write),
			DisabledReason: awaited,
		})
	}
	handOver := dialog.Option{Label: name.Capitalise(c.T(text.HandOverBook)), Result: l.HandOver(l.library, b)}
	options = append(options, handOver)
	return ui.OpenDialog{Dialog: dialog.NewPick(ui.JoinParts(c.T(text.BookExport.Label), b.Name), options, nil)}
}

// describeAwaitedActions returns a message if the tables of b would lack the actions of a closed meeting, because
// the secretary has yet to choose them. Otherwise it returns "".
func describeAwaitedActions(c *ui.Context, b *minutebook.Book) string {
	for _, m := range b.Held() {
		if m.Record.Finishing() && questions.Open(m.Record, questions.Doubts{meeting.ActionDoubt}) != nil {
			return c.T(text.BookAwaitsAnswer, m.View.Info.Title)
		}
	}
	return ""
}

// handOverAction returns the action that packs the shown book for the next secretary.
func (l *List) handOverAction() ui.Action {
	if len(l.Meetings) == 0 {
		return ui.Action{Command: text.HandOverName, DisabledReason: ui.FixedReason(text.ErrNoMeetings)}
	}
	return ui.RequestAction(text.HandOverName, l.OnceRead(func(*ui.Context) request.Request {
		if b := l.currentBook(); b != nil && l.isRead {
			return l.HandOver(l.library, b)
		}
		return request.Error{Err: text.ErrNoMeetings}
	}))
}
