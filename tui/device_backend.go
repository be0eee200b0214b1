package tui

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/phrase"
	"thuky/meeting/returned"
	"thuky/meeting/roster"
	"thuky/meeting/slice"
)

// NewDeviceBackend wraps a Backend for use on an assistant's device. The
// result can only read a meeting, append that device's events and store that
// device's drafts. No other operation reaches the wrapped Backend.
func NewDeviceBackend(backend Backend, device Device) Backend {
	return deviceBackend{backend: backend, source: device.eventSource()}
}

// errNotAllowedAtDevice is the error for operations that a device may not
// perform.
var errNotAllowedAtDevice error = &meeting.Refusal{Why: meeting.ErrSeat}

// deviceBackend restricts a Backend to the work of one device.
type deviceBackend struct {
	backend Backend
	source  string // the device's meeting.Event.Seat
}

func (b deviceBackend) Events(id string) ([]meeting.Event, error) { return b.backend.Events(id) }
func (b deviceBackend) NewID() meeting.ID                         { return b.backend.NewID() }

func (b deviceBackend) Append(id string, e meeting.Event, drafts ...string) error {
	if e.Seat != b.source {
		return errNotAllowedAtDevice
	}
	keys := slice.Map(drafts, b.draftKey)
	return b.backend.Append(id, e, keys...)
}

// draftKey prefixes key, to keep the device's drafts apart from the
// secretary's.
func (b deviceBackend) draftKey(key string) string { return "seat/" + b.source + "/" + key }

func (b deviceBackend) SaveDraft(id, key string, value []byte) error {
	return b.backend.SaveDraft(id, b.draftKey(key), value)
}

func (b deviceBackend) Draft(id, key string) ([]byte, error) {
	return b.backend.Draft(id, b.draftKey(key))
}

func (deviceBackend) Summaries() ([]meeting.Summary, error) { return nil, nil }
func (deviceBackend) Import(string, []meeting.Event) error  { return errNotAllowedAtDevice }
func (deviceBackend) Setting(string) ([]byte, error)        { return nil, nil }
func (deviceBackend) SaveSetting(string, []byte) error      { return errNotAllowedAtDevice }
func (deviceBackend) Papers() (papers, formats []string)    { return nil, nil }
func (deviceBackend) Phrases() (own phrase.Set, path string, made bool, err error) {
	return own, "", false, errNotAllowedAtDevice
}
func (deviceBackend) Agendas() ([]meeting.Template, error) { return nil, nil }
func (deviceBackend) Rules() ([]meeting.NamedRule, error)  { return nil, nil }
func (deviceBackend) RosterFiles() []string                { return nil }
func (deviceBackend) TextFiles() []string                  { return nil }
func (deviceBackend) Encodings() []string                  { return nil }
func (deviceBackend) TakeOver(string) (string, error)      { return "", errNotAllowedAtDevice }
func (deviceBackend) HandoverFiles() []string              { return nil }
func (deviceBackend) Open(string) error                    { return errNotAllowedAtDevice }
func (deviceBackend) Backup(string) error                  { return nil }
func (deviceBackend) ChooseSecondLocation(string) error    { return errNotAllowedAtDevice }
func (deviceBackend) ChooseExportFolder(string) error      { return errNotAllowedAtDevice }
func (deviceBackend) ExportFolder() string                 { return "" }
func (deviceBackend) SpareExportFolder() string            { return "" }
func (deviceBackend) Delete(string) (string, error)        { return "", errNotAllowedAtDevice }
func (deviceBackend) Path() string                         { return "" }

func (deviceBackend) ExportDocument(paper.Document, []string) ([]string, error) {
	return nil, errNotAllowedAtDevice
}

func (deviceBackend) Export(*meeting.Meeting, []string, []string, func(done, all int)) ([]string, error) {
	return nil, errNotAllowedAtDevice
}

func (deviceBackend) Roster(string, string, string) (roster.Roster, error) {
	return roster.Roster{}, errNotAllowedAtDevice
}

func (deviceBackend) ReadText(string) ([]string, lang.Text, error) {
	return nil, lang.Text{}, errNotAllowedAtDevice
}

func (deviceBackend) ReadOutline(string) ([]string, lang.Text, error) {
	return nil, lang.Text{}, errNotAllowedAtDevice
}

func (deviceBackend) ReadAgenda(string) ([]string, lang.Text, error) {
	return nil, lang.Text{}, errNotAllowedAtDevice
}

func (deviceBackend) ReadNotes(string) ([]string, lang.Text, error) {
	return nil, lang.Text{}, errNotAllowedAtDevice
}

func (deviceBackend) ConvertNotes(string) ([]string, lang.Text, error) {
	return nil, lang.Text{}, errNotAllowedAtDevice
}

func (deviceBackend) ReadReturned(*meeting.Meeting, string) (returned.Copy, error) {
	return returned.Copy{}, errNotAllowedAtDevice
}

func (deviceBackend) HandOver(string, func(done, all int)) (string, error) {
	return "", errNotAllowedAtDevice
}

func (deviceBackend) AttachableFiles() (files, folders []string)       { return nil, nil }
func (deviceBackend) FilesIn(string) (files []string, isFolder bool)   { return nil, false }
func (deviceBackend) StoreFiles([]string) []meeting.StoredFile         { return nil }
func (deviceBackend) MissingAttachments(*meeting.Meeting) []meeting.ID { return nil }
func (deviceBackend) OpenAttachment(meeting.Attachment) error          { return errNotAllowedAtDevice }

func (deviceBackend) ExportBundle(_, _ *meeting.Meeting, _ string, _ func(done, all int)) ([]string, error) {
	return nil, errNotAllowedAtDevice
}

func (deviceBackend) MoveOutdatedExports(*meeting.Meeting) (lang.Text, error) {
	return lang.Text{}, nil
}

func (deviceBackend) MoveOutdatedBookExports(
	*meeting.Meeting, func() ([]*meeting.Meeting, []paper.Document),
) (lang.Text, error) {
	return lang.Text{}, nil
}

func (deviceBackend) FindOutdatedExports(*meeting.Meeting) error { return nil }

func (deviceBackend) HandOverBook([]string) (string, error) { return "", errNotAllowedAtDevice }

func (deviceBackend) HandOverDocuments(
	[]*meeting.Meeting, func(*meeting.Meeting) []string, paper.Document, func(done, all int),
) (string, error) {
	return "", errNotAllowedAtDevice
}

func (deviceBackend) TakeOverBook(string) ([]meeting.ImportedCopy, error) {
	return nil, errNotAllowedAtDevice
}

// MatchMinutes recognises no file.
func (deviceBackend) MatchMinutes(string) func(*meeting.Meeting) bool { return nil }
