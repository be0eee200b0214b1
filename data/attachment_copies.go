package data

import (
	"errors"
	"time"

	"thuky/data/attachments"
	"thuky/data/backup"
	"thuky/data/handover"
	"thuky/data/store"
	"thuky/meeting"
)

// This file makes attachments travel with their records.

// AttachmentFolder returns the folder of attachments for the database file or address at path.
func AttachmentFolder(path string) (attachments.Folder, error) {
	local, err := LocalPath(path)
	return attachments.Beside(local), err
}

// MeetingsWithAttachments returns those of the meetings ids that have attachments. It skips unreadable records.
func MeetingsWithAttachments(from store.Source, ids ...string) (meetings []*meeting.Meeting) {
	for _, id := range ids {
		if events, _ := from.Events(id); meeting.MayHaveAttachments(events) {
			if m, err := meeting.Fold(events); err == nil {
				meetings = append(meetings, m)
			}
		}
	}
	return meetings
}

// ReceiveAttachments copies to a folder the files of the meetings that it lacks, from the handover file or
// archive at path, or from the folder beside that. The error names those that are in neither.
func ReceiveAttachments(into attachments.Folder, path string, meetings ...*meeting.Meeting) (err error) {
	for _, m := range meetings {
		for _, a := range m.Attachments {
			if into.Check(a) != nil {
				err = errors.Join(err, into.Receive(handover.OpenerOf(path, m), a))
			}
		}
	}
	return err
}

// A FileMirror keeps the attachments in the second backup location, and on the sticks from which meetings were
// continued. It works apart from the [Mirror], so that the copy of a record never waits for a large file.
type FileMirror struct {
	be     Backend
	drives func() []string

	lists    map[string]attachmentList // by meeting ID
	failures map[string]failedCopy     // by the path that could not be written
}

// An attachmentList holds the attachments of a meeting as of one event.
type attachmentList struct {
	head meeting.Hash
	list []meeting.Attachment
}

// A failedCopy is not repeated at once, because a file that fills a stick would keep the record off it.
type failedCopy struct {
	at  time.Time
	err error
}

// NewFileMirror is like [NewMirror].
func NewFileMirror(be Backend, drives func() []string) *FileMirror {
	return &FileMirror{be, drives, map[string]attachmentList{}, map[string]failedCopy{}}
}

// Sync copies each attachment to the locations that lack it, and fetches from them any that this computer
// lacks. A borrowed stick receives only the files of its own meeting. The [Mirror] reports an absent stick.
// Sync returns the time spent on reading records, and must not be called from two goroutines at once.
func (fm *FileMirror) Sync() (busy time.Duration, err error) {
	own, _ := backup.Locate(fm.be, fm.drives)
	ids, _ := fm.be.File().IDs() // an unreadable database is reported elsewhere
	for _, id := range ids {
		origin, _ := backup.Locate(backup.Origin(fm.be, id), fm.drives)
		for _, location := range []string{own, origin} {
			if location == "" || !backup.IsPlace(location) {
				continue
			}

			here, there := fm.be.attachmentFolder(), attachments.In(location)
			if !here.Exists() && !there.Exists() {
				continue
			}
			begun := time.Now()
			list := fm.attachmentsOf(id)
			busy += time.Since(begun)
			err = errors.Join(err, fm.copyAbsent(here, there, list), fm.copyAbsent(there, here, list))
		}
	}
	return busy, err
}

// attachmentsOf returns the attachments of the meeting id. It reads the record only if that has changed.
func (fm *FileMirror) attachmentsOf(id string) []meeting.Attachment {
	if head, err := fm.be.File().Head(id); err == nil && head.Hash != fm.lists[id].head {
		latest := attachmentList{head: head.Hash}
		for _, m := range MeetingsWithAttachments(fm.be.File(), id) {
			fm.be.AdoptScan(m, fm.be.attachmentFolder())
			latest.list = m.Attachments
		}
		fm.lists[id] = latest
	}
	return fm.lists[id].list
}

// copyAbsent copies the files of list that only the first folder has.
func (fm *FileMirror) copyAbsent(from, to attachments.Folder, list []meeting.Attachment) (err error) {
	for _, a := range list {
		if to.Has(a.File) || !from.Has(a.File) {
			continue
		}
		if time.Since(fm.failures[to.Path(a.File)].at) < time.Minute {
			err = errors.Join(err, fm.failures[to.Path(a.File)].err)
		} else if copyErr := to.Receive(from.Open, a); copyErr != nil {
			fm.failures[to.Path(a.File)] = failedCopy{time.Now(), copyErr}
			err = errors.Join(err, copyErr)
		}
	}
	return err
}
