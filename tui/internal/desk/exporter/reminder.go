package exporter

import (
	"path/filepath"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// NeedsAchievementReports reports whether the exported files include the Vietnamese award proposal
// of m. Its dossier also needs a report on each winner, and some are not attached yet.
func NeedsAchievementReports(m *meeting.Meeting, paths []string) bool {
	return paper.WinnersWithoutReport(m) != nil && slices.ContainsFunc(paper.Proposal(m), func(d paper.Document) bool {
		isProposal := func(path string) bool { return strings.HasPrefix(filepath.Base(path), d.File) }
		return d.Lang == lang.Vietnamese && slices.ContainsFunc(paths, isProposal)
	})
}
