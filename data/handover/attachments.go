package handover

import (
	"archive/zip"
	"errors"
	"io"
	"path"
	"slices"
	"strings"

	"thuky/data/attachments"
	"thuky/data/fault"
	"thuky/meeting"
)

// attachmentsDir is the ZIP folder for the attachments of all the meetings in a file.
const attachmentsDir = attachments.FolderName + "/"

// Attached names the attachments to pack, and the folder that has their files. The zero value packs none.
type Attached struct {
	Folder attachments.Folder
	List   []meeting.Attachment
}

// addTo copies each file into z once. The first result names those that are missing or have changed.
func (all Attached) addTo(z *zip.Writer) (skipped, err error) {
	isAdded := map[string]bool{}
	for _, a := range all.List {
		if name := attachmentsDir + attachments.Name(a.File); !isAdded[name] && err == nil {
			var checkErr error
			checkErr, err = addAttachment(z, name, all.Folder, a)
			isAdded[name], skipped = true, errors.Join(skipped, checkErr)
		}
	}
	return skipped, err
}

// addAttachment copies the file of a into z under the given name. The first result says why it was left out.
func addAttachment(z *zip.Writer, name string, from attachments.Folder, a meeting.Attachment) (skipped, err error) {
	skipped = from.Check(a)
	if skipped != nil {
		return skipped, nil
	}
	w, err := z.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store}) // most are compressed already
	if err != nil {
		return nil, err
	}
	return nil, attachments.Copy(w, from.Open, a)
}

// OpenerOf returns an Opener for the attachments of m that came with the handover file or archive at the
// path from. It looks within the file, and then in the folder beside it, where a stick has them.
func OpenerOf(from string, m *meeting.Meeting) attachments.Opener {
	return func(a meeting.Attachment) (io.ReadCloser, error) {
		r, err := openPacked(from, m, a)
		if errors.Is(err, attachments.ErrMissing) {
			return attachments.Beside(from).Open(a)
		}
		return r, err
	}
}

// openPacked opens the file of a, an attachment of m, within the handover file at the path from.
func openPacked(from string, m *meeting.Meeting, a meeting.Attachment) (io.ReadCloser, error) {
	z, err := zip.OpenReader(from)
	if err != nil {
		return nil, attachments.Missing(a)
	}

	at := slices.IndexFunc(z.File, func(f *zip.File) bool { return f.Name == attachmentsDir+attachments.Name(a.File) })
	if at < 0 && a.File.Sum == m.SignedCopy.Sum { // earlier releases packed the scan under its own name
		at = slices.IndexFunc(z.File, func(f *zip.File) bool {
			return path.Base(f.Name) == m.SignedCopy.File && !strings.HasPrefix(f.Name, attachmentsDir)
		})
	}
	if at < 0 {
		_ = z.Close() // it was only read
		return nil, attachments.Missing(a)
	}

	r, err := z.File[at].Open()
	if err != nil {
		return nil, errors.Join(fault.Reading(from, err, fault.ErrNotArchive), z.Close())
	}
	return entryReader{r, z}, nil
}

// An entryReader reads one entry of a ZIP file, and closes the whole file.
type entryReader struct {
	entry io.Reader
	io.Closer
}

// Read ends early if the entry is damaged, which the check of its hash then reports by the attachment's title.
func (r entryReader) Read(p []byte) (int, error) {
	n, err := r.entry.Read(p)
	if err != nil {
		err = io.EOF
	}
	return n, err
}
