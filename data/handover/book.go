package handover

import (
	"archive/zip"
	"bytes"
	"errors"
	"io/fs"
	"os"
	"strings"

	"thuky/data/archive"
	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/data/regular"
)

// The file of a book has no archive.Packed, so that a reader of one meeting refuses
// it instead of restoring a part.
const (
	indexEntry  = "book.txt" // the meeting IDs in order of creation, one on each line
	meetingsDir = "meetings/"
)

func recordEntry(id string) string { return meetingsDir + id + ".jsonl" }

// WriteBook creates a handover file with several meetings. The other parameters and the
// results are those of [Write].
func WriteBook(
	to string, records []archive.Archive, attached Attached, templateDir string, rules []byte,
) (skipped, err error) {
	fill := func(f *os.File) (err error) {
		z, index := zip.NewWriter(f), []byte(nil)
		for _, a := range records {
			index = append(index, a.ID+"\n"...)
			if err := addArchive(z, recordEntry(a.ID), a); err != nil {
				return err
			}
		}

		skipped, err = attached.addTo(z)
		skipped = errors.Join(skipped, addTemplates(z, templateDir))
		return errors.Join(err, addContent(z, indexEntry, index), addContent(z, savedRulesEntry, rules), z.Close())
	}
	err = fault.Writing(to, disk.Write(to, fill, disk.Rename))
	return skipped, err
}

// ReadBook returns the records in a file from [WriteBook], after checking the checksum
// of every entry but the attachments. It returns nil, nil if from cannot be opened as such a file.
func ReadBook(from string) (records []archive.Archive, err error) {
	if info, err := os.Stat(from); err != nil || !regular.IsFile(info.Mode()) {
		return nil, nil
	}
	z, err := zip.OpenReader(from)
	if err != nil {
		return nil, nil
	}
	defer func() { err = errors.Join(err, z.Close()) }()
	if _, err := fs.Stat(z, indexEntry); err != nil {
		return nil, nil
	}
	ids, byEntry, err := readBookEntries(z.File)
	if err != nil {
		return nil, err
	}
	for _, id := range ids {
		a := byEntry[recordEntry(id)]
		if a.ID != id {
			return nil, &fault.Error{Kind: fault.ErrNoFile, Path: recordEntry(id)}
		}
		records = append(records, a)
		delete(byEntry, recordEntry(id))
	}
	if len(byEntry) > 0 {
		return nil, &fault.Error{Kind: fault.ErrNotArchive, Path: indexEntry}
	}
	return records, nil
}

// readBookEntries returns the IDs in the index of a book, and its records by entry name.
func readBookEntries(files []*zip.File) (ids []string, byEntry map[string]archive.Archive, err error) {
	byEntry = map[string]archive.Archive{}
	budget := int64(maxTotalSize)
	for _, f := range files {
		if strings.HasPrefix(f.Name, attachmentsDir) {
			continue
		}
		content, err := readEntry(f, min(archive.MaxSize, budget))
		budget -= int64(len(content))
		switch {
		case err != nil:
		case f.Name == indexEntry:
			ids = strings.Fields(string(content))
		case strings.HasPrefix(f.Name, meetingsDir) && strings.HasSuffix(f.Name, ".jsonl"):
			byEntry[f.Name], err = archive.Read(bytes.NewReader(content))
		}
		if faultErr, ok := errors.AsType[*fault.Error](err); ok {
			faultErr.Path = f.Name
		}
		if err != nil {
			return nil, nil, err
		}
	}
	return ids, byEntry, nil
}

// UnpackTemplates is like [Unpack] for a file from [WriteBook], which has no documents.
func UnpackTemplates(from, templateDir string) error { return unpack(from, nil, templateDir) }
