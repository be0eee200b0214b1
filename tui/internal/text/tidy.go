package text

import "thuky/meeting/lang"

// Texts of the command that tidies capitals and full stops.
var (
	TidyName    = lang.Text{"soát chữ hoa, dấu chấm", "tidy capitals and full stops"}
	TidyCount   = lang.Text{"Có %d dòng sẽ được sửa.", "%d line(s) would change."}
	TidyBefore  = lang.Text{"Trước: %s", "Before: %s"}
	TidyAfter   = lang.Text{"Sau: %s", "After: %s"}
	TidyAccept  = lang.Text{"sửa các dòng này", "change these lines"}
	TidyNothing = lang.Text{"Không có dòng nào cần sửa.", "There is nothing to tidy."}
	TidyDone    = lang.Text{"Đã sửa các dòng ấy. Ctrl+Z để hoàn tác.", "Tidied. Press Ctrl+Z to undo."}
	TidyOption  = lang.Text{"Soát chữ hoa, dấu chấm, xưng hô (%d dòng)", "Tidy capitals and full stops (%d line(s))"}
	TidyNeedsF9 = lang.Text{
		"Nhấn F9 để xem từng dòng; khi ấy máy chiếu cũng hiện.",
		"Press F9 to see them; the projector then shows them too.",
	}
	TidyReminder = lang.Text{
		"Trước khi ký, có thể nhấn F7 để soát chữ hoa, dấu chấm, xưng hô (%d dòng).",
		"Before signing, you can press F7 to tidy capitals and full stops (%d line(s)).",
	}
)
