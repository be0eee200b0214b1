package data

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"thuky/data/archive"
	"thuky/data/disk"
	"thuky/data/export"
	"thuky/data/fault"
	"thuky/data/handover"
	"thuky/data/table"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// HandOverBook packs the meetings with the given IDs into one handover file, with their
// attachments, and returns its path. If it returns both a path and
// an error, the error describes what the file lacks.
func (be Backend) HandOverBook(ids []string) (path string, err error) {
	var records []archive.Archive
	attached := handover.Attached{Folder: be.attachmentFolder()}
	for _, id := range ids {
		events, err := be.Events(id)
		if err != nil {
			return "", err
		}
		v, err := archive.Verify(id, events) // the recipient would refuse the whole file
		if err != nil {
			return "", err
		}

		records = append(records, archive.Archive{ID: id, Events: events})
		path = be.bookPath(v.Meeting.Info, "", handover.Extension)
		be.AdoptScan(v.Meeting, attached.Folder)
		attached.List = append(attached.List, v.Meeting.Attachments...)
	}

	rules, err := be.Setting(meeting.NamedRulesKey)
	if err != nil {
		return "", err
	}

	if err := disk.MakeFolder(be.ExportFolder()); err != nil {
		return "", fault.MakingFolder(be.ExportFolder(), err)
	}
	skipped, err := handover.WriteBook(path, records, attached, be.databaseDir(), rules)
	if err != nil {
		return "", err
	}
	return path, skipped
}

// bookPath returns an unused path for the book of the organisation in info, whose name ends with
// suffix and extension. An earlier file is never replaced, because it may have a meeting that was
// deleted since.
func (be Backend) bookPath(info meeting.Info, suffix, extension string) string {
	title := lang.Text{"sổ biên bản ", "minute book "}.In(info.Locale.Lang()) + info.Organisation
	stem := filepath.Join(be.ExportFolder(), export.Slug(title)+suffix)
	path := stem + extension
	for n := 2; ; n++ {
		if _, err := os.Lstat(path); err != nil {
			return path
		}
		path = fmt.Sprintf("%s-%d%s", stem, n, extension)
	}
}

// TakeOverBook imports every meeting in a file from HandOverBook, as TakeOver imports
// one. If any part of the file is damaged, it imports nothing. It returns nil, nil if
// path is not such a file. An error beside some meetings describes what is missing
// or breaks a current rule.
func (be Backend) TakeOverBook(path string) ([]meeting.ImportedCopy, error) {
	path = table.Pasted(path)
	records, err := readBook(path)
	if records == nil {
		return nil, err
	}
	imported, err := importBook(withoutMirrorCheck(be.Keeper), records)
	if err != nil {
		return imported, err
	}

	err = errors.Join(doubtsOf(records), handover.UnpackTemplates(path, be.databaseDir()))
	for _, c := range imported {
		received := MeetingsWithAttachments(be.Source(), c.ID)
		err = errors.Join(err, ReceiveAttachments(be.attachmentFolder(), path, received...))
	}
	return imported, errors.Join(err, be.mergeSavedRules(handover.Rules(path)))
}

// RestoreBook is like [Backend.TakeOverBook], but imports only the records, into the
// database at path. It returns fault.ErrDoubted only if every record was imported.
func RestoreBook(path, bookPath string) ([]meeting.ImportedCopy, error) {
	records, err := readBook(bookPath)
	if records == nil {
		return nil, err
	}
	into, err := openForImport(path)
	if err != nil {
		return nil, err
	}
	imported, err := importBook(into, records)
	return imported, cmp.Or(errors.Join(err, into.Close()), doubtsOf(records))
}

// A bookRecord is a verified record from the file of a book.
type bookRecord struct {
	archive.Verified
	events []meeting.Event
}

// doubtsOf returns a warning for each record that breaks a current rule, or nil.
func doubtsOf(records []bookRecord) (warnings error) {
	for _, r := range records {
		warnings = errors.Join(warnings, r.Doubted())
	}
	return warnings
}

// readBook reads and verifies every record in the file of a book. It returns nil, nil if
// path is not such a file.
func readBook(path string) (records []bookRecord, err error) {
	archives, err := handover.ReadBook(path)
	if err != nil {
		return nil, bookRefusal(path, err)
	}
	for _, a := range archives {
		v, err := a.Verify(path)
		if err != nil {
			return nil, bookRefusal(path, err)
		}
		records = append(records, bookRecord{v, a.Events})
	}
	return records, nil
}

func bookRefusal(path string, cause error) error {
	sentence, _ := lang.Sentence(cause)
	return lang.Errorf(cause, lang.Text{
		"Chưa nhận hồ sơ nào, vì một phần của tệp %s không đọc được. Hãy xin lại tệp. Nguyên nhân: %s",
		"Nothing was imported, because part of %s cannot be read. Ask for the file again. The cause: %s",
	}, filepath.Base(path), cmp.Or(sentence, lang.Same(cause.Error())))
}

// stoppedImportError reports how many meetings of a book arrived before a save failed.
func stoppedImportError(arrived, all int, cause error) error {
	sentence, _ := lang.Sentence(cause)
	return lang.Errorf(cause, lang.Text{
		"Mới nhận được %d trong số %d hồ sơ. %s",
		"The import stopped after %d of %d meetings. %s",
	}, arrived, all, cmp.Or(sentence, lang.Same(cause.Error())))
}

// importBook imports the records in order, and stops at the first that cannot be saved.
func importBook(into importer, records []bookRecord) (imported []meeting.ImportedCopy, err error) {
	for _, r := range records {
		id, apart := localIDFor(into, archive.Archive{ID: r.ID, Events: r.events})
		local, _ := into.Events(id) // empty if the meeting is new here
		shared := commonPrefixLen(local, r.events)
		c := meeting.ImportedCopy{Here: len(local) - shared, There: len(r.events) - shared}
		if c.There > 0 {
			if err := into.Import(id, r.events); err != nil {
				return imported, stoppedImportError(len(imported), len(records), err)
			}
		}
		if apart != nil {
			c.Here, c.There = apart.Here, apart.There
		}
		c.Summary = meeting.Summarize(id, r.Meeting)
		imported = append(imported, c)
	}
	return imported, nil
}
