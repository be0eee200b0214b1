package meeting_test

import (
	"thuky/meeting"
	"thuky/meeting/paper"
)

// init lets the package's property tests build every document. It is in the
// external test package because package paper imports meeting.
func init() {
	meeting.BuildPapers = func(m *meeting.Meeting) {
		for _, k := range paper.Kinds() {
			k.Build(m)
		}
	}
}
