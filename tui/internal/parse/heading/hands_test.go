package heading_test

import (
	"testing"

	"thuky/tui/internal/parse/heading"
)

func TestCallsForHands_NeedsPlainMethodAndOneBusiness(t *testing.T) {
	for title, want := range map[string]bool{
		"Biểu quyết giơ tay suy tôn Cờ thi đua (1 đơn vị)":                  true,
		"Giơ tay biểu quyết đề nghị tặng 01 Giấy khen":                      true,
		"Bình xét Cờ thi đua của Bộ Mây và Gió (biểu quyết giơ tay)":        true,
		"Bầu Tổ trưởng (giơ tay)":                                           true,
		"Election of Chair (by show of hands)":                              true,
		"Show of hands – election of Chair":                                 true,
		"Bình xét Cờ thi đua":                                               false,
		"Bình xét Cờ thi đua (không giơ tay)":                               false,
		"Bình xét Cờ thi đua, không biểu quyết giơ tay":                     false,
		"Bình xét Cờ thi đua (giơ tay nếu chỉ có một đơn vị)":               false,
		"(Giơ tay nếu cần) bầu Tổ trưởng":                                   false,
		"Biểu quyết giơ tay hoặc gọi tên suy tôn Cờ thi đua":                false,
		"Biểu quyết giơ tay hoặc bỏ phiếu":                                  false,
		"Biểu quyết giơ tay thông qua Quy chế và bình xét Cờ thi đua":       false,
		"Thông qua báo cáo (giơ tay); bầu Tổ trưởng":                        false,
		"Election of Chair (no show of hands)":                              false,
		"Election of Chair (show of hands) and Treasurer":                   false,
		"Show of hands not allowed: election of Chair":                      false,
		"Election of Chair (show of hands) (no show of hands if contested)": false,
	} {
		if got := heading.CallsForHands(title); got != want {
			t.Errorf("%q: got %v", title, got)
		}
	}
}
