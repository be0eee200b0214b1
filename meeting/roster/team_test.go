package roster_test

import (
	"slices"
	"testing"
)

func TestNewPlan_JoinsTeamOnlyToPostThatNeedsIt(t *testing.T) {
	const rows = `
Lê Thị An;Chủ tịch Công đoàn;Tự nhiên
Vũ Thị Cúc;Giáo viên;Tự nhiên
Vũ Thị Cúc;Giáo viên;Xã hội
Đỗ Văn Dũng;Phó tổ trưởng;Xã hội
Hà Văn Én;;Văn phòng`

	for heading, first := range map[string]string{
		"Tổ":              "Chủ tịch Công đoàn",
		"Đơn vị công tác": "Chủ tịch Công đoàn, Tự nhiên",
	} {
		var got []string
		for _, e := range planList(t, true, "Họ và tên;Chức vụ;"+heading+rows, 0).Entries {
			got = append(got, e.Representative.Office)
		}

		want := []string{first, "Giáo viên, Tự nhiên", "Giáo viên, Xã hội", "Phó tổ trưởng, Xã hội", "Văn phòng"}
		if !slices.Equal(got, want) {
			t.Errorf("%s: the offices are %q, want %q", heading, got, want)
		}
	}
}
