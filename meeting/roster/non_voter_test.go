package roster_test

import (
	"strings"
	"testing"

	"thuky/meeting/roster"
)

func TestNonVoterPhrase_FindsProbationersAndObservers(t *testing.T) {
	for words, want := range map[string]string{
		"Giáo viên, ĐẢNG VIÊN DỰ BỊ": "dự bị", "dang vien du bi": "du bi", "Clerk (non-voting)": "non voting",
		"Probationary member": "probationary", "Observers:": "observers",
	} {
		if got := roster.NonVoterPhrase(words); got != want {
			t.Errorf("%q: got %q, want %q", words, got, want)
		}
	}
}

func TestNonVoterPhrase_LeavesEverydayPositions(t *testing.T) {
	const positions = "Đảng viên;Đảng viên chính thức;Bí thư;Phó Bí thư;Chi ủy viên;Giáo viên;Kế toán;Dự họp;" +
		"Cán bộ thiết bị;Phụ trách dự án;Dự báo viên;Chuẩn bị tài liệu;Bị ốm;Có quyền biểu quyết;Quan trắc viên;" +
		"Giảng viên Trường Dự bị Đại học;Quân nhân dự bị động viên;Tổ trưởng;Ủy viên;Miễn sinh hoạt;" +
		"Chair;Vice-Chair;Treasurer;Secretary;Trustee;Voting member;Full member;Life member;Non-executive director;" +
		"Probation Officer;Observatory warden;Clerk;Councillor;Co-opted;Ex officio;Apologies;Has a vote;" +
		"No phone;General Manager;Parent governor"
	for position := range strings.SplitSeq(positions, ";") {
		if got := roster.NonVoterPhrase(position); got != "" {
			t.Errorf("%q has %q", position, got)
		}
	}
}
