// Package attach lets the secretary attach files to the open meeting, and manage them.
//
// She answers first, and the files are then copied in the background, so that no key waits for one.
//
// Most of its tests are in tui/internal/story/procedure/attachments_test.go and
// tui/command/attachments_test.go.
package attach

import (
	"cmp"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Files finds, stores and opens attachments. It is a subset of tui.Backend, which documents the methods.
type Files interface {
	AttachableFiles() (files, folders []string)
	FilesIn(path string) (files []string, isFolder bool)
	StoreFiles(paths []string) []meeting.StoredFile
	MissingAttachments(m *meeting.Meeting) []meeting.ID
	OpenAttachment(a meeting.Attachment) error
}

// A Desk copies files, and records them once the application is ready; see [Desk.Finish].
type Desk struct {
	files   Files
	copying int   // the number of jobs in the background
	copied  []job // oldest first
}

// New returns a Desk with nothing to do.
func New(files Files) *Desk { return &Desk{files: files} }

// A wish says what is to become of one file.
type wish struct {
	path  string
	owner meeting.Owner // zero unless the file is a new attachment
	title string        // empty for the file's name

	replaces meeting.ID // the attachment that gets this file, if any
	restores meeting.ID // the missing attachment that this file must be, if any
}

// A job is a list of files that are recorded, and undone, together.
type job struct {
	meetingID string
	wishes    []wish
	stored    []meeting.StoredFile
}

// start returns a request that copies the files of the wishes in the background.
func (d *Desk) start(wishes ...wish) ui.WithContext {
	return func(c *ui.Context) request.Request {
		j := job{meetingID: c.MeetingID, wishes: wishes}
		store := request.Background(func() tea.Msg {
			j.stored = d.files.StoreFiles(slice.Map(wishes, func(w wish) string { return w.path }))
			return request.Call(func() { d.copying, d.copied = d.copying-1, append(d.copied, j) })
		})
		return request.UnlessReplaying(func() request.Request {
			d.copying++
			return request.Batch{ui.Notify{Text: c.T(text.AttachCopying)}, store}
		})
	}
}

// IsBusy reports whether any file, of any meeting, is being copied or waits to be recorded.
func (d *Desk) IsBusy() bool { return d.copying > 0 || len(d.copied) > 0 }

// HasCopied reports whether [Desk.Finish] has anything to do for the meeting with the given ID.
func (d *Desk) HasCopied(meetingID string) bool {
	return slices.ContainsFunc(d.copied, func(j job) bool { return j.meetingID == meetingID })
}

// Finish returns a request that records the oldest copied files of the open meeting, and reports any that were
// refused. Call it only if [Desk.HasCopied] is true and an event may be recorded.
func (d *Desk) Finish(c *ui.Context) request.Request {
	at := slices.IndexFunc(d.copied, func(j job) bool { return j.meetingID == c.MeetingID })
	j := d.copied[at]
	d.copied = slices.Delete(d.copied, at, at+1)

	var bodies []meeting.Body
	var problems []string
	for i, file := range j.stored {
		body, err := j.wishes[i].payload(c, file, len(bodies) > 0)
		switch {
		case err != nil:
			problems = append(problems, c.Explain(err))
			continue
		case body != nil:
			bodies = append(bodies, body)
		}
		if file.LacksFonts {
			problems = append(problems, c.T(c.Literal(text.AttachLacksFonts, file.Title)))
		}
	}

	report := j.report(c, len(bodies), problems)
	if bodies == nil {
		return report
	}
	return ui.Record{Bodies: bodies, Then: report, Automatic: true, MayPublish: true}
}

// payload returns the event payload that fulfils w, or nil if storing the file was enough.
func (w wish) payload(c *ui.Context, file meeting.StoredFile, isJoined bool) (meeting.Body, error) {
	a, isKnown := c.Meeting.AttachmentFor(file, w.owner, w.title)
	old, _ := c.Meeting.Attachment(cmp.Or(w.replaces, w.restores)) // the check below reports if it has gone

	var body meeting.Body
	switch {
	case file.Err != nil:
		return nil, file.Err
	case old.File.IsSameAs(file.File):
		return nil, nil
	case w.restores != "":
		return nil, lang.Errorf(nil, text.AttachOtherFile)
	case w.replaces != "":
		old.File = file.File
		body = meeting.AttachmentChanged{Attachment: old}
	case isKnown:
		return nil, nil
	default:
		a.ID = c.NewID()
		body = meeting.FileAttached{Attachment: a, Joined: isJoined}
	}

	_, err := c.CheckedRecord(body)
	return body, err
}

// report returns a request that says how many files were recorded, and lists any problems.
func (j job) report(c *ui.Context, recorded int, problems []string) request.Request {
	done := c.T(text.AttachDone, recorded)
	switch {
	case recorded == 0:
		done = c.T(text.AttachKnown)
	case j.wishes[0].replaces != "":
		done = c.T(text.AttachReplaced)
	}
	if problems == nil {
		return ui.Remark(done)
	}

	line := problems[0]
	if recorded > 0 {
		problems = append(problems, done)
	}
	message := dialog.NewMessage(c.T(text.AttachProblems), strings.Join(problems, "\n\n"))
	// A refused file is in no event, so nothing else hides its name.
	if c.VisibleToRoom && c.Meeting.HasClosedSession() {
		return ui.Warn{Text: c.T(text.AttachProblems), PrivateText: line}
	}
	return ui.Report{Line: line, IsError: true, Dialog: message}
}
