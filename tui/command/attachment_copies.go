package command

import (
	"cmp"
	"errors"
	"fmt"
	"io"

	"thuky/data"
	"thuky/data/archive"
	"thuky/data/attachments"
	"thuky/data/fault"
	"thuky/data/handover"
	"thuky/data/store"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// This file has what backup, archive, restore and verify do about attachments.

// requireMeeting returns a function that checks that a database has the meeting which args may name.
func requireMeeting(args []string) func(store.Source) error {
	return func(source store.Source) error {
		_, err := data.Find(source, cmp.Or(append(args, "")...))
		return err
	}
}

// attachmentFolder returns the folder of attachments of the database. It first adopts the scans that an
// earlier release saved among the exports of the given meetings.
func (p *program) attachmentFolder(meetings ...*meeting.Meeting) (attachments.Folder, error) {
	path, err := p.databasePath()
	if err != nil {
		return "", err
	}
	folder, err := data.AttachmentFolder(path)
	for _, m := range meetings {
		if err == nil {
			data.Backend{}.AdoptScan(m, folder)
		}
	}
	return folder, err
}

// copyAttachments copies the attachments of the meetings ids to the folder beside path, which has their
// records. It names on standard error those that this computer cannot supply, and returns any other error.
func (p *program) copyAttachments(source store.Source, path string, ids ...string) error {
	meetings := data.MeetingsWithAttachments(source, ids...)
	folder, err := p.attachmentFolder(meetings...)
	for _, m := range meetings {
		err = cmp.Or(err, p.warnOfLostFiles(folder.CopyTo(attachments.Beside(path), m.Attachments)))
	}
	return err
}

// receiveAttachments copies the attachments of the meetings ids from the file at path, or from beside it.
// Its errors are those of copyAttachments.
func (p *program) receiveAttachments(path string, ids ...string) error {
	return p.withReadOnlyDatabase(func(source store.Source) error {
		meetings := data.MeetingsWithAttachments(source, ids...)
		folder, err := p.attachmentFolder(meetings...)
		if err != nil {
			return err
		}
		return p.warnOfLostFiles(data.ReceiveAttachments(folder, path, meetings...))
	})
}

// warnOfLostFiles prints the parts of err that name a missing or changed attachment, and returns the others.
func (p *program) warnOfLostFiles(err error) (rest error) {
	if joined, ok := err.(interface{ Unwrap() []error }); ok {
		if _, isOneSentence := err.(interface{ Sentence() lang.Text }); !isOneSentence {
			for _, part := range joined.Unwrap() {
				rest = errors.Join(rest, p.warnOfLostFiles(part))
			}
			return rest
		}
	}
	if errors.Is(err, attachments.ErrMissing) || errors.Is(err, attachments.ErrChanged) {
		_, err = fmt.Fprintln(p.errOut, p.errorMessage(err))
	}
	return err
}

// An attachmentCheck verifies the attachments of the records that verify reads.
type attachmentCheck struct {
	*program
	target string // as on the command line
	used   []meeting.Attachment
	failed int
}

// after returns a function that calls report for a valid record, and then names its faulty attachments.
func (c *attachmentCheck) after(report func(archive.Verified) error) func(archive.Verified) error {
	return func(v archive.Verified) error {
		err := report(v)
		for _, a := range v.Meeting.Attachments {
			c.used = append(c.used, a)
			if problem := c.check(v.Meeting, a); problem != nil {
				fmt.Fprintln(c.errOut, v.ID+":", c.errorMessage(problem))
				if a.File.Size > 0 { // an earlier release never promised to keep its scan
					c.failed++
				}
			}
		}
		return err
	}
}

func (c *attachmentCheck) check(m *meeting.Meeting, a meeting.Attachment) error {
	if !archive.NamesFile(c.target) {
		folder, err := c.attachmentFolder(m)
		return cmp.Or(err, folder.Check(a))
	}
	return attachments.Copy(io.Discard, handover.OpenerOf(c.target, m), a)
}

// finish names the files that no meeting uses, if all were verified. It returns an error if any
// attachment was missing or had changed.
func (c *attachmentCheck) finish() error {
	if folder, err := c.attachmentFolder(); err == nil && c.target == "" {
		for _, path := range folder.Unused(c.used) {
			fmt.Fprintln(c.errOut, c.translate(lang.Text{
				"Không hội nghị nào dùng tệp %s. Tệp được giữ chừng nào còn cần để hoàn tác hoặc khôi phục.",
				"No meeting uses %s. It is kept for as long as an undo or a backup may need it.",
			}, fault.OneLine(path)))
		}
	}

	if c.failed == 0 {
		return nil
	}
	return lang.Errorf(errCheckFailed, lang.Text{
		"Có %d tệp đính kèm bị thiếu hoặc đã thay đổi.", "Found %d missing or changed attachment(s).",
	}, c.failed)
}
