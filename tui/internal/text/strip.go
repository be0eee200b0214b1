package text

import "thuky/meeting/lang"

// Texts of the control strip below the slide. The audience can read them.
var (
	StripDocument      = lang.Text{"Màn hình của thư ký", "The secretary’s screen"}
	StripNeedsF9       = lang.Text{"Nhấn F9 để xem.", "Press F9 to see this."}
	StripHidden        = lang.Text{"%d chữ, đang ẩn", "%d word(s), hidden"}
	StripLine          = lang.Text{"dòng %d/%d", "line %d/%d"}
	StripReveal        = lang.Text{"hiện chữ khi gõ", "show my typing"}
	StripConceal       = lang.Text{"ẩn lại", "hide it again"}
	StripRevealed      = lang.Text{"CẢ PHÒNG ĐANG THẤY", "THE ROOM CAN READ THIS"}
	StripMove          = lang.Text{"di chuyển", "move"}
	StripLeave         = lang.Text{"màn hình làm việc", "working view"}
	StripGoOn          = lang.Text{"Nhấn Enter để làm tiếp.", "Press Enter to continue."}
	StripAddDirective  = lang.Text{"Nhấn + để ghi ý kiến chỉ đạo, cam kết.", "Press + to add an action."}
	StripDirectiveHint = lang.Text{"Việc cần làm.", "What needs to be done."}
	StripLeftOut       = lang.Text{"Có %d dòng không lấy.", "Left out: %d line(s)."}
)

// Texts of the control strip during a vote.
var (
	StripPaper      = lang.Text{"phiếu %d/%d", "ballot paper %d/%d"}
	StripLastPaper  = lang.Text{"vừa ghi phiếu %d: %s", "ballot paper %d: %s"}
	StripMarking    = lang.Text{"✎ đang đánh dấu", "✎ marking"}
	StripCheckPaper = lang.Text{
		"Hãy xem lại lá phiếu này. Nếu đã nhập đúng, nhấn Enter.",
		"Check this ballot paper again. If it is entered correctly, press Enter.",
	}
	SealedInvalid = lang.Text{"Nhập như vậy thì phiếu không hợp lệ.", "As entered, this ballot paper is invalid."}
	SealedRetype  = lang.Text{
		"Nếu gõ nhầm, nhấn Esc rồi Ctrl+Z để nhập lại phiếu.",
		"If you mistyped it, press Esc and then Ctrl+Z to start again.",
	}
	StripMarkPaper = lang.Text{
		"Gõ số của các tên trên lá phiếu, rồi Enter.", "Type the numbers from the ballot paper, then press Enter.",
	}
	StripName = lang.Text{"Tên thứ %d trên %d", "Name %d of %d"}
)
