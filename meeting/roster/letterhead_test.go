package roster_test

import (
	"testing"

	"thuky/meeting/roster"
)

func TestLetterhead_ReadsLinesAboveList(t *testing.T) {
	for above, want := range map[string]roster.Letterhead{
		"BỘ MẪU;;CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM\nCỤM THI ĐUA SỐ 9;;Độc lập - Tự do - Hạnh phúc\n" +
			";;Hà Nội, ngày 5 tháng 1 năm 2027\nDANH SÁCH ĐƠN VỊ NĂM 2026\nĐịa điểm: Hội trường A": {
			Organisation: "CỤM THI ĐUA SỐ 9", Superior: "BỘ MẪU", Place: "Hội trường A", City: "Hà Nội", Year: 2026,
		},
		"Đơn vị: Trường Mẫu\n……, ngày … tháng … năm 2025": {Organisation: "Trường Mẫu"},
		"Elm Rowing Club – members 2026\nVenue:;Old Hall": {Organisation: "Elm Rowing Club", Place: "Old Hall", Year: 2026},
		"List of council members\nPrinted: 2019":          {},
		"Please check your details":                       {},
	} {
		r := mustFind(t, splitRows(above+"\nSTT;Đơn vị;Điện thoại\n1;Vụ A;0912345678")...)
		if got := r.Letterhead(); got != want {
			t.Errorf("%q: %+v", above, got)
		}
	}
}
