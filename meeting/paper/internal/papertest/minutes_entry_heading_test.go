package papertest_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/papertest"
)

func TestMinutes_RaiseItemsWithoutProceedingsHeading(t *testing.T) {
	h := papertest.NewStaffMeeting(t).Now(meeting.ItemBegun{Item: "reports"}).
		Write(meeting.ItemSection("reports"), "# Khó khăn", "Thiếu người.")
	wantLevels := func(want ...int) {
		t.Helper()
		var got []int
		for _, b := range paper.Minutes(h.M).Body {
			heading, _ := b.(document.Heading)
			if strings.Contains(heading.Text, "hó khăn") { // the item, then its sub-heading
				got = append(got, heading.Level)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("the headings have the levels %v, want %v", got, want)
		}
	}
	wantLevels(2, 3)
	h.Omit("head/course")
	wantLevels(1, 2)
	h.Write(meeting.HeadSection, "# Diễn biến", "Cuộc họp có ba phần.")
	wantLevels(2, 3)
}
