package papertest_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/minutes"
)

func TestConfidentialMinutes_OmitLinesOfAgenda(t *testing.T) {
	plan := meeting.ItemSlot{Item: "talk", Lines: []string{"Tăng lương bảo vệ 8%"}}
	h := papertest.NewMeeting(t).Now(meeting.ProgrammeSet{Items: []meeting.ItemSlot{plan}}, hidingOf("talk")).
		CallRoll().
		At(8, 10, meeting.ItemBegun{Item: "talk"}, meeting.ItemNoted{Item: "talk", Note: "Đã bàn về số liệu"})

	printed := fmt.Sprint(minutes.Confidential(h.M).Body)
	if !strings.Contains(printed, "Đã bàn về số liệu") || strings.Contains(printed, "Tăng lương") {
		t.Errorf("the confidential minutes are %s", printed)
	}
}
