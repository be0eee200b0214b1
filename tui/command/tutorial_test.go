package command

import (
	"path/filepath"
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/meeting/lang"
)

// The test presses exactly the keys that each tutorial lists.
func TestTutorial_LeadsToMinutesAndNextMeeting(t *testing.T) {
	fixture.OutsideSample(t)
	for _, c := range []struct {
		l        lang.Lang
		page     string
		minutes  []string
		nextPage []string
	}{
		{
			lang.English, "../docs/getting-started/tutorial.md",
			[]string{"RIVERSIDE CHESS CLUB", "Agreed: to buy two chess clocks.", "Cleo to order the clocks"},
			[]string{"by Friday (done)", "The new clocks have arrived."},
		},
		{
			lang.Vietnamese, "../docs/vi/bat-dau/ghi-bien-ban.md",
			[]string{"TỔ VĂN PHÒNG", "Kết luận: Mỗi người đóng 50.000 đồng.", "Hà thu quỹ"},
			[]string{"đã thực hiện", "Quỹ đã thu đủ."},
		},
	} {
		t.Run(c.l.String(), func(t *testing.T) {
			t.Parallel()
			inExampleMonths(t, func(t *testing.T, now time.Time) {
				s := newMinuteTaker(t, c.l, now)
				for _, row := range keyCells(string(fixture.Read(t, c.page))) {
					s.followTableRow(row)
				}
				s.term.Want(c.nextPage...)

				files, err := filepath.Glob(filepath.Join(s.exportDir, "*", "*.docx"))
				if err != nil || len(files) != 1 {
					t.Fatalf("the minutes are %q, %v", files, err)
				}
				wantPassages(t, docxText(t, files[0]), c.minutes...)
			})
		})
	}
}
