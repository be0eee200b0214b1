package openfile

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// filePickerTitles holds the title of the list of files of each type, and the title if
// that list is empty.
var filePickerTitles = map[ui.FileKind]struct{ some, none lang.Text }{
	ui.AnyFile:     {text.OpenFilePick, text.OpenFilePickNone},
	ui.MembersFile: {text.RosterPick, text.RosterPickNone},
	ui.AgendaFile:  {text.AgendaPick, text.AgendaPickNone},
	ui.ReportFile:  {text.IncludePick, text.IncludePickNone},
	ui.NotesFile:   {text.IncludePick, text.IncludePickNone},
	ui.PictureFile: {text.PicturePick, text.PicturePickNone},
}

// listFiles returns the paths of the user's files that may be of the given type.
func listFiles(files Files, kind ui.FileKind) []string {
	switch kind {
	case ui.MembersFile:
		return files.RosterFiles()
	case ui.ReportFile, ui.NotesFile:
		return files.TextFiles()
	case ui.PictureFile:
		attachable, _ := files.AttachableFiles()
		return slices.DeleteFunc(attachable, func(path string) bool { return !kind.Accepts(path) })
	case ui.AgendaFile:
		documents := files.TextFiles()
		isListed := func(path string) bool { return slices.Contains(documents, path) }
		return append(documents, slices.DeleteFunc(files.RosterFiles(), isListed)...)
	}

	readable := append(listFiles(files, ui.AgendaFile), files.HandoverFiles()...)
	others, folders := files.AttachableFiles()
	others = slices.DeleteFunc(others, func(path string) bool { return slices.Contains(readable, path) })
	return slices.Concat(readable, others, folders)
}

// ChooseAgenda returns a request that lets the user choose an agenda, and passes
// its text to onRead. The form stays open below.
func ChooseAgenda(c Context, onRead ui.ReadTextFile) request.Request {
	reader := agendaReader(c, onRead)
	return pickFile(c, ui.AgendaFile, reader.Below, reader.Read)
}

func agendaReader(c Context, onRead ui.ReadTextFile) ui.TextFileReader {
	return ui.TextFileReader{
		MeetingID: c.MeetingID, Below: c.Dialog, Convert: c.Files.ReadAgenda, OnRead: onRead,
	}
}

// pickFile returns a request that opens the list of files over the dialog below, which
// may be nil. If the start screen asks for notes, the user may also paste them.
func pickFile(c Context, kind ui.FileKind, below dialog.Dialog, choose func(string) request.Request) request.Request {
	titles := filePickerTitles[kind]
	return request.Await(func() tea.Msg {
		paths := listFiles(c.Files, kind)
		return reply(c, below, func(c Context) request.Request {
			picker := ui.FilePicker(c.Context, titles.some, titles.none, paths, choose)
			if c.MeetingID == "" && (kind == ui.NotesFile || kind == ui.AnyFile) {
				picker.OnText(c.Home.OpenPastedNotes)
			}
			return ui.OpenDialog{Dialog: picker}
		})
	})
}
