package text

import (
	"thuky/meeting"
	"thuky/meeting/lang"
)

// Texts for declaring a result and reading it out.
var (
	ResultShow      = lang.Text{"xem kết quả", "show result"}
	Declare         = lang.Text{"công bố kết quả", "declare the result"}
	DeclareShort    = lang.Text{"công bố dù còn thiếu phiếu", "declare with ballot papers missing"}
	OtherNames      = lang.Text{"và %d tên khác", "and %d other name(s)"}
	ReadNext        = lang.Text{"chiếu tên %d", "reveal name %d"}
	ReadTie         = lang.Text{"hiện những tên bằng phiếu", "show the tie"}
	ReadAll         = lang.Text{"chiếu tất cả", "reveal all"}
	ReadAgain       = lang.Text{"đọc lại từng tên cho phòng xem", "read out the result again"}
	ReadTable       = lang.Text{"chiếu bảng kết quả", "show the results table to the room"}
	ReadNames       = lang.Text{"chiếu lại các tên", "show the names again"}
	DeclareQuestion = lang.Text{"Công bố kết quả?", "Declare the result?"}
	DeclareWarning  = lang.Text{
		"Sau khi công bố không hoàn tác được, chỉ có thể đính chính hoặc hủy kết quả, có lý do.",
		"You cannot undo this. A declared result can only be corrected or made void, with a reason.",
	}
	DeclareUncalled = lang.Text{
		"Chú ý: còn %d lượt chưa trả lời, sẽ tính là không ý kiến.",
		"Warning: %d missing answer(s) will count as abstaining.",
	}
	DeclareFewer = lang.Text{
		"Chú ý: thu về %d phiếu, ít hơn %d phiếu phát ra.", "Warning: only %d of %d ballot papers were returned.",
	}
	ChairReason    = lang.Text{"Kết luận của chủ trì", "Chair's ruling"}
	Unbalanced     = lang.Text{"Số phiếu không khớp: %s", "The ballot papers do not add up: %s"}
	UnbalancedHint = lang.Text{
		"Số phiếu không khớp: %s. Chỉ công bố được khi chủ trì kết luận; lý do ghi vào biên bản.",
		"The ballot papers do not add up: %s. Declaring the result needs the Chair's ruling, which appears in the minutes.",
	}
)

// Texts that state a result.
var (
	MotionCarried    = lang.Text{"Hội nghị thông qua.", "The motion is carried."}
	MotionLost       = lang.Text{"Hội nghị không thông qua.", "The motion is lost."}
	Carried          = lang.Text{"thông qua", "carried"}
	Lost             = lang.Text{"không thông qua", "lost"}
	ElectedAre       = lang.Text{"Đề nghị tặng: %s.", "Chosen: %s."}
	ElectedOffice    = lang.Text{"Được bầu: %s.", "Elected: %s."}
	ElectedUnopposed = lang.Text{"Được bầu: %s.", "Elected unopposed: %s."}
	ElectedNone      = lang.Text{"Không đơn vị nào đạt.", "Nobody has enough votes."}
	ElectedShort     = lang.Text{"%d đạt", "%d chosen"}
	SettledShort     = lang.Text{"%d đạt, đã xử lý chỉ tiêu còn lại", "%d chosen, other seats settled"}
	TiedShort        = lang.Text{"%d đạt, bằng phiếu cho %d chỉ tiêu", "%d chosen, tie for %d seat(s)"}
	TiedAre          = lang.Text{"Bằng phiếu cho %d chỉ tiêu còn lại: %s.", "Tied for %d seat(s): %s."}
	ReasonTied       = lang.Text{"Bằng phiếu cho %d chỉ tiêu còn lại", "A tie for %d seat(s)"}
	ReasonSeatsOpen  = lang.Text{"Còn %d chỉ tiêu chưa có đơn vị đạt", "%d seat(s) unfilled"}
	SeatsOpen        = lang.Text{"Còn %d chỉ tiêu chưa có đơn vị đạt.", "%d seat(s) unfilled."}
	HasVotes         = lang.Text{"Được %s", "%s vote(s)"}
	TiedName         = lang.Text{"Bằng phiếu.", "Tied."}
	TiedBadge        = lang.Text{"Bằng phiếu", "Tied"}
	OthersUncounted  = lang.Text{"Không đếm %d.", "%d not counted."}
	Provisional      = lang.Text{"Tạm tính, đã kiểm %d/%d phiếu", "Provisional: %d of %d counted"}
	CeilingWarning   = lang.Text{
		"Lưu ý: %d trên %d, vượt mức %v (%s). Chỉ nhắc, không chặn.",
		"Warning: %d of %d is above the recommended %v (%s). You can still continue.",
	}
)

// Texts for settling unfilled seats.
var (
	SettleName    = lang.Text{"xử lý chỉ tiêu còn lại", "settle the unfilled seats"}
	SettleSeat    = lang.Text{"Chỉ tiêu %d", "Seat %d"}
	SettleHint    = lang.Text{"Nhấn ← hoặc → để chọn tên.", "Press ← or → to choose a name."}
	SettleWarning = lang.Text{
		"Kết quả này hiện ngay cho phòng họp và được ghi vào biên bản.",
		"This appears in the room view at once, and in the minutes.",
	}
	SettleWitness = lang.Text{"Người chứng kiến", "Witnesses"}
	Settled       = lang.Text{"Đã xử lý: %s. %s", "Settled: %s. %s"}
)

// Ways holds the label for each way of dealing with seats that a vote left
// unfilled, such as another ballot or drawing lots.
var Ways = map[meeting.Way]lang.Text{
	meeting.RunOff:      {"bỏ phiếu lại giữa những đơn vị bằng phiếu", "run-off between the tied candidates"},
	meeting.HigherScore: {"lấy đơn vị có điểm cao hơn", "highest score wins"},
	meeting.Lot:         {"bốc thăm, có người chứng kiến", "draw lots before witnesses"},
	meeting.ChairWay:    {"chủ trì kết luận", "the Chair decides"},
	meeting.Council:     {"chuyển Hội đồng Thi đua - Khen thưởng", "refer to the parent organisation"},
	meeting.HeadsWay: {
		"người đứng đầu và cấp phó quyết định, sau hai lần bỏ phiếu", "the officers decide after two rounds",
	},
	meeting.ChairVote: {"phiếu của chủ trì quyết định, công khai", "the Chair's vote is disclosed and decides"},
	meeting.LeaveOpen: {"để trống chỉ tiêu còn lại", "leave the seats unfilled"},
}
