package paper

import (
	"testing"

	"thuky/meeting"
)

func TestEndMark_OnlyEndsMinutes(t *testing.T) {
	closed := func() *testMeeting {
		return newStaffMeeting(t).at(16, 0, meeting.Closed{Draft: true})
	}
	closed().write(meeting.AnnexSection, "Phụ lục").wantMinutes(endMark)
	closed().write(meeting.EndSection, "Thư ký đọc lại biên bản.").wantNotInMinutes(endMark)
	closed().reword("end/time", "Hết./.").write(meeting.EndSection, "Thêm").
		wantWarning("end/time", NoWarning).wantMinutes("Hết./.", "Thêm")
}
