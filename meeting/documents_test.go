package meeting_test

import (
	"fmt"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/awards"
	"thuky/meeting/paper/minutes"
)

// init lets the package's property tests build every document. It is in the
// external test package because package paper imports meeting.
func init() {
	meeting.BuildPapers = func(m *meeting.Meeting) {
		for _, k := range paper.Kinds() {
			k.Build(m)
		}
	}
	meeting.DumpMinutes = func(m *meeting.Meeting) string { return fmt.Sprint(paper.Minutes(m)) }
	meeting.DumpEntry = func(m *meeting.Meeting, key meeting.EntryKey) string {
		if _, e := minutes.FindEntry(paper.MinutesSections(m), key); e != nil {
			return fmt.Sprint(e.Printed)
		}
		return ""
	}
	meeting.DumpPapers = func(m *meeting.Meeting) map[string]string {
		dumps := map[string]string{"summary": fmt.Sprint(awards.ProposedBy("id", m))}
		for _, k := range paper.Kinds() {
			dumps[k.Name] = fmt.Sprint(k.Build(m))
		}
		dumps["entries"] = ""
		for _, s := range paper.MinutesSections(m.Public()) {
			for _, e := range s.Entries {
				dumps["entries"] += fmt.Sprint(e.Lines, e.GeneratedLines)
			}
		}
		return dumps
	}
}
