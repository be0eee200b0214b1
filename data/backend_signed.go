package data

import (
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

// checkSigned says where the copy of the signed minutes beside the papers is not the one whose hash the record has.
func checkSigned(m *meeting.Meeting, folder string) error {
	kept := m.SignedCopy
	if kept == (meeting.SignedCopyKept{}) {
		return nil
	}
	content, err := os.ReadFile(filepath.Join(folder, filepath.Base(kept.File)))
	if sum := sha256.Sum256(content); err == nil && hex.EncodeToString(sum[:]) == kept.Sum {
		return nil
	}
	return lang.Errorf(err, lang.Text{
		"%s không còn là bản biên bản đã ký mà hồ sơ ghi mã: tìm lại bản gốc, rồi F7, “Giữ bản đã ký”.",
		"%s is not the copy of the signed minutes any more whose hash the record has: find the original, then F7, “Keep the signed minutes”.",
	}, kept.File)
}

// KeepSigned copies a scan or photograph of the signed minutes beside the papers, under a name that no other copy has.
func (be Backend) KeepSigned(m *meeting.Meeting, path string) (meeting.SignedCopyKept, error) {
	path = table.Pasted(path)
	if !slices.Contains(scans, strings.ToLower(filepath.Ext(path))) {
		return meeting.SignedCopyKept{}, lang.Errorf(nil, lang.Text{
			"%s không phải tệp quét hay ảnh: chọn tệp PDF, JPG hoặc PNG.",
			"%s is no scan or photograph: choose a PDF, JPG or PNG file.",
		}, filepath.Base(path))
	}
	f, err := regular.Open(path)
	if err != nil {
		return meeting.SignedCopyKept{}, fault.Reading(path, err, fault.ErrNoFile)
	}
	content, err := io.ReadAll(io.LimitReader(f, handover.MaxPaper+1))
	if err := errors.Join(err, f.Close()); err != nil {
		return meeting.SignedCopyKept{}, fault.Reading(path, err, fault.ErrNoFile)
	}
	if len(content) > handover.MaxPaper { // it could not be handed over
		return meeting.SignedCopyKept{}, &fault.Error{Kind: fault.ErrTooLarge, Path: path}
	}
	sum := sha256.Sum256(content)
	kept := meeting.SignedCopyKept{Sum: hex.EncodeToString(sum[:])}
	called := signed.In(m.Info.Locale.Lang()) + "-" + kept.Sum[:8] + strings.ToLower(filepath.Ext(path))
	path, err = export.Write(filepath.Join(be.papersFolder(), export.MeetingFolder(m)), called,
		func(w io.Writer) error { _, err := w.Write(content); return err })
	kept.File = filepath.Base(path)
	return kept, err
}

var signed = lang.Text{"bien-ban-da-ky", "signed-minutes"}

// SignedFiles lists the files that may be such copies where people keep them, the newest first.
func (be Backend) SignedFiles() []string { return be.files(scans...) }

var scans = []string{".pdf", ".jpg", ".jpeg", ".png"}
