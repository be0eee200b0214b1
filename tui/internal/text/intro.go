package text

import "thuky/meeting/lang"

// One-line introductions to the screens, each shown when its screen first opens
// in a meeting.
var (
	AgendaIntro = lang.Text{
		"▶ là mục đang diễn ra. Câu sau vạch ▌ là lời chủ trì. F4 làm việc tiếp theo.",
		"▶ marks the current item and ▌ the chair's script. F4 takes the next step.",
	}
	AttendanceIntro = lang.Text{
		"Ctrl+A ghi tất cả có mặt. Space ghi từng dòng. Gõ vài chữ của tên để tìm.",
		"Ctrl+A marks everyone present. Space marks one person. Type to find a name.",
	}
	SpeakersIntro = lang.Text{
		"Gõ tên để đăng ký. Enter mời nói; nội dung ghi tại đây sẽ vào biên bản.",
		"Type a name to add a speaker. Enter gives the floor. Notes go in the minutes.",
	}
	NominationsIntro = lang.Text{
		"Gõ tên để đề cử. Ai xin rút thì nhấn - ở dòng ấy. Space chốt danh sách.",
		"Type a name to nominate. Press - to withdraw one, Space to close nominations.",
	}
	VoteIntro = lang.Text{
		"F4 dẫn từng bước đến kết quả. Nhập nhầm một phiếu thì nhấn Ctrl+Z.",
		"F4 takes you through each vote. To undo a ballot paper, press Ctrl+Z.",
	}
	DecisionsIntro = lang.Text{
		"Quyết định và việc đã giao đều vào biên bản. + thêm, → sang phần bên cạnh.",
		"Decisions and actions go in the minutes. + adds one, → shows the next tab.",
	}
	MinutesIntro = lang.Text{
		"Biên bản tự viết từ những gì đã ghi. Gõ chữ để sửa, → xem văn bản khác.",
		"The minutes follow what you record. Type to edit; → shows other documents.",
	}
	ScoresIntro = lang.Text{
		"Enter mở bảng nhập điểm, dán được từ Excel. → sang tiêu chí và đăng ký.",
		"Press Enter to type or paste scores. → shows the criteria and the entries.",
	}
)
