package text

import "thuky/meeting/lang"

// Texts of the dialogs that close the meeting, mark its minutes as signed, and
// hand it over. Each message about something missing also says how to fix it.
var (
	CloseMeetingLine = lang.Text{
		"Mục đang diễn ra kết thúc. Thành phần dự, phiếu, kết quả không đổi được nữa; lời văn của biên bản thì sửa đến khi ký.",
		"The running item ends. Who came, votes and results are fixed then. The wording of the minutes can be changed until they are signed.",
	}
	SignName = lang.Text{"biên bản đã ký", "minutes signed"}
	SignLine = lang.Text{
		"Sau khi ký, mọi sửa đổi là đính chính, có lý do ghi trên biên bản.",
		"Once they are signed, every change is a correction, with its reason in the minutes.",
	}
	UnsignTitle = lang.Text{"Biên bản chưa ký?", "Are the minutes not signed?"}
	UnsignLine  = lang.Text{
		"Biên bản trở lại là dự thảo và sửa được như trước. Đã ký trên giấy thì nhấn Esc.",
		"They become a draft again, to be changed as before. If they are signed on paper, press Esc.",
	}
	UnsignYes     = lang.Text{"chưa ký", "not signed"}
	HandOverName  = lang.Text{"bàn giao cho thư ký sau", "hand over to the next secretary"}
	HandedOver    = lang.Text{"Tệp bàn giao", "The file to hand over"}
	HandedOverHow = lang.Text{
		"Chép tệp này cho thư ký năm sau: hồ sơ, văn bản đã xuất, điểm, việc chưa xong, câu chữ và thể lệ của cơ quan. Ở máy kia: Thuky, “Nhận bàn giao”.",
		"Copy this file to the next secretary: it has the record, its papers, scores, open actions, the office's words and rules. There: Thuky, “Take over a meeting”.",
	}
	HomeTakeOver = lang.Text{"nhận bàn giao từ thư ký khác", "take over a meeting from another secretary"}
	TakeOverPick = lang.Text{
		"Chọn tệp bàn giao, hoặc gõ đường dẫn", "Choose the file handed over, or type its path",
	}
	TakeOverPickNone = lang.Text{
		"Gõ đường dẫn của tệp bàn giao (.thuky)", "Type the path of the file handed over (.thuky)",
	}
	TakenOverTitle = lang.Text{"Đã nhận bàn giao", "Taken over"}
	TakenOver      = lang.Text{
		"Đủ %d bản ghi, kiểm tra đúng, mã %s. Văn bản, câu chữ và thể lệ kèm theo cũng đã lấy, trừ những gì ở đây có rồi.",
		"All %d event(s) are there and verified, code %s. Papers, words and rules with it are taken too, but for what is here already.",
	}
	TakenOverNext = lang.Text{"Lập cuộc họp kế tiếp từ hội nghị này ngay?", "Make the next meeting from it now?"}
	GoOnTitle     = lang.Text{"Họp tiếp ở máy này?", "Go on with the meeting here?"}
	GoOnHere      = lang.Text{"họp tiếp", "go on"}
	RecordedLast  = lang.Text{"Ghi sau cùng: %s.", "Recorded last: %s."}
	GoOnWith      = lang.Text{
		"Enter họp tiếp bản này, ghi sau cùng: %s. Bản kia: Esc, rồi chọn trong danh sách.",
		"Enter goes on with this one, recorded last: %s. For the other press Esc and choose it in the list.",
	}
	WentApart = lang.Text{
		"Hai máy đã ghi khác nhau, sau việc này: %s. Bản này có thêm %d bản ghi, bản kia thêm %d. Cả hai còn nguyên, không trộn.",
		"Two computers went on apart, after this: %s. This record has %d event(s) since, the other %d. Both stay; nothing is merged.",
	}
	MissingHeading = lang.Text{"Biên bản còn thiếu:", "The minutes still lack:"}
	Missing        = lang.Text{
		"Còn thiếu, sau khi bế mạc không bổ sung được nữa:",
		"Still missing, and nothing can be added once the meeting has closed:",
	}
	MissingLater = lang.Text{
		"Biên bản còn thiếu, bổ sung được cả sau khi bế mạc:",
		"The minutes still lack this; it can be added afterwards:",
	}
	AddMissingHint = lang.Text{
		"Bổ sung: Esc, F7, chọn dòng còn thiếu, Enter.", "To add it: Esc, F7, choose what is missing, Enter.",
	}
	MissingText = lang.Text{
		"%d đơn vị đã ký giao ước chưa có nội dung", "pledge signed for %d member(s) has no text",
	}
	MissingPledge       = lang.Text{"giao ước chưa có nội dung", "the pledge has no text"}
	MissingApproval     = lang.Text{"%s: chưa ghi là đã thông qua", "%s: not recorded as approved"}
	MissingChair        = lang.Text{"chưa có chủ trì", "no chair"}
	MissingPresence     = lang.Text{"%s vắng mặt mà ký biên bản", "%s is absent, and would sign the minutes"}
	MissingSecretary    = lang.Text{"chưa có thư ký", "no secretary"}
	MissingNumber       = lang.Text{"biên bản chưa có số", "the minutes have no number"}
	MissingPlace        = lang.Text{"chưa ghi địa điểm", "no place"}
	MissingOrganisation = lang.Text{"chưa ghi tên cơ quan, tổ chức", "no name for the organisation"}
	MissingSignatures   = lang.Text{
		"%d trên %d đơn vị có mặt đã ký giao ước: màn hình 6, phần Giao ước",
		"pledge signed for %d of %d members present: screen 6, Pledge",
	}
	MissingItems = lang.Text{
		"%d mục chưa diễn ra: màn hình 1, - để bỏ qua có lý do",
		"%d item(s) not taken: screen 1, - skips one with a reason",
	}
	MissingMarks = lang.Text{"%d đơn vị chưa điểm danh: màn hình 2", "%d member(s) not marked: screen 2"}
	MissingVote  = lang.Text{
		"%s đã chốt danh sách, chưa bỏ phiếu: màn hình 5", "%s: the list is closed, and there was no vote: screen 5",
	}
	MissingDecision = lang.Text{"%s: chưa biểu quyết: màn hình 5", "%s: there was no vote: screen 5"}
	MissingMotion   = lang.Text{"%s: chưa biểu quyết: Esc, rồi F4", "%s: there was no vote: Esc, then F4"}
	MissingSeats    = lang.Text{
		"%d chỉ tiêu còn lại của %s chưa xử lý: màn hình 5, Enter",
		"%d open seat(s) for %s not settled: screen 5, Enter",
	}
)
