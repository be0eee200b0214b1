package text

import "thuky/meeting/lang"

// Texts for a ballot paper that has a box for "against".
var (
	MotionPaperHint = lang.Text{
		"gõ số dòng nếu đồng ý, dấu - nếu không đồng ý", "type the line's number if for, or - if against",
	}
	MotionPaperUnmarked = lang.Text{
		"Phiếu số %d không đánh dấu ô nào. Ghi là phiếu trắng? Nếu phiếu không đồng ý tất cả, nhấn Ctrl+A.",
		"Ballot paper %d has no marks. Record it as blank? If it is against on every line, press Ctrl+A.",
	}
	PileUntypedHint = lang.Text{
		"Gõ số các tên đồng ý. Tên khác là không đồng ý; tên để trống thì thêm dấu chấm, như 1 2 3.",
		"Type the numbers marked for. The rest are against. For a blank name, add a full stop, as in 1 2 3.",
	}
	PileMotionsHint = lang.Text{
		"Gõ số các dòng tán thành; dòng không tán thành thì thêm dấu -, như 1 2 3-. Dòng khác là không ý kiến.",
		"Type the lines marked for. Add - to a line marked against, as in 1 2 3-. The rest abstain.",
	}
	TotalsAgainstHint = lang.Text{
		"Gõ số đồng ý, không đồng ý, không đánh dấu, như 9 3 1. Nếu chỉ gõ một số, các phiếu có đánh dấu còn lại là không đồng ý.",
		"Type the votes for, against and unmarked, such as 9 3 1. With one number, the other marked ballot papers are against.",
	}
	TotalsAgainstNeeded = lang.Text{
		"Chưa có số không tán thành. Hãy gõ số đó sau số tán thành, kể cả khi là 0.",
		"The votes against are missing. Type them after the votes for, even if they are 0.",
	}
)
