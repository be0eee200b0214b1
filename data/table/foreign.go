package table

import (
	"archive/zip"
	"bytes"
	"slices"
	"strings"
)

// What files begin with that are a zip, as workbooks are, or an OLE container, as older ones and those with a password.
const (
	markZip       = "PK\x03\x04"
	markContainer = "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
)

// foreign tells by its first bytes what a file is that is neither text nor a zip, nil where it may be either.
func foreign(raw []byte) error {
	if len(bytes.TrimSpace(raw)) == 0 {
		return ErrEmpty
	}
	head := strings.ToLower(string(bytes.TrimSpace(bytes.TrimPrefix(raw[:min(len(raw), 512)], []byte(markUTF8)))))
	switch {
	case bytes.HasPrefix(raw, []byte(markContainer)):
		return ErrOldBook
	case strings.HasPrefix(head, "%pdf-"):
		return ErrPDF
	case slices.ContainsFunc([]string{"\x89PNG\r\n", "\xff\xd8\xff", "GIF87a", "GIF89a", "II*\x00", "MM\x00*"},
		func(magic string) bool { return bytes.HasPrefix(raw, []byte(magic)) }),
		bytes.HasPrefix(raw, []byte("RIFF")) && strings.HasPrefix(head[min(len(head), 8):], "webp"):
		return ErrPicture
	case strings.HasPrefix(head, "pk\x05\x06"), strings.HasPrefix(head, "rar!"), strings.HasPrefix(head, "7z\xbc\xaf"),
		strings.HasPrefix(head, "\x1f\x8b"):
		return ErrArchive
	case strings.HasPrefix(head, "<!doctype"), strings.HasPrefix(head, "<html"), strings.HasPrefix(head, "<?xml"),
		strings.HasPrefix(head, "<table"),
		strings.HasPrefix(head, "mime-version:"):
		return ErrPage
	case strings.HasPrefix(head, `{\rtf`):
		return ErrDocument
	}
	return nil
}

// inContainer tells what an OLE container holds: the names of its streams stand in it as UTF-16.
func inContainer(raw []byte) error {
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

// notBook says what a zip is that is no workbook.
func notBook(files map[string]*zip.File) error {
	switch {
	case files["xl/workbook.bin"] != nil:
		return ErrBinaryBook
	case files["word/document.xml"] != nil:
		return ErrDocument
	case files["ppt/presentation.xml"] != nil:
		return ErrSlides
	case files["mimetype"] != nil && files["content.xml"] != nil:
		return ErrOpenDocument
	}
	return ErrArchive
}
