package data_test

import (
	"path/filepath"
	"strings"
	"testing"

	"thuky/data"
	"thuky/data/demo"
	"thuky/data/fixture"
	"thuky/meeting"
)

func TestChooseExportFolder_IsTestedAndRemembered(t *testing.T) {
	home := fixture.UseHome(t)
	be, chosen, file := data.Backend{}, filepath.Join(home, "Minutes", "2026"), filepath.Join(home, "file")
	usual := be.ExportFolder()
	fixture.Write(t, file, nil)
	fixture.Must(t, be.ChooseExportFolder(`"`+chosen+`"`))
	if err := be.ChooseExportFolder(filepath.Join(file, "below")); err == nil {
		t.Error("a folder that cannot be created was accepted")
	}

	events, _ := demo.Finished()
	m, err := meeting.Fold(events)
	fixture.Must(t, err)
	paths, err := data.Backend{}.Export(m, []string{"minutes"}, []string{"md"}, func(int, int) {})
	if err != nil || !strings.HasPrefix(paths[0], chosen) {
		t.Errorf("exported %q, %v; want it in %s", paths, err, chosen)
	}

	fixture.Must(t, be.ChooseExportFolder(""))
	if got := be.ExportFolder(); got != usual {
		t.Errorf("the folder is %s, want %s again", got, usual)
	}
}
