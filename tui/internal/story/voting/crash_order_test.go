package voting_test

import (
	"testing"

	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// Drafts are saved one at a time, so the power may fail between any two.
func TestCount_MarksReturnOnlyOnTheirPaperAfterCrash(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Counting(5, 5, 3)).Show(ui.AgendaScreen)
	var disks []*story.Backend
	s.Backend.AfterSaveDraft = func() { disks = append(disks, s.Backend.Clone()) }

	s.HoldCommands() // the secretary is quicker than the disk
	s.Show(ui.VoteScreen).Press("enter", "23")
	s.ReleaseCommands()

	restored := 0
	for _, disk := range disks {
		s.Backend, disk.AfterSaveDraft = disk, nil
		s.Restart()
		if s.App.Controls().Gathered() != "23" {
			continue
		}
		restored++
		s.Press("enter")
		s.Assert(len(s.M().Round("r1").Papers) == 1, "the restored marks did not become a ballot paper")
	}
	s.Assert(restored > 0, "the marks were never saved")
}
