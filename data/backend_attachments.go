package data

import (
	"cmp"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"thuky/data/attachments"
	"thuky/data/export"
	"thuky/data/fault"
	"thuky/data/pdfium"
	"thuky/data/place"
	"thuky/data/regular"
	"thuky/data/table"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// documentExtensions are those of the files that are offered as attachments, and that are safe to open.
// Any other file can be attached by its path.
var documentExtensions = []string{
	".pdf", ".pptx", ".ppt", ".ppsx", ".odp", ".docx", ".doc", ".odt", ".rtf", ".txt", ".xlsx", ".xls", ".ods",
	".jpg", ".jpeg", ".jfif", ".png", ".gif", ".bmp", ".webp", ".heic", ".tif", ".tiff", ".mp3", ".mp4",
}

// attachmentFolder returns the folder of attachments of the local database file, which may be a backup.
func (be Backend) attachmentFolder() attachments.Folder { return attachments.Beside(be.File().Path()) }

// attachmentsOf is like attachmentFolder, but first calls [Backend.AdoptScan].
func (be Backend) attachmentsOf(m *meeting.Meeting) attachments.Folder {
	be.AdoptScan(m, be.attachmentFolder())
	return be.attachmentFolder()
}

// AdoptScan copies to the given folder the scan of the signed minutes that an earlier release saved among
// the exports of m, if it still has its hash. Whoever needs the file reports if it is missing.
func (be Backend) AdoptScan(m *meeting.Meeting, into attachments.Folder) {
	open := func(meeting.Attachment) (io.ReadCloser, error) {
		return regular.Open(filepath.Join(be.meetingFolder(m), filepath.Base(m.SignedCopy.File)))
	}
	for _, a := range m.Attachments {
		if a.File.Sum == m.SignedCopy.Sum && !into.Has(a.File) {
			_ = into.Receive(open, a)
		}
	}
}

// AttachableFiles returns the documents and pictures in the folders that RosterFiles searches, newest first.
// They are followed by the folders there that have several such files.
func (be Backend) AttachableFiles() (files, folders []string) {
	const mostSubfolders = 100 // of each folder; the user can type the path of any other
	for _, dir := range append([]string{be.databaseDir()}, place.UserFolders()...) {
		entries, _ := os.ReadDir(dir) // a missing folder counts as empty
		entries = slices.DeleteFunc(entries, func(e os.DirEntry) bool {
			return !e.IsDir() || e.Name() == attachments.FolderName || strings.HasPrefix(e.Name(), ".")
		})
		for _, e := range entries[:min(len(entries), mostSubfolders)] {
			path, _ := filepath.Abs(filepath.Join(dir, e.Name())) // it is empty only without a working directory
			if len(table.Files([]string{path}, documentExtensions...)) > 1 && !slices.Contains(folders, path) {
				folders = append(folders, path)
			}
		}
	}
	return be.findUserFiles(documentExtensions...), folders
}

// FilesIn returns the paths of the visible files in the folder at a typed path, in the order of their
// names. isFolder is false if the path names no folder.
func (Backend) FilesIn(path string) (files []string, isFolder bool) {
	path = pastedPath(path)
	if info, err := os.Stat(path); err != nil || !info.IsDir() {
		return nil, false
	}

	entries, _ := os.ReadDir(path) // an unreadable folder counts as empty
	for _, e := range entries {
		isOfSystem := slices.Contains([]string{"desktop.ini", "thumbs.db"}, strings.ToLower(e.Name()))
		isHidden := strings.HasPrefix(e.Name(), ".") || strings.HasPrefix(e.Name(), "~$") // Word's note of an open file
		if regular.IsFile(e.Type()) && !isHidden && !isOfSystem {
			files = append(files, filepath.Join(path, e.Name()))
		}
	}
	return files, true
}

// pastedPath is like [table.Pasted], but leaves alone a path that exists as it is.
func pastedPath(path string) string {
	if _, err := os.Lstat(path); err == nil {
		return path
	}
	return table.Pasted(path)
}

// StoreFiles copies the files at the given typed paths to the attachments beside the database, and returns
// what became of each. It refuses a PDF or a picture that cannot be shown. No event names the files yet.
func (be Backend) StoreFiles(paths []string) (stored []meeting.StoredFile) {
	var reader pdfium.Process
	defer reader.Close()
	for _, path := range paths {
		stored = append(stored, be.storeFile(&reader, pastedPath(path)))
	}
	return stored
}

func (be Backend) storeFile(reader *pdfium.Process, path string) meeting.StoredFile {
	fileName := name.Normalize(strings.ToValidUTF8(filepath.Base(path), ""))
	title := name.Normalize(strings.TrimSuffix(fileName, filepath.Ext(fileName)))
	stored := meeting.StoredFile{Title: cmp.Or(title, "…")}
	f, err := regular.Open(path)
	if err != nil {
		stored.Err = fault.Reading(path, err, fault.ErrNoFile)
		return stored
	}
	defer func() { _ = f.Close() }() // it was only read

	var summary pdfium.Summary
	kind := meeting.File{Extension: extensionOf(f)}
	folder := be.attachmentFolder()
	stored.File, stored.Err = folder.Add(sourceReader{f}, kind.Extension, func(copied string) (err error) {
		if kind.HasPages() {
			source := pdfium.Source{Name: fileName, Path: copied, IsPicture: kind.IsPicture()}
			summary, err = reader.Inspect(context.Background(), source)
		}
		return err
	})
	if errors.Is(stored.Err, attachments.ErrSize) {
		stored.Err = lang.Errorf(attachments.ErrSize, lang.Text{
			"Tệp “%s” rỗng hoặc lớn hơn %d MiB. Hãy chọn tệp khác, hoặc lưu một bản nhẹ hơn.",
			"“%s” is empty or larger than %d MiB. Choose another file, or save a smaller copy.",
		}, fileName, meeting.MaxFileSize>>20)
	}

	stored.File.Pages, stored.File.Portrait = summary.Pages, summary.Portrait
	stored.File.HidesLayers, stored.LacksFonts = summary.HidesLayers, summary.LacksFonts
	return stored
}

// A sourceReader explains its errors, so that they are not blamed on the disk that is being written.
type sourceReader struct{ file *os.File }

func (r sourceReader) Read(p []byte) (int, error) {
	n, err := r.file.Read(p)
	if err != nil && !errors.Is(err, io.EOF) {
		err = fault.Reading(r.file.Name(), err, fault.ErrNoFile)
	}
	return n, err
}

// signatures maps the first bytes of a file to the extension that they call for.
var signatures = map[string]string{"%PDF-": ".pdf", "\x89PNG": ".png", "\xff\xd8\xff": ".jpg"}

// extensionOf returns the extension that suits the content of f, or else that of its name if it is plain.
func extensionOf(f *os.File) string {
	start := make([]byte, 8)
	_, _ = f.ReadAt(start, 0) // copying the file reports any error
	for signature, extension := range signatures {
		if strings.HasPrefix(string(start), signature) {
			return extension
		}
	}

	if extension := strings.ToLower(filepath.Ext(f.Name())); meeting.IsFileExtension(extension) {
		return extension
	}
	return ""
}

// MissingAttachments returns the attachments of m whose files are not on this computer.
func (be Backend) MissingAttachments(m *meeting.Meeting) (missing []meeting.ID) {
	folder := be.attachmentsOf(m)
	for _, a := range m.Attachments {
		if !folder.Has(a.File) {
			missing = append(missing, a.ID)
		}
	}
	return missing
}

// OpenAttachment opens the file of a in the system's default program. For a file that might be a program
// itself, it opens the folder instead.
func (be Backend) OpenAttachment(a meeting.Attachment) error {
	folder := be.attachmentFolder()
	if err := folder.Check(a); err != nil {
		return err
	}

	path, err := filepath.Abs(folder.Path(a.File))
	if !slices.Contains(documentExtensions, a.File.Extension) {
		path = filepath.Dir(path)
	}
	return cmp.Or(err, be.Open(path))
}

// ExportBundle writes the pack or the dossier of m, and returns the paths. last is the meeting before m, or nil.
// It calls progress with the number of pages done and the total. The error may be only a warning, as for
// [Backend.Export].
func (be Backend) ExportBundle(
	m, last *meeting.Meeting, kind string, progress func(done, total int),
) ([]string, error) {
	exportFolders.Lock()
	defer exportFolders.Unlock()

	var warnings []error
	be.createMeetingFolder(m)
	order := export.BundleOrder{Kind: kind, Last: last, Files: be.attachmentsOf(m), Progress: progress}
	paths, err := be.officeWithLogo(&warnings).Bundle(m, be.ExportFolder(), order)
	return paths, withWarnings(err, warnings)
}
