package text

import "thuky/meeting/lang"

// Texts for a lot that breaks a tie in the middle of a count.
var (
	LotRecord = lang.Text{"ghi kết quả bốc thăm", "record the lot"}
	LotDue    = lang.Text{"Bốc thăm: %s", "Draw lots: %s"}
	LotWait   = lang.Text{"Kiểm phiếu tạm dừng: cần bốc thăm", "The count has stopped for a lot"}
	LotName   = lang.Text{"Tên bốc được", "Name drawn"}
	LotBy     = lang.Text{"Người bốc thăm", "Drawn by"}
	LotHint   = lang.Text{
		"Bốc thăm bằng tay trước người chứng kiến, rồi chọn tên bằng ← →.",
		"Draw the lot by hand before witnesses, then choose the name with ← →.",
	}
)
