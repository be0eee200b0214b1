package data

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"thuky/data/export"
	"thuky/data/fault"
	"thuky/data/handover"
	"thuky/data/regular"
	"thuky/data/table"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// checkSignedCopy checks the scan of the signed minutes against the hash
// recorded in m. It returns an error if the scan is missing from folder or does
// not match. It returns nil if m records no scan.
func checkSignedCopy(m *meeting.Meeting, folder string) error {
	scan := m.SignedCopy
	if scan == (meeting.SignedCopyKept{}) {
		return nil
	}
	content, err := os.ReadFile(filepath.Join(folder, filepath.Base(scan.File)))
	if fault.IsUnavailable(err) {
		return fault.Reading(scan.File, err, nil)
	}
	if sum := sha256.Sum256(content); err == nil && hex.EncodeToString(sum[:]) == scan.Sum {
		return nil
	}
	return lang.Errorf(err, lang.Text{
		"Tệp %s khác với bản biên bản đã ký được ghi nhận trong hồ sơ. " +
			"Hãy tìm bản gốc, nhấn F7 rồi chọn “Lưu bản đã ký”.",
		"%s differs from the signed minutes that were recorded. " +
			"Find the original, press F7 and choose “Save the signed minutes”.",
	}, scan.File)
}

// KeepSigned copies a scan or photograph of the signed minutes to the meeting's
// export folder, under a name that includes its hash. It returns the event
// payload that records the copy.
func (be Backend) KeepSigned(m *meeting.Meeting, path string) (meeting.SignedCopyKept, error) {
	path = table.Pasted(path)
	f, err := regular.Open(path)
	if err != nil {
		return meeting.SignedCopyKept{}, fault.Reading(path, err, fault.ErrNoFile)
	}
	content, err := io.ReadAll(io.LimitReader(f, handover.MaxPaper+1))
	if err := errors.Join(err, f.Close()); err != nil {
		return meeting.SignedCopyKept{}, fault.Reading(path, err, fault.ErrNoFile)
	}
	if len(content) > handover.MaxPaper { // too large for a handover file
		return meeting.SignedCopyKept{}, &fault.Error{Kind: fault.ErrTooLarge, Path: path}
	}
	extension := scanExtension(path, content)
	if !slices.Contains(scanExtensions, extension) {
		return meeting.SignedCopyKept{}, lang.Errorf(nil, lang.Text{
			"%s không phải là bản quét hay ảnh chụp. Hãy chọn tệp PDF, JPG hoặc PNG.",
			"%s is not a scan or a photograph. Choose a PDF, JPG or PNG file.",
		}, filepath.Base(path))
	}
	sum := sha256.Sum256(content)
	scan := meeting.SignedCopyKept{Sum: hex.EncodeToString(sum[:])}
	fileName := signedCopyName.In(m.Info.Locale.Lang()) + "-" + scan.Sum[:8] + extension
	path, err = export.Write(be.createMeetingFolder(m), fileName,
		func(w io.Writer) error { _, err := w.Write(content); return err })
	scan.File = filepath.Base(path)
	return scan, err
}

// scanExtension returns the extension that suits the content of a scan, or else that of path.
func scanExtension(path string, content []byte) string {
	for signature, extension := range map[string]string{"%PDF-": ".pdf", "\x89PNG": ".png", "\xff\xd8\xff": ".jpg"} {
		isSynonym := extension == ".jpg" && strings.EqualFold(filepath.Ext(path), ".jpeg")
		if bytes.HasPrefix(content, []byte(signature)) && !isSynonym {
			return extension
		}
	}
	return strings.ToLower(filepath.Ext(path))
}

var signedCopyName = lang.Text{"bien-ban-da-ky", "signed-minutes"}

// SignedFiles returns the PDF and image files in the folders that RosterFiles
// searches, newest first.
func (be Backend) SignedFiles() []string {
	return be.findUserFiles(append([]string{".jfif"}, scanExtensions...)...)
}

var scanExtensions = []string{".pdf", ".jpg", ".jpeg", ".png"}
