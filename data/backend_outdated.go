package data

import (
	"sync"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// exportFolders is held while export folders are in use, because files are moved between them in the
// background.
var exportFolders sync.Mutex

// MoveOutdatedExports calls [export.MoveOutdated] for [Backend.ExportFolder].
func (be Backend) MoveOutdatedExports(m *meeting.Meeting) (moved lang.Text, warning error) {
	exportFolders.Lock()
	defer exportFolders.Unlock()
	return export.MoveOutdated(m, be.ExportFolder())
}

// MoveOutdatedBookExports calls [export.MoveOutdatedInBook] for [Backend.ExportFolder].
func (be Backend) MoveOutdatedBookExports(
	m *meeting.Meeting, book func() ([]*meeting.Meeting, []paper.Document),
) (moved lang.Text, warning error) {
	exportFolders.Lock()
	defer exportFolders.Unlock()
	return export.MoveOutdatedInBook(m, be.ExportFolder(), book)
}

// FindOutdatedExports calls [export.FindOutdated] for [Backend.ExportFolder].
func (be Backend) FindOutdatedExports(m *meeting.Meeting) error {
	exportFolders.Lock()
	defer exportFolders.Unlock()
	return export.FindOutdated(m, be.ExportFolder())
}
