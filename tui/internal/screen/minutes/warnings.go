package minutes

import (
	"slices"

	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// A Warning points to a passage of the minutes that may disagree with the
// meeting record, because the secretary reworded it or left it out.
type Warning struct {
	// Description names the item and the problem, but does not quote the entry.
	Description string
	// Show opens the editor at the entry.
	Show ui.EditMinutes
}

// EditedPassageWarnings returns warnings about passages of the minutes that the
// secretary reworded or left out, and that may now disagree with the meeting
// record. The warnings follow the order of the minutes. If several passages in
// a section have the same problem, they share one warning. That warning points
// to the first such passage.
func EditedPassageWarnings(c *ui.Context) (warnings []Warning) {
	if len(c.Meeting.EditedEntryKeys()) == 0 || !c.Meeting.Signing.IsZero() { // avoid building the minutes
		return nil
	}
	for _, s := range c.Entries() {
		section := sectionName(c, s)
		warned := minutes.EntriesWithWarnings([]paper.Section{s})
		for len(warned) > 0 {
			first, total := warned[0], len(warned)
			warned = slices.DeleteFunc(warned, func(e minutes.Entry) bool { return e.Warning == first.Warning })
			description := c.T(text.WarningSummaries[first.Warning], section)
			if n := total - len(warned); n > 1 {
				description = c.T(text.WarningRepeated, description, n)
			}
			warnings = append(warnings, Warning{description, ui.EditMinutes{Section: s.ID, Entry: first.Key}})
		}
	}
	return warnings
}

// countWarnedPassages returns how many passages of the minutes carry a warning
// that they may disagree with the meeting record. Signed minutes have none.
func countWarnedPassages(c *ui.Context) int {
	if len(c.Meeting.EditedEntryKeys()) == 0 || !c.Meeting.Signing.IsZero() { // avoid building the minutes
		return 0
	}
	return len(minutes.EntriesWithWarnings(c.Entries()))
}
