package paper

import (
	"testing"

	"thuky/meeting"
)

func TestMinutes_GiveDateOfNextMeeting(t *testing.T) {
	day := meeting.NextDateSet{NextDate: meeting.NextDate{Date: "2026-04-07"}}
	evening := meeting.NextDateSet{NextDate: meeting.NextDate{Date: "2026-04-07", Time: "19:30"}}
	newTestMeeting(t).callRoll().wantNotInMinutes("tiếp theo").
		at(9, 0, day).wantMinutes("Lần họp tiếp theo: ngày 07 tháng 4 năm 2026.").
		at(9, 0, evening).wantMinutes("Lần họp tiếp theo: 19 giờ 30, ngày 07 tháng 4 năm 2026.")
	club := newClub(t).at(19, 30, day).wantMinutes("The next meeting will be held on Tuesday 7 April 2026.")
	checkGolden(t, "english/minutes-with-next-date", Minutes(club.at(19, 30, evening).m))
}
