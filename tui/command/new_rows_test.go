package command

import (
	"maps"
	"path/filepath"
	"slices"
	"testing"

	"thuky/data"
	"thuky/meeting"
	"thuky/meeting/roster"
	"thuky/tui/internal/screen/attendance"
)

// Each sample is read as a list of organisations, and as one of people.
func TestSampleLists_NeedNoAnswer(t *testing.T) {
	t.Parallel()
	var paths []string
	for _, pattern := range []string{
		"../../data/table/testdata/lists/*", "../../data/table/testdata/*.csv", "testdata/*.csv", "testdata/*/*.csv",
	} {
		found, _ := filepath.Glob(pattern) // the patterns are valid
		paths = append(paths, found...)
	}

	imported := 0
	for _, path := range paths {
		r, err := data.Backend{}.Roster(path, "auto", "")
		if err != nil { // some samples show an error
			continue
		}

		imported++
		for _, arePeople := range []bool{false, true} {
			m := &meeting.Meeting{}
			m.Info.Settings.Persons = arePeople
			plan := roster.NewPlan(m, r.SplittingRemarks(), func() string { return "new" })
			asked := slices.Sorted(maps.Keys(attendance.LikelyNonVoters(m, plan)))
			for _, row := range plan.Repeats(m, false) {
				asked = append(asked, row.Line)
			}
			if asked != nil {
				t.Errorf("%s, as people %t: the rows %v need an answer", path, arePeople, asked)
			}
		}
	}
	if imported < 60 {
		t.Errorf("only %d of %d lists were read", imported, len(paths))
	}
}
