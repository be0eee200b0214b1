package text

import (
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
)

// Texts for entering ballot papers one by one.
var (
	AskExtra = lang.Text{
		"Đã đủ %v phiếu phát ra. Vẫn ghi phiếu số %v?",
		"All %v ballot papers issued have been entered. Enter ballot paper %v anyway?",
	}
	IssueEdit        = lang.Text{"nhập số phiếu phát ra", "enter ballot papers issued"}
	IssuedLabel      = lang.Text{"Số phiếu phát ra", "Ballot papers issued"}
	IssuedHint       = lang.Text{"%d đơn vị tham gia bỏ phiếu.", "Members voting: %d."}
	ShuffleHint      = lang.Text{"Hãy xáo phiếu trước khi nhập.", "Shuffle the ballot papers before you enter them."}
	PaperSeal        = lang.Text{"ghi phiếu", "record ballot paper"}
	PaperSealInvalid = lang.Text{"ghi là không hợp lệ", "record as invalid"}
	PaperCorrect     = lang.Text{"sửa phiếu", "correct ballot paper"}
	PaperCorrectHint = lang.Text{"Bản ghi cũ của phiếu vẫn được lưu.", "The original entry stays in the history."}
	MarkAgree        = lang.Text{"đồng ý", "in favour"}
	MarkDisagree     = ballot.AgainstLabel
	MarkNone         = lang.Text{"không đánh dấu", "no mark"}
	PaperSpoil       = lang.Text{"phiếu không hợp lệ", "mark as invalid"}
	PaperUnspoil     = lang.Text{"phiếu hợp lệ trở lại", "mark as valid"}
	PaperUnmark      = lang.Text{"dấu phiếu %d", "marks on ballot paper %d"}
	PaperBack        = lang.Text{"phiếu trước", "previous ballot paper"}
	PaperOn          = lang.Text{"phiếu sau", "next ballot paper"}
	PaperReturn      = lang.Text{"về phiếu đang nhập", "back to the current ballot paper"}
	DeclareTeller    = lang.Text{
		"%s nhập phiếu ở máy khác. Hãy hỏi xem đã nhập xong chưa.",
		"%s is counting on another device. Check that they have finished.",
	}
	PaperElsewhere = lang.Text{"%s nhập phiếu ở máy khác", "%s is counting on another device"}
	CountHere      = lang.Text{"nhập phiếu ở máy này", "count on this computer"}
	PaperAnew      = lang.Text{"Đánh dấu lại phiếu này từ đầu.", "Enter this ballot paper again."}
	PaperNext      = lang.Text{"Đang nhập phiếu số %d", "Ballot paper %d"}
	PaperAgain     = lang.Text{"Xem lại phiếu số %d", "Reviewing ballot paper %d"}
	PileLine       = lang.Text{
		"phát ra %d · thu về %d · hợp lệ %d · không hợp lệ %d", "issued %d · returned %d · valid %d · invalid %d",
	}
	PaperInvalid  = lang.Text{"không hợp lệ: %s", "invalid: %s"}
	SealedNote    = lang.Text{"Số phiếu được giấu đến khi công bố.", "Totals stay hidden until declared."}
	PaperEntered  = lang.Text{"Đã nhập: %s", "Entered: %s"}
	PaperTypedTen = lang.Text{
		"Gõ 10 là đánh dấu cả tên 1 và tên 10; riêng tên 10 thì gõ 0. Hãy đối chiếu với lá phiếu; nhấn Esc để sửa.",
		"Typing 10 marks names 1 and 10. For name 10 alone, type 0. Check the entry; press Esc to correct it.",
	}
	PaperKeyRefused = lang.Text{
		"Khi nhập phiếu này, có phím không được nhận. Hãy đối chiếu với lá phiếu; nhấn Esc để sửa.",
		"A key was not accepted for this ballot paper. Check the entry; press Esc to correct it.",
	}
	PaperAll = lang.Text{
		"Đã nhập đủ %d phiếu. Nhấn Enter để xem kết quả.",
		"Entered all %d ballot paper(s). Press Enter for the result.",
	}
)

// Alerts about a ballot paper whose marks make it invalid.
var (
	AlertInvalid = lang.Text{
		"Phiếu %d không hợp lệ. Gõ nhầm thì nhấn Ctrl+Z.", "Ballot paper %d is invalid. Mistyped? Press Ctrl+Z.",
	}
	AlertRecordedInvalid = lang.Text{
		"Đã ghi phiếu %d không hợp lệ. Gõ nhầm thì nhấn %s.",
		"Ballot paper %d was recorded as invalid. Mistyped? Press %s.",
	}
	AlertEarlierInvalid = lang.Text{
		"Phiếu %d không hợp lệ. Gõ nhầm thì sửa dấu, rồi Enter.",
		"Ballot paper %d is invalid. Mistyped? Correct its marks, then press Enter.",
	}
)

// Texts for entering the tellers' totals.
var (
	TotalsEnter        = lang.Text{"nhập số liệu", "enter the votes"}
	ReturnedLabel      = lang.Text{"Số phiếu thu về", "Ballot papers returned"}
	InvalidLabel       = lang.Text{"Số phiếu không hợp lệ", "Invalid ballot papers"}
	InvalidReasons     = lang.Text{"Lý do không hợp lệ", "Reasons"}
	InvalidReasonsHint = lang.Text{
		"Như: rách 2; gạch xóa 1. Ghi vào biên bản kiểm phiếu.",
		"Such as “torn 2; unclear 1”. Appears in the tellers' report.",
	}
	BlankPapers     = lang.Text{"Số phiếu trắng", "Blank ballot papers"}
	BlankPapersHint = lang.Text{
		"Trong số phiếu hợp lệ, không đánh dấu tên nào.", "Valid ballot papers with no marks.",
	}
)

// SpoilReasons lists the usual reasons why tellers rule a ballot paper invalid.
// The first is the default, so it claims nothing about the paper.
var SpoilReasons = []lang.Text{
	{"không ghi lý do", "no reason recorded"},
	{"không do Tổ kiểm phiếu phát ra", "not issued by the tellers"},
	{"bị rách", "torn"},
	{"gạch xóa, không rõ ý kiến", "unclear"},
	{"ghi thêm tên ngoài danh sách", "other names written in"},
}
