package data

import (
	"sync"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// exportFolders is held while a meeting's export folders are in use, because files are moved
// between them in the background.
var exportFolders sync.Mutex

// MoveConfidentialExports calls [export.MoveConfidential] for [Backend.ExportFolder].
func (be Backend) MoveConfidentialExports(m *meeting.Meeting) (moved lang.Text, warning error) {
	exportFolders.Lock()
	defer exportFolders.Unlock()
	return export.MoveConfidential(m, be.ExportFolder())
}

// FindConfidentialExports calls [export.FindConfidential] for [Backend.ExportFolder].
func (be Backend) FindConfidentialExports(m *meeting.Meeting) error {
	exportFolders.Lock()
	defer exportFolders.Unlock()
	return export.FindConfidential(m, be.ExportFolder())
}
