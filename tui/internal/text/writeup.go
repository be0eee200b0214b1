package text

import "thuky/meeting/lang"

// The offer to write up a meeting that has already taken place.
var (
	WriteUpName = &Command{
		Label: lang.Text{"ghi lại hội nghị đã họp xong", "write up a past meeting"},
		Synonyms: lang.Text{
			"nhập sau, nhập lại, ghi bù, hồi cứu, sổ tay",
			"afterwards, type up, notebook, backdate, already held",
		},
	}
	WriteUpStep    = lang.Text{"Ghi lại hội nghị đã họp, hoặc họp bây giờ", "Write up the meeting, or hold it now"}
	WriteUpAsk     = lang.Text{"Ngày họp đã qua: %s", "The meeting's date has passed: %s"}
	WriteUpYes     = lang.Text{"Đã họp xong: ghi lại", "It has taken place: write it up"}
	WriteUpYesNote = lang.Text{
		"Biên bản ghi ngày họp đó và chỉ những giờ bạn nhập.",
		"The minutes keep that date, and only the times that you give.",
	}
	WriteUpNo     = lang.Text{"Họp bây giờ", "Hold it now"}
	WriteUpNotYet = lang.Text{"Chưa họp", "It has not taken place yet"}
	WriteUpNoNote = lang.Text{
		"Biên bản ghi ngày giờ theo đồng hồ của máy.", "The minutes take the date and times from the clock.",
	}
	WriteUpStarted = lang.Text{
		"Hãy nhập các việc theo thứ tự đã diễn ra. Ghi giờ ở F2 › Cuộc họp.",
		"Enter things in the order in which they happened. To give a time, see F2 › Meeting.",
	}
	WriteUpBadge = lang.Text{"ghi lại · %s", "write-up · %s"}
)

// The times that the secretary gives while she writes up a meeting.
var (
	WriteUpOpened  = lang.Text{"Hội nghị khai mạc lúc mấy giờ?", "When did the meeting open?"}
	WriteUpClosed  = lang.Text{"Hội nghị kết thúc lúc mấy giờ?", "When did the meeting close?"}
	WriteUpTimeTip = lang.Text{
		"Nếu biết giờ, hãy ghi ở F2 › Cuộc họp.", "If you know the time, enter it in F2 › Meeting.",
	}
	GiveTimeLabel = lang.Text{"Giờ", "Time"}
	GiveTimeHint  = lang.Text{"Để trống nếu không biết giờ.", "Leave it empty if you do not know."}
	DateOnlyLabel = lang.Text{"Ngày họp", "Date"}
	DateOnlyHint  = lang.Text{
		"Chỉ ghi ngày. Giờ khai mạc ghi ở F2 › Cuộc họp.", "The date only. To give the opening time, see F2 › Meeting.",
	}
)

// Wordings for things whose time is unknown.
var (
	StatusEndedUntimed = lang.Text{"đã bế mạc", "closed"}
	ArrivedUntimed     = lang.Text{"đến muộn", "late"}
	HistoryEntered     = lang.Text{"nhập lúc %s", "entered at %s"}
)

// The questions that keep a write-up from saying what nobody said.
var (
	WriteUpItemsAsk  = lang.Text{"Những mục nào cũng đã diễn ra?", "Which of these items also took place?"}
	WriteUpItemsHint = lang.Text{
		"Biên bản không nhắc đến mục không đánh dấu. Muốn chọn tất cả, nhấn F2.",
		"The minutes leave out the items that you do not tick. To tick all, press F2.",
	}
	WriteUpMembersTip = lang.Text{
		"Còn người không có trong danh sách? Hãy ghi tổng số ở F2 › Thành phần.",
		"Are there more members than these? Give a head count in F2 › People.",
	}
	WriteUpMembersOnly = lang.Text{
		"Biểu quyết coi %d người có mặt là toàn bộ. Nếu còn người khác, hãy nhấn Esc rồi xem F2 › Thành phần.",
		"Votes count the %d present as the whole membership. To give the total, press Esc and see F2 › People.",
	}
)
