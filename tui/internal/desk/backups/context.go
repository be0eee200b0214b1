// Package backups is the secretary's side of the backups. A [Manager] starts them and
// sets their second location, which is usually a USB stick. A [StickWatch] asks what to do if
// the meeting differs from its copy there. Package data writes the files.
//
// Its tests are in tui/internal/story/console/backup_test.go and
// tui/internal/story/console/usb_stick_test.go.
package backups

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Store is the storage that backups need. It is a subset of tui.Backend, which documents
// the methods.
type Store interface {
	Events(id string) ([]meeting.Event, error)
	Setting(key string) ([]byte, error)
	SaveSetting(key string, value []byte) error
	Backup(reason string) error
	ChooseSecondLocation(path string) error
}

// Context is a screen's context, with the state that decides whether to interrupt the user.
type Context struct {
	*ui.Context

	Store        Store
	Dialogs      dialog.Stack // a copy; dialogs open and close by request
	Watched      string       // the meeting to compare with the stick; empty if there is none
	Saving       bool         // a change is being saved
	MarkingPaper bool         // the user is entering a ballot paper
}

// WithContext is a request to call the function with the current Context, and to handle
// its result.
type WithContext func(Context) request.Request

// CatchUp is a request to replace the open meeting with Meeting, which has further events.
type CatchUp struct{ Meeting *meeting.Meeting }

// RecordAdded reports that the stick's diverged record is now stored under ID.
type RecordAdded struct {
	ID      string
	Meeting *meeting.Meeting
	Open    bool            // it is to replace the open meeting on the screen
	Then    request.Request // handled afterwards
}

// IsRequest implements [request.Request].
func (WithContext) IsRequest() {}

// IsRequest implements [request.Request].
func (CatchUp) IsRequest() {}

// IsRequest implements [request.Request].
func (RecordAdded) IsRequest() {}
