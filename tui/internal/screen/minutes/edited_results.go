package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/paper"
	"thuky/tui/internal/text"
)

// An EditedResult is the report of a vote that the secretary reworded or left out, as three lines
// for her to compare before she signs.
type EditedResult struct{ Section, Hers, Record string }

// EditedResults returns the edited results in those of the named documents of m that are minutes
// to sign. It returns nil once they are signed.
func EditedResults(l lang.Speaker, m *meeting.Meeting, documents []string) (results []EditedResult) {
	isConfidential := slices.Contains(documents, paper.ConfidentialKind)
	isPublic := slices.Contains(documents, "minutes")
	hasMinutes := isConfidential || isPublic
	if !hasMinutes || !m.Signing.IsZero() || len(m.EditedEntryKeys()) == 0 {
		return nil
	}
	if !isConfidential {
		m = m.Public()
	}
	plain := func(lines []string) string {
		return strings.Join(markup.PlainLines(slices.DeleteFunc(slices.Clone(lines), markup.IsHeaderRule)), "\n")
	}
	for _, s := range paper.MinutesSections(m) {
		for _, e := range s.Entries {
			if !e.IsEditedResult() || e.Generated == nil {
				continue
			}
			if !isPublic && !m.Secrets().IsEntryConfidential(e.Key) && !m.Secrets().HasItem(s.ID.AgendaItemID()) {
				continue
			}
			hers := l.T(text.EntryYouSay, plain(e.Lines))
			if e.Omit {
				hers = l.T(text.EntryYouLeftOut)
			}
			record := l.T(text.EntryRecordSays, plain(e.GeneratedLines))
			results = append(results, EditedResult{sectionName(l, s), hers, record})
		}
	}
	return results
}

// sectionName returns the heading of the agenda item of s, or the name of any other section.
func sectionName(l lang.Speaker, s paper.Section) string {
	if s.Item != nil {
		return s.Item.Heading()
	}
	return l.T(text.SectionNames[s.ID])
}
