package votes

import "testing"

func TestVietnameseMotionDecision_DoesNotRepeatVerb(t *testing.T) {
	for subject, want := range map[string][2]string{
		"- Thông qua báo cáo":    {"Thông qua báo cáo", "Không thông qua báo cáo"},
		"Bầu Tổ kiểm phiếu":      {"Bầu Tổ kiểm phiếu", "Không thông qua việc bầu Tổ kiểm phiếu"},
		"nhất trí mua máy":       {"Nhất trí mua máy", "Không nhất trí mua máy"},
		"Kế hoạch năm 2025":      {"Thông qua: Kế hoạch năm 2025", "Không thông qua: Kế hoạch năm 2025"},
		"Giao ước thi đua":       {"Thông qua: Giao ước thi đua", "Không thông qua: Giao ước thi đua"},
		"Thông qua: Quy chế mới": {"Thông qua: Quy chế mới", "Không thông qua: Quy chế mới"},
	} {
		got := [2]string{vietnameseMotionDecision(true, subject), vietnameseMotionDecision(false, subject)}
		if got != want {
			t.Errorf("%q is %q", subject, got)
		}
	}
}
