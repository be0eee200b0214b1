package data

import (
	"errors"
	"os"
	"path/filepath"

	"thuky/data/disk"
	"thuky/data/export"
	"thuky/data/fault"
	"thuky/data/handover"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

var (
	documentsFileSuffix = lang.Text{"-van-ban", "-documents"}
	signedCopyName      = lang.Text{"bien-ban-da-ky", "signed-minutes"}
)

// HandOverDocuments packs only the public documents of a book into one ZIP file, and returns its path. The
// file has the book's tables, and a folder for each meeting with the types of document that kinds returns and
// any signed copy of its public minutes. meetings must not be empty.
//
// It exports every document afresh, and leaves the export folders alone. If it returns both a path and an
// error, the error is a warning.
func (be Backend) HandOverDocuments(
	meetings []*meeting.Meeting, kinds func(*meeting.Meeting) []string, tables paper.Document,
	progress func(done, all int),
) (path string, err error) {
	if err := disk.MakeFolder(be.ExportFolder()); err != nil {
		return "", fault.MakingFolder(be.ExportFolder(), err)
	}
	fresh := be
	if fresh.Out, err = os.MkdirTemp("", "thuky-documents-"); err != nil {
		return "", fault.MakingFolder(os.TempDir(), err)
	}
	defer func() { _ = disk.RemoveAll(fresh.Out) }() // it has only public documents

	var problems []error
	isKnown := map[string]bool{} // every meeting repeats a warning about the logo
	note := func(_ []string, err error) {
		if err != nil && !isKnown[err.Error()] {
			problems, isKnown[err.Error()] = append(problems, err), true
		}
	}

	signed := map[string]meeting.Attachment{}
	note(fresh.ExportDocument(tables, []string{"docx", "xlsx"}))
	for i, m := range meetings {
		progress(i, len(meetings))
		note(fresh.Export(m, kinds(m), []string{"docx", "pdf"}, func(int, int) {}))

		be.AdoptScan(m, be.attachmentFolder())
		for _, a := range m.Public().AttachmentsOf(meeting.Owner{Document: meeting.MinutesDocument}) {
			file := signedCopyName[m.Info.Locale.Lang()] + "-" + a.File.Sum[:8] + a.File.Extension
			signed[filepath.Base(fresh.meetingFolder(m))+"/"+file] = a
		}
	}
	if failure, hasFailed := errors.AsType[*export.FileError](errors.Join(problems...)); hasFailed {
		return "", failure
	}

	path = be.bookPath(meetings[len(meetings)-1].Info, documentsFileSuffix[tables.Lang], ".zip")
	skipped, err := handover.WriteDocuments(path, fresh.Out, be.attachmentFolder(), signed)
	if err != nil {
		return "", err
	}
	return path, errors.Join(append(problems, skipped)...)
}
