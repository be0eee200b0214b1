package table

import (
	"archive/zip"
	"bytes"
	"slices"
	"strings"
)

// File signatures. An XLSX workbook is a zip archive. Older and
// password-protected workbooks are OLE containers.
const (
	zipMagic = "PK\x03\x04"
	oleMagic = "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
)

// CheckFileSignature returns an error such as [ErrPDF] or [ErrLocked] if a file
// is empty, or is known to be neither text nor a zip archive. raw must be the
// whole file, because an old Office file reveals its type only further in.
func CheckFileSignature(raw []byte) error {
	if bytes.HasPrefix(raw, []byte(oleMagic)) {
		return oleFileError(raw)
	}
	return checkFirstBytes(raw)
}

// checkFirstBytes returns the sentinel error for a file whose first bytes
// show that it is empty or of an unsupported type. It returns nil if the file
// may be text or a zip archive.
func checkFirstBytes(raw []byte) error {
	if len(bytes.TrimSpace(raw)) == 0 {
		return ErrEmpty
	}
	head := strings.ToLower(string(bytes.TrimSpace(bytes.TrimPrefix(raw[:min(len(raw), 512)], []byte(utf8BOM)))))
	switch {
	case bytes.HasPrefix(raw, []byte(oleMagic)):
		return ErrOldBook
	case strings.HasPrefix(head, "%pdf-"):
		return ErrPDF
	case isPicture(raw):
		return ErrPicture
	case strings.HasPrefix(head, "pk\x05\x06"), strings.HasPrefix(head, "rar!"), strings.HasPrefix(head, "7z\xbc\xaf"),
		strings.HasPrefix(head, "\x1f\x8b"):
		return ErrArchive
	case strings.HasPrefix(head, "<!doctype"), strings.HasPrefix(head, "<html"), strings.HasPrefix(head, "<?xml"),
		strings.HasPrefix(head, "<table"), strings.HasPrefix(head, "mime-version:"):
		return ErrPage
	case strings.HasPrefix(head, `{\rtf`):
		return ErrDocument
	}
	return nil
}

// isPicture reports whether raw starts like a PNG, JPEG, GIF, TIFF, WebP, BMP, HEIC or AVIF file.
func isPicture(raw []byte) bool {
	hasAt := func(offset int, signatures ...string) bool {
		rest := raw[min(offset, len(raw)):]
		return slices.ContainsFunc(signatures, func(s string) bool { return bytes.HasPrefix(rest, []byte(s)) })
	}
	isWebP, isBMP := hasAt(0, "RIFF") && hasAt(8, "WEBP"), hasAt(0, "BM") && hasAt(6, "\x00\x00\x00\x00")
	return isWebP || isBMP || hasAt(4, "ftypheic", "ftypavif") ||
		hasAt(0, "\x89PNG\r\n", "\xff\xd8\xff", "GIF87a", "GIF89a", "II*\x00", "MM\x00*")
}

// oleFileError returns the sentinel error for the content of an OLE container.
// It identifies the content by searching for stream names in UTF-16.
func oleFileError(raw []byte) error {
	for _, c := range []struct {
		stream string
		kind   error
	}{
		{"EncryptedPackage", ErrLocked}, {"WordDocument", ErrDocument}, {"PowerPoint Document", ErrSlides},
	} {
		var name bytes.Buffer
		for _, b := range []byte(c.stream) {
			name.Write([]byte{b, 0})
		}
		if bytes.Contains(raw, name.Bytes()) {
			return c.kind
		}
	}
	return ErrOldBook
}

// nonWorkbookZipError returns the sentinel error for a zip archive that is not
// an XLSX workbook.
func nonWorkbookZipError(files map[string]*zip.File) error {
	switch {
	case files["xl/workbook.bin"] != nil:
		return ErrBinaryBook
	case files["ppt/presentation.xml"] != nil:
		return ErrSlides
	}
	return ErrArchive
}
