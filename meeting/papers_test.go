package meeting_test

import (
	"thuky/meeting"
	"thuky/meeting/paper"
)

// Papers are asked too, of every record that the laws of this package read: they come from a package that imports this one.
func init() {
	meeting.BuildPapers = func(m *meeting.Meeting) {
		for _, k := range paper.Kinds() {
			k.Build(m)
		}
	}
}
