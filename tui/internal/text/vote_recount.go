package text

import "thuky/meeting/lang"

// Texts of the second count.
var (
	RecountAll = lang.Text{
		"Đã kiểm lại đủ %d phiếu. Nhấn Enter để đối chiếu.", "Recounted %d ballot paper(s). Press Enter to compare.",
	}
	RecountBegin   = lang.Text{"kiểm phiếu lần hai", "start a second count"}
	RecountTeller  = lang.Text{"Người kiểm lần hai", "Second teller"}
	PapersBear     = lang.Text{"Trên phiếu", "Ballot papers"}
	PapersLoose    = lang.Text{"không có số thứ tự", "not numbered"}
	PapersNumbered = lang.Text{"có số thứ tự", "numbered"}
	PapersBearHint = lang.Text{
		"Phiếu không có số được so theo nội dung, nhập theo thứ tự nào cũng được.",
		"You can enter unnumbered ballot papers in any order.",
	}
	RecountShort = lang.Text{
		"Còn %d phiếu của lần kiểm thứ nhất chưa được nhập lại.",
		"Still to recount: %d ballot paper(s).",
	}
	RecountEnd    = lang.Text{"kết thúc kiểm lần hai", "end the second count"}
	RecountPaper  = lang.Text{"Kiểm lần hai: phiếu số %d · %s", "Second count: ballot paper %d · %s"}
	RecountDone   = lang.Text{"Kiểm lần hai: %d phiếu, lệch %d", "Second count: %d ballot paper(s), %d different"}
	RecountAgreed = lang.Text{"Kiểm lần hai: %d phiếu, đã thống nhất", "Second count: %d ballot paper(s), agreed"}
	DifferHead    = lang.Text{
		"Hai lần kiểm lệch nhau ở các phiếu sau. Nhấn Enter để thống nhất.",
		"The counts differ on these ballot papers. Press Enter to resolve each.",
	}
	DifferSettle   = lang.Text{"thống nhất phiếu số %d", "resolve ballot paper %d"}
	DifferSettleIt = lang.Text{"thống nhất phiếu", "resolve difference"}
	DifferFirst    = lang.Text{"Lần một: %s", "First count: %s"}
	DifferSecond   = lang.Text{"Lần hai: %s", "Second count: %s"}
	DifferNone     = lang.Text{"không có phiếu này", "not entered"}
	DifferBlank    = lang.Text{"không đánh dấu tên nào", "no name marked"}
)
