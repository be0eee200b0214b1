package tui

import (
	"slices"

	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// chooseTextFile returns a request that lets the user choose a document, reads
// it in the background and passes its text to onRead. Any open dialog stays
// open below.
func (a *App) chooseTextFile(onRead ui.ReadTextFile) request.Request {
	return ui.TextFileReader{
		MeetingID: a.screenContext().MeetingID, Below: a.dialogs.Top(), Convert: a.backend.ReadAgenda, OnRead: onRead,
		Title: text.AgendaPick, EmptyTitle: text.AgendaPickNone,
	}.Choose(a.agendaFiles)
}

// agendaFiles lists the files that may hold an agenda: documents, then spreadsheets.
func (a *App) agendaFiles() []string {
	documents := a.backend.TextFiles()
	isListed := func(path string) bool { return slices.Contains(documents, path) }
	return append(documents, slices.DeleteFunc(a.backend.RosterFiles(), isListed)...)
}
