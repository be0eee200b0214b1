package label_test

import (
	"strings"
	"testing"

	"thuky/tui/internal/parse/label"
)

func TestNonVoterMark_FindsWholeCellsAndHeadings(t *testing.T) {
	for cell, want := range map[string]string{
		"Guest": "guest", "VISITORS:": "visitors", "Đại biểu khách mời": "khách mời", "Khach moi": "khach moi",
		"II. Khách mời (3 người)": "khách mời", "Mayor, guest": "guest", "Guests and observers": "guests",
		"Clerk (observer)": "observer", "Non-voting adviser": "non voting", "Status: Observer": "observer",
		"Bảo vệ, Đảng viên dự bị": "dự bị", "Đại biểu dự thính": "dự thính", "Probationary member": "probationary",
	} {
		if got := label.NonVoterMark(cell); got != want {
			t.Errorf("%q: got %q, want %q", cell, got, want)
		}
	}
}

func TestNonVoterMark_LeavesDutiesAndRemarks(t *testing.T) {
	const cells = "Đón tiếp khách mời;Đón tiếp đại biểu, khách mời;Nhà khách;Trưởng phòng Khách hàng;Sĩ quan dự bị;" +
		"Trường Dự bị đại học;Hạng hai;Visitors' Secretary;Guest-house owner;Editor, Harbour Observer;The Observer;" +
		"bringing a guest;2 guests;Member + guest;Guest: Ann Lee;Voting member;Has a vote;General Manager"
	for cell := range strings.SplitSeq(cells, ";") {
		if got := label.NonVoterMark(cell); got != "" {
			t.Errorf("%q has %q", cell, got)
		}
	}
}
