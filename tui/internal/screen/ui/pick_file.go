package ui

import (
	"path/filepath"
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A FileKind is the type of a file's content.
type FileKind int

// The types of file that the user can open.
const (
	AnyFile FileKind = iota // not known yet
	MembersFile
	AgendaFile
	ReportFile
	NotesFile
	ReturnedFile // minutes that a reviewer has corrected
	HandoverFile
	PictureFile  // the emblem or the background of slides
	ScoresFile   // a list of members with their scores
	AttachedFile // any file or folder, which is kept unchanged
)

var pictureExtensions = []string{".png", ".jpg", ".jpeg", ".jfif", ".gif", ".bmp", ".webp", ".heic", ".svg"}

// Accepts reports whether the name of the file at path allows it to be of type k. An unknown
// format is left for the reader to explain.
func (k FileKind) Accepts(path string) bool {
	extension := FileExtension(path)
	switch k {
	case PictureFile:
		return slices.Contains(pictureExtensions, extension)
	case ReturnedFile:
		return extension == ".docx"
	case ReportFile, NotesFile:
		return !slices.Contains([]string{".xlsx", ".ods", ".csv"}, extension)
	}
	return true
}

// FileExtension returns the extension of path in lower case. The path may be quoted, as a
// terminal pastes it.
func FileExtension(path string) string {
	return strings.ToLower(filepath.Ext(strings.Trim(path, `'" `)))
}

// FileShortcut returns an action that opens a file without asking what it is.
func FileShortcut(kind FileKind, label *text.Command, keys ...string) Action {
	return Action{
		Keys: keys, Command: label, SearchOnly: true, Do: func() request.Request { return OpenFile{As: kind} },
	}
}

// FilePicker returns a dialog that lists the given files by name and also
// accepts a typed path. If there are no files, its title is emptyTitle. The
// choose function returns the request to run for the chosen path.
func FilePicker(
	c *Context, title, emptyTitle lang.Text, paths []string, choose func(path string) request.Request,
) *dialog.Pick {
	var options []dialog.Option
	for _, path := range paths {
		options = append(options, dialog.Option{
			Label:  name.Normalize(filepath.Base(path)),
			Detail: name.Normalize(filepath.Dir(path)),
			Result: choose(path),
		})
	}
	if len(options) == 0 {
		title = emptyTitle
	}
	return dialog.NewPick(c.T(title), options, choose).TakesPath()
}
