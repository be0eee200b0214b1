package papertest_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/minutes"
)

func TestEndMark_OnlyEndsMinutes(t *testing.T) {
	closed := func() *papertest.Meeting {
		return papertest.NewStaffMeeting(t).At(16, 0, meeting.Closed{Draft: true})
	}
	closed().Write(meeting.AnnexSection, "Phụ lục").WantMinutes("./.")
	closed().Write(meeting.EndSection, "Thư ký đọc lại biên bản.").WantNotInMinutes("./.")
	closed().Reword("end/time", "Hết./.").Write(meeting.EndSection, "Thêm").
		WantWarning("end/time", minutes.NoWarning).WantMinutes("Hết./.", "Thêm")
}
