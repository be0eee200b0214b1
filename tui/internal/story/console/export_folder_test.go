package console_test

import (
	"errors"
	"io/fs"
	"testing"

	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestExport_FailureOffersAnotherFolderAndRepeats(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Backend.ExportErr = &fs.PathError{Op: "mkdir", Path: "Documents", Err: fs.ErrPermission}
	s.Press("f7", "enter").Want("F4 Chọn thư mục khác")
	s.Press("enter").Want("nhà/thuky")
	s.Press("enter").Want("bien-ban.docx")
	s.Assert(s.Backend.ExportFolder() == "nhà/thuky", "the folder is %s", s.Backend.ExportFolder())
	s.Assert(len(s.Backend.Exported) == 2, "%d exports, want 2", len(s.Backend.Exported))
}

func TestExport_OtherFailureOffersNoFolder(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Backend.ExportErr = errors.New("the page is too narrow")
	s.Press("f7", "enter").WantText(text.Failed)
	s.Press("enter", "enter")
	s.Assert(s.Backend.ExportFolder() == "giấy", "the folder is %s", s.Backend.ExportFolder())
}

func TestExportFolder_RefusedFolderChangesNothing(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Choose(text.ExportFolderName)
	s.Fill(story.UnwritableFolder)
	s.Assert(s.Backend.ExportFolder() == "giấy", "the folder is %s", s.Backend.ExportFolder())
	s.Want(story.UnwritableFolder)
	s.Fill("elsewhere")
	s.Assert(s.Backend.ExportFolder() == "elsewhere", "the folder is %s", s.Backend.ExportFolder())
}
