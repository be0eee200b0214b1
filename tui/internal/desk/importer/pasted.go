package importer

import (
	"thuky/meeting/roster"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// PreviewPasted is like [PreviewScores] for a table that the user has pasted.
func PreviewPasted(c *ui.Context, files Files, table roster.Sheet) request.Request {
	return PreviewScores(c, pastedTable{files, table}, c.T(text.ScoresPasted))
}

// A pastedTable reads one table in place of any file.
type pastedTable struct {
	Files
	table roster.Sheet
}

func (t pastedTable) Roster(_, _, _ string) (roster.Roster, error) {
	return roster.Find([]roster.Sheet{t.table}, "")
}
