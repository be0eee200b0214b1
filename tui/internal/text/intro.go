package text

import "thuky/meeting/lang"

// Two-line introductions to the screens, each shown when its screen first opens
// in a meeting.
var (
	AgendaIntro = lang.Text{
		"▶ là mục đang diễn ra. Câu sau vạch ▌ là lời chủ trì. F4 làm việc tiếp theo.",
		"▶ is the item being taken, ▌ marks the words of the chair. F4 does what is next.",
	}
	AttendanceIntro = lang.Text{
		"Ctrl+A ghi tất cả có mặt, Space ghi từng dòng. Gõ vài chữ của tên để tìm.",
		"Ctrl+A marks all as present, Space one at a time. A few letters find a name.",
	}
	SpeakersIntro = lang.Text{
		"Người phát biểu: + rồi gõ vài chữ của tên. Enter mời người ở dòng đang chọn, đồng hồ chạy; nội dung phát biểu ghi tại đây sẽ vào biên bản.",
		"Who speaks: + and a few letters of the name. Enter gives the one on that row the floor, with a clock; what you note of a speech is in the minutes.",
	}
	NominationsIntro = lang.Text{
		"Đề cử: + rồi gõ vài chữ của tên. Ai xin rút thì - ở dòng ấy. Hết đề cử, Space chốt danh sách; sau đó mới bỏ phiếu.",
		"Nominations: + and a few letters of the name. Who withdraws: - on that row. When there are no more, Space closes the list; the vote comes after.",
	}
	VoteIntro = lang.Text{
		"Bỏ phiếu: F4 dẫn từng bước đến kết quả. Kiểm từng phiếu: gõ số các tên được đồng ý " +
			"(phiếu gạch tên: các tên bị gạch), rồi Enter; gõ nhầm thì Ctrl+Z.",
		"Votes: F4 leads to the result. To count a paper, type the numbers of the names marked (or struck out), " +
			"then Enter; Ctrl+Z takes it back.",
	}
	DecisionsIntro = lang.Text{
		"Những gì đã quyết định và giao việc: + thêm một dòng, → sang phần bên cạnh. Tất cả đều vào biên bản.",
		"What was decided, and who is to do what: + adds a line, → goes to the next part. All of it is in the minutes.",
	}
	MinutesIntro = lang.Text{
		"Biên bản tự viết từ những gì đã ghi, đến lúc này. → xem văn bản khác, Enter xuất ra Word và PDF. Cần sửa thì sửa ở màn hình đã ghi.",
		"The minutes write themselves from what was recorded. → shows the other papers, Enter writes Word and PDF files. Corrections are made where it was recorded.",
	}
	ScoresIntro = lang.Text{
		"Điểm và xếp hạng: Enter mở bảng nhập điểm, dán được từ Excel. → sang tiêu chí và đăng ký thi đua.",
		"Scores and ranking: Enter opens a sheet to type or paste them from Excel. → goes to the criteria and the entries.",
	}
)
