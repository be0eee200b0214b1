// Package openfile opens a file in three steps: the user chooses it, the program
// recognises it or asks what it is, and the preview for that type opens. A screen's own
// shortcut answers the question in advance.
//
// Its tests are in tui/internal/story/typing/open_file_test.go.
package openfile

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/console/editorpane"
	"thuky/tui/internal/console/projector"
	"thuky/tui/internal/desk/attach"
	"thuky/tui/internal/desk/home"
	"thuky/tui/internal/desk/importer"
	"thuky/tui/internal/desk/wordreview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Files lists and reads the user's files. It is a subset of tui.Backend, which documents
// the methods.
type Files interface {
	importer.Files
	wordreview.Files

	RosterFiles() []string
	HandoverFiles() []string
	TextFiles() []string
	AttachableFiles() (files, folders []string)
	FilesIn(path string) (files []string, isFolder bool)
	ReadAgenda(path string) (lines []string, dropped lang.Text, err error)
	MatchMinutes(path string) func(*meeting.Meeting) bool
	Events(id string) ([]meeting.Event, error)
}

// Context is a screen's context, with the parts of the program that take files.
type Context struct {
	*ui.Context

	Files       Files
	Home        *home.List
	Attachments *attach.Desk
	Editor      *editorpane.Editor
	Projector   *projector.Projector
	Dialog      dialog.Dialog // the top dialog, or nil
	InMeeting   bool          // false on the start screen
}

// Action returns the command that opens a file of any type.
func Action() ui.Action {
	open := func() request.Request { return ui.OpenFile{} }
	return ui.Action{Keys: []string{"ctrl+o"}, Command: text.OpenFileName, Do: open}
}

// onlyAttachable lists the extensions of files from which nothing can be imported.
var onlyAttachable = []string{".pdf", ".pptx", ".ppt", ".ppsx", ".odp"}

// attachmentOption returns the answer that the file at path is an attachment.
func attachmentOption(c Context, path string) dialog.Option {
	return dialog.Option{
		Label: c.T(text.FileAttachment), Note: c.T(text.FileAttachmentNote),
		Result: previewLater(ui.OpenFile{As: ui.AttachedFile, Path: path}),
	}
}

// Open returns a request that asks for a file unless r names one, and opens it.
func Open(c Context, r ui.OpenFile) request.Request {
	switch extension := ui.FileExtension(r.Path); {
	case r.Path == "":
		return pickFile(c, r.As, nil, func(path string) request.Request { return ui.OpenFile{As: r.As, Path: path} })
	case r.As == ui.AttachedFile:
	case r.As == ui.PictureFile:
		return c.Projector.AskWhatPictureIs(c.Context, r.Path)
	case r.As == ui.AnyFile && ui.PictureFile.Accepts(r.Path):
		return c.Projector.AskWhatPictureIs(c.Context, r.Path, attachmentOption(c, r.Path))
	case r.As == ui.AnyFile && c.InMeeting && slices.Contains(onlyAttachable, extension):
		r.As = ui.AttachedFile
	case extension == ".thuky", extension == ".jsonl":
		r.As = ui.HandoverFile
	case extension == ".docx":
		return recogniseMinutes(c, r)
	}
	return previewFile(c, r)
}
