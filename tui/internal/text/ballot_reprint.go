package text

import "thuky/meeting/lang"

// Texts about ballot papers whose numbers or names have changed.
var (
	StatusReprint = lang.Text{"cần in lại phiếu", "reprint ballot papers"}
	ReprintNotice = lang.Text{
		"Mẫu phiếu đã đổi. Nếu đã in, nhấn F7 để in lại.",
		"Ballot paper changed. If printed, reprint with F7.",
	}
	ReprintNoticeFor = lang.Text{
		"Số thứ tự hoặc tên trên phiếu đã đổi: %s. Nếu đã in phiếu, nhấn F7 để in lại.",
		"The numbers or names on the ballot paper for %s have changed. If it is printed, press F7 to print it again.",
	}
)
