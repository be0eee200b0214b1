package meeting

import (
	"strings"

	"thuky/meeting/entrykey"
)

// ReportKey returns the key of a typed text that was included from a file. Minutes that
// are read aloud only name such a report.
func ReportKey(id ID) EntryKey { return TypedTextKey("report/" + id) }

// IsReport reports whether k comes from [ReportKey], or is a part of such a text.
func (k EntryKey) IsReport() bool { return strings.HasPrefix(string(k), string(ReportKey(""))) }

// RenumberedReportKey is like [ReportKey] for a report that the minutes print with numbers that
// rank below its agenda item's. The stored text keeps its own numbers, and so do its slides.
func RenumberedReportKey(id ID) EntryKey { return ReportKey("renumbered/" + id) }

// IsRenumberedReport reports whether k comes from [RenumberedReportKey], or is a part of such a text.
func (k EntryKey) IsRenumberedReport() bool {
	return strings.HasPrefix(string(k), string(RenumberedReportKey("")))
}

// AnnexedReportKey is like [ReportKey] for a report that the minutes print as an annex. Its first
// line is its title. It stays stored under its agenda item, and so is confidential with that item.
func AnnexedReportKey(id ID) EntryKey { return ReportKey("annexed/" + id) }

// IsAnnexedReport reports whether k comes from [AnnexedReportKey], or is a part of such a text.
func (k EntryKey) IsAnnexedReport() bool {
	return strings.HasPrefix(string(k), string(AnnexedReportKey("")))
}

// ResolutionKey is like [AnnexedReportKey] for the secretary's own text of a congress's resolution.
func ResolutionKey(id ID) EntryKey { return AnnexedReportKey("resolution/" + id) }

// IsResolution reports whether k comes from [ResolutionKey], or is a part of such a text.
func (k EntryKey) IsResolution() bool { return strings.HasPrefix(string(k), string(ResolutionKey(""))) }

// ReportOfAnnex returns the key of the report that the generated annex k prints, or "" if k
// identifies any other entry.
func (k EntryKey) ReportOfAnnex() EntryKey {
	report := EntryKey(strings.TrimSuffix(string(idAfterPrefix(string(k), entrykey.Annex+"/")), "/report"))
	if !report.IsAnnexedReport() {
		return ""
	}
	return report
}
