package story

import (
	"crypto/sha256"
	"encoding/hex"
	"path"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// The simulated files that can be attached.
const (
	ScanFile    = "tải về/quét.pdf"
	SlidesFile  = "tải về/trình chiếu.pdf" // two landscape pages, and then a portrait one
	DamagedFile = "tải về/hỏng.pdf"
	// ReportsFolder has a report named after each member that its path lists after a colon,
	// separated by commas, and one file that names nobody.
	ReportsFolder = "tải về/báo cáo"
)

// AttachableFiles returns the path of one simulated scan.
func (b *Backend) AttachableFiles() (files, folders []string) { return []string{ScanFile}, nil }

// FilesIn lists the files of [ReportsFolder].
func (b *Backend) FilesIn(folder string) (files []string, isFolder bool) {
	members, isFolder := strings.CutPrefix(folder, ReportsFolder)
	for member := range strings.FieldsFuncSeq(members, func(r rune) bool { return r == ':' || r == ',' }) {
		files = append(files, ReportsFolder+"/BC "+member+".pdf")
	}
	if !isFolder || path.Ext(folder) != "" {
		return nil, false
	}
	return append(files, ReportsFolder+"/khác.pdf"), true
}

// StoredFile returns what [Backend.StoreFiles] makes of a path. The hash is that of the path.
func StoredFile(file string) meeting.StoredFile {
	sum, extension := sha256.Sum256([]byte(file)), path.Ext(file)
	stored := meeting.StoredFile{
		File:  meeting.File{Sum: hex.EncodeToString(sum[:]), Size: 1000},
		Title: "tệp",
	}
	if title := strings.TrimSuffix(path.Base(file), extension); title != "" {
		stored.Title = title
	}
	if meeting.IsFileExtension(extension) {
		stored.File.Extension = extension
	}

	switch {
	case file == DamagedFile:
		stored.Err = lang.Errorf(nil, lang.Text{"Tệp “%s” bị hỏng.", "“%s” is damaged."}, "hỏng.pdf")
	case file == SlidesFile:
		stored.File.Pages, stored.File.Portrait = 3, "001"
	case stored.File.HasPages():
		stored.File.Pages = 1
	}
	return stored
}

// StoreFiles pretends to copy files, and removes them from LostFiles.
func (b *Backend) StoreFiles(paths []string) (stored []meeting.StoredFile) {
	for _, file := range paths {
		stored = append(stored, StoredFile(file))
		b.LostFiles = slices.DeleteFunc(slices.Clone(b.LostFiles), func(sum string) bool {
			return sum == StoredFile(file).File.Sum
		})
	}
	return stored
}

// MissingAttachments returns the attachments of m that LostFiles lists.
func (b *Backend) MissingAttachments(m *meeting.Meeting) (missing []meeting.ID) {
	for _, a := range m.Attachments {
		if slices.Contains(b.LostFiles, a.File.Sum) {
			missing = append(missing, a.ID)
		}
	}
	return missing
}

// OpenAttachment calls [Backend.Open] with the title of a.
func (b *Backend) OpenAttachment(a meeting.Attachment) error { return b.Open(a.Title) }

// ExportBundle is like [Backend.Export] for one type of bundle. It adds last to Exported, unless that is nil.
func (b *Backend) ExportBundle(m, last *meeting.Meeting, kind string, progress func(done, all int)) ([]string, error) {
	if last != nil {
		b.Exported = append(b.Exported, last)
	}
	return b.Export(m, []string{kind}, []string{"pdf"}, progress)
}

// Attached returns the event payload that attaches the simulated file at a path.
func Attached(id meeting.ID, owner meeting.Owner, file string) meeting.FileAttached {
	stored := StoredFile(file)
	return meeting.FileAttached{ID: id, Owner: owner, Title: stored.Title, File: stored.File}
}
