package text

import (
	"errors"

	"thuky/meeting/lang"
)

// The review of corrections from Word.
var (
	CorrectionsName    = lang.Text{"xem góp ý từ tệp Word", "review corrections from Word"}
	CorrectionsReading = lang.Text{"Đang so tệp với biên bản…", "Comparing the file with the minutes…"}
	CorrectionsFailed  = lang.Text{"Không xem được góp ý", "Cannot review the file"}
	CorrectionsNone    = lang.Text{
		"Phần chữ của %s không có chỗ sửa hay nhận xét nào.", "The text of %s has no changes or comments.",
	}
	CorrectionsTitle = lang.Text{"Góp ý trong %s", "Corrections in %s"}
	CorrectionsLeft  = lang.Text{"Còn %d trong %d góp ý", "%d of %d left to review"}
	CorrectionsCount = lang.Text{"Có %d góp ý", "Changes and comments: %d"}

	CorrectionsSigned  = lang.Text{"Biên bản đã ký nên chỉ xem được.", "The minutes are signed, so you can only read."}
	CorrectionsGuessed = lang.Text{
		"Không rõ tệp xuất từ bản nào. Có chỗ khác có thể là do bạn sửa sau đó.",
		"The version is uncertain. Some differences may be your own later edits.",
	}
	CorrectionsDoubtful = lang.Text{
		"Các dòng “chưa rõ” có thể chỉ do thuky đã đổi cách viết, nên không được tính.",
		"Rows marked “unsure” may only be thuky's own new wording, so they are not counted.",
	}
	CorrectionsUnread = lang.Text{
		"Tệp có đổi đầu trang, chân trang, hình, chú thích hoặc chữ ẩn. Hãy xem trong Word.",
		"The file changes a header, footer, picture, footnote or hidden text. Read that in Word.",
	}

	CorrectionAccept  = lang.Text{"nhận", "accept"}
	CorrectionReject  = lang.Text{"bỏ", "reject"}
	CorrectionDismiss = lang.Text{"đã xem", "mark as read"}
	CorrectionsAll    = lang.Text{"nhận %d chỗ đơn giản", "accept %d plain"}
	CorrectionGo      = lang.Text{"đến chỗ đó", "go there"}
	CorrectionUndo    = lang.Text{"hoàn tác", "undo"}
	CorrectionBack    = &Command{Label: lang.Text{"trở lại các góp ý", "back to the corrections"}}

	CorrectionsAllAsk   = lang.Text{"Nhận %d chỗ sửa đơn giản?", "Accept %d plain change(s)?"}
	CorrectionsAllIntro = lang.Text{"Các dòng sẽ thành:", "The lines will read:"}
	CorrectionsAllYes   = lang.Text{"nhận các chỗ sửa này", "accept these changes"}
	CorrectionsAllF9    = lang.Text{"Nhấn F9 để xem các dòng.", "Press F9 to read the lines."}
	CorrectionsRemoves  = lang.Text{"Xóa: %s", "Deleted: %s"}
	CorrectionsAccepted = lang.Text{
		"Đã nhận %d chỗ sửa. Ctrl+Z để hoàn tác.", "Accepted %d change(s). Press Ctrl+Z to undo.",
	}

	CorrectionReworded = lang.Text{"Sửa", "Change"}
	CorrectionInserted = lang.Text{"Thêm", "Insertion"}
	CorrectionDeleted  = lang.Text{"Xóa", "Deletion"}
	CorrectionMoved    = lang.Text{"Chuyển chỗ", "Move"}
	CorrectionSavedBy  = lang.Text{"người lưu tệp: %s", "file saved by %s"}

	CorrectionIsPlain    = lang.Text{"đơn giản", "plain"}
	CorrectionIsSingle   = lang.Text{"nhận riêng", "check"}
	CorrectionIsManual   = lang.Text{"sửa tay", "by hand"}
	CorrectionIsComment  = lang.Text{"nhận xét", "comment"}
	CorrectionIsDone     = lang.Text{"đã nhận", "accepted"}
	CorrectionIsRejected = lang.Text{"đã bỏ", "rejected"}
	CorrectionIsRead     = lang.Text{"đã xem", "read"}

	CorrectionIsDoubtful    = lang.Text{"chưa rõ", "unsure"}
	CorrectionIsResolved    = lang.Text{"đã xử lý", "resolved"}
	CorrectionIsTextBox     = lang.Text{"khung chữ", "text box"}
	CorrectionIsHighlighted = lang.Text{"đánh dấu", "highlighted"}
	CorrectionIsColoured    = lang.Text{"chữ màu", "coloured"}
	CorrectionIsReformatted = lang.Text{"định dạng", "formatting"}
	CorrectionIsHidden      = lang.Text{"chữ ẩn", "hidden text"}
	CorrectionIsFootnote    = lang.Text{"chú thích", "footnote"}
	CorrectionIsObject      = lang.Text{"hình", "picture"}

	CorrectionUnshown = lang.Text{"Hãy mở tệp bằng Word để xem.", "Open the file in Word to see this."}
	CorrectionWithin  = lang.Text{"Trong: %s", "In: %s"}
	CorrectionResult  = lang.Text{"Sau khi nhận:", "If you accept:"}
	CorrectionRemoved = lang.Text{"(đoạn này bị xóa)", "(the paragraph is deleted)"}
	CorrectionPresent = lang.Text{"Biên bản hiện ghi:", "The minutes now read:"}
	CorrectionBelow   = lang.Text{"Đặt sau: %s", "Placed below: %s"}
	CorrectionOn      = lang.Text{"Ở đoạn: %s", "On: %s"}
	CorrectionDone    = lang.Text{"Biên bản đã có chỗ sửa này.", "The minutes have this change."}

	CorrectionGenerated = lang.Text{
		"Chỗ này do thuky viết theo hồ sơ, nên không tự sửa. Hồ sơ vẫn giữ nguyên.",
		"thuky writes this from the record, so it is not applied. The record stays as it is.",
	}
	CorrectionRearranged = lang.Text{
		"Có đoạn bị chuyển chỗ, nên không tự sửa.", "A passage was moved, so this is not applied.",
	}
	CorrectionLayout = lang.Text{
		"Chỗ này đổi cách trình bày, nên không tự sửa.", "This changes the layout, so it is not applied.",
	}
	CorrectionConflict = lang.Text{
		"Chỗ này đã được sửa sau khi gửi, nên không tự sửa.",
		"This place has changed since the file was sent, so it is not applied.",
	}
	CorrectionUnrecorded = lang.Text{
		"Hồ sơ sẽ không đổi theo dòng này, nên không tự sửa. Điểm danh không đổi được sau khi đã biểu quyết.",
		"The record would not follow this line, so it is not applied. Attendance cannot change after a vote.",
	}

	CorrectionFact = lang.Text{
		"Chỗ này sửa cả quyết định, nhiệm vụ hoặc thông tin cuộc họp.",
		"This also changes a decision, an action or a detail of the meeting.",
	}
	CorrectionRecorded = lang.Text{
		"Đây là lời bạn viết lại từ hồ sơ. Hồ sơ vẫn giữ nguyên.",
		"This is your wording of something recorded. The record stays as it is.",
	}
	CorrectionFigures   = lang.Text{"Chỗ này đổi chữ số.", "This changes digits."}
	CorrectionNumbering = lang.Text{
		"Chỗ này đổi danh sách có đánh số. Hãy xem lại số thứ tự.", "This changes a numbered list. Check its numbers.",
	}
	CorrectionMarked = lang.Text{
		"Chỗ này có tô màu hoặc đánh dấu, nên có thể chỉ là lời nhắn cho bạn.",
		"This is coloured or highlighted, so it may be a remark for you.",
	}
	CorrectionOverlapping = lang.Text{
		"Đoạn này còn có một chỗ sửa khác.", "Another change concerns the same paragraph.",
	}
	CorrectionEntangled = lang.Text{
		"Hãy xem cùng chỗ sửa bên cạnh, là chỗ phải sửa tay.",
		"Read this with the change beside it, which must be made by hand.",
	}
)

// The refusals of the review.
var (
	ErrCorrectionManual   = errors.New("the correction must be made by hand")
	ErrCorrectionOutdated = errors.New("the minutes changed during the review")
	ErrNoPlainCorrection  = errors.New("no plain correction is left")
	ErrNoCorrectionToUndo = errors.New("no correction can be undone")
)
