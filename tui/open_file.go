package tui

import (
	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/desk/importer"
	"thuky/tui/internal/desk/openfile"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/scores"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// addOpenFileHandlers adds the requests that go to package openfile or come from it.
func (a *App) addOpenFileHandlers(t handlerTable) {
	current := func() openfile.Context {
		return openfile.Context{
			Context: a.screenContext(), Files: a.backend, Home: a.home, Editor: a.minutes.Editor,
			Attachments: a.attachments, Projector: a.room, Dialog: a.dialogs.Top(), InMeeting: a.screens.IsOpen(),
		}
	}

	onRun(t, func(r ui.OpenFile) tea.Cmd { return a.handle(openfile.Open(current(), r)) })
	onRun(t, func(r ui.ReadTextFile) tea.Cmd { return a.handle(openfile.ChooseAgenda(current(), r)) })
	onRun(t, func(r openfile.WithContext) tea.Cmd { return a.handle(r(current())) })

	onRun(t, func(r scores.ImportTable) tea.Cmd {
		c := current()
		return a.handle(importer.PreviewPasted(c.Context, c.Files, r.Table))
	})
	onRun(t, func(r attendance.PreviewTable) tea.Cmd {
		c := current()
		return a.handle(importer.PreviewTypedMembers(c.Context, c.Files, r))
	})
	onRun(t, func(r attendance.CheckVoters) tea.Cmd {
		return a.handle(importer.CheckVoters(a.screenContext(), a.backend, r))
	})

	onRun(t, func(r openfile.LeaveMeeting) tea.Cmd {
		return a.wrapToLeaveMeeting(func() tea.Cmd { return tea.Batch(a.leaveMeeting(), a.handle(r.Then)) })()
	})

	onRun(t, func(ui.IncludeResolution) tea.Cmd {
		return a.handle(openfile.ChooseResolution(current(), request.Call(a.screens.ShowEditor)))
	})
	onRun(t, func(r openfile.IncludeReport) tea.Cmd {
		c := a.screenContext()
		if err := a.screens.CheckMinutesWritable(c); err != nil {
			return a.handle(ui.OpenDialog{Dialog: dialog.NewMessage(c.T(text.IncludeFailed), c.Explain(err))})
		}
		return a.handle(request.Batch{request.Call(a.screens.ShowEditor), a.minutes.IncludeFile(c, r.Path)})
	})
}
