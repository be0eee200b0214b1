package text

import "thuky/meeting/lang"

// Texts shown to the audience in the room view.
var (
	HallEnded       = lang.Text{"Hội nghị đã bế mạc", "The meeting is closed"}
	HallItem        = lang.Text{"Mục %s trên %d", "Item %s of %d"}
	HallDecision    = lang.Text{"Quyết định số %d", "Resolution %d"}
	HallYear        = lang.Text{"Năm %d", "For %d"}
	HallBreak       = lang.Text{"Giải lao", "Break"}
	HallBack        = lang.Text{"Mời vào họp", "Please take your seats"}
	HallBackAt      = lang.Text{"Tiếp tục lúc %s", "We resume at %s"}
	HallMinutesLeft = lang.Text{"còn %d phút", "%d minute(s) left"}
	HallTimeLeft    = lang.Text{"còn %s", "%s left"}
	HallUp          = lang.Text{"Hết giờ", "Time is up"}
	HallRoll        = lang.Text{"Điểm danh", "Roll call"}
	HallHere        = lang.Text{"Có mặt %d trên %d", "%d of %d present"}
	HallQuorum      = lang.Text{"✓ Đủ số đơn vị để họp", "✓ A quorum is present"}
	HallNoQuorum    = lang.Text{"Cần thêm %d đơn vị để họp", "%d more needed for a quorum"}
	HallMissing     = lang.Text{"Chưa có mặt: %s", "Not here: %s"}
	HallNominate    = lang.Text{"Mời đề cử", "Nominations are invited"}
	HallChoose      = lang.Text{"Chọn %d trên %d", "%d to be chosen from %d"}
	HallSeats       = lang.Text{"Có %d chỉ tiêu", "%d seat(s)"}
	HallPledge      = lang.Text{"Ký giao ước thi đua năm %d", "Signing the pledge for %d"}
	HallSigned      = lang.Text{"%d trên %d đơn vị đã ký", "%d of %d have signed"}
	HallSignedLast  = lang.Text{"Vừa ký: %s", "Just signed: %s"}
	HallTasks       = lang.Text{"Việc đã giao kỳ trước", "Actions from earlier meetings"}
	HallScores      = lang.Text{"Bảng điểm", "Scores"}
	HallVoting      = lang.Text{"Mời các đơn vị bỏ phiếu", "Please cast your votes"}
	HallCounting    = lang.Text{"Đang kiểm phiếu", "Counting the votes"}
	HallRecounting  = lang.Text{"Đang kiểm phiếu lần hai", "Counting a second time"}
	HallOfPapers    = lang.Text{"%d trên %d phiếu", "%d of %d papers"}
	HallPapers      = lang.Text{"Đã kiểm %d trên %d phiếu", "%d of %d papers counted"}
	HallValid       = lang.Text{"%d phiếu hợp lệ trên %d", "%d valid paper(s) of %d"}
	HallNeeded      = lang.Text{"cần %d", "%d needed"}
	HallHands       = lang.Text{"Mời biểu quyết", "Please vote"}
	HallCarried     = lang.Text{"Đã thông qua", "Carried"}
	HallLost        = lang.Text{"Không thông qua", "Not carried"}
	HallNext        = lang.Text{"Tiếp theo, biểu quyết: %s", "Next, the motion as it now reads: %s"}
	HallFor         = lang.Text{"%d trên %d đơn vị đồng ý", "%d of %d in favour"}
	HallInFavour    = lang.Text{"%d đồng ý", "%d in favour"}
	HallAgainst     = lang.Text{"%d không đồng ý", "%d against"}
	HallNeither     = lang.Text{"%d không ý kiến", "%d abstained"}
	HallTie         = lang.Text{"Bằng phiếu, còn %d chỉ tiêu", "A tie for %d seat(s)"}
	HallTieAsk      = lang.Text{"Chờ ý kiến chủ trì", "The Chair will say how it is settled"}
	HallOpen        = lang.Text{"Còn %d chỉ tiêu", "%d seat(s) left open"}
	HallPage        = lang.Text{"Trang %d/%d", "Page %d/%d"}
	ClockDone       = lang.Text{"Hết thời gian", "Time is up"}
)

// Texts of the secretary's controls for the room view.
var (
	HallHideKey  = lang.Text{"hiện trang tiêu đề", "title slide"}
	HallWould    = lang.Text{"F9 phòng xem: %s", "F9 room: %s"}
	HallPane     = lang.Text{"F9 phòng xem", "F9 the room sees"}
	HallSees     = lang.Text{"phòng đang xem: %s", "the room sees: %s"}
	HallSeesThis = lang.Text{"phòng xem màn hình này", "the room sees this screen"}
	HallTell     = lang.Text{"nhắn phòng một câu, thông báo", "message to the room"}
	HallShow     = lang.Text{"phòng xem gì", "what the room sees"}
	HallCover    = lang.Text{"đổi sang màn hình phòng họp và trở lại", "switch to the room view and back"}
	HallHide     = lang.Text{"hiện ngay trang tiêu đề, và trở lại", "show the title slide at once, and back"}
	HallOne      = lang.Text{
		"một màn hình: tự đổi sang màn hình phòng họp", "one screen: switch to the room view by itself",
	}
	HallOneEnd = lang.Text{"thôi chế độ một màn hình", "no longer one screen"}
	HallOneOn  = lang.Text{
		"Một màn hình: bật. Đồng hồ, kết quả… tự hiện cho phòng; F9 đổi qua lại.",
		"One screen: on. Clocks, counts and results come up for the room; F9 switches.",
	}
	HallOneOff = lang.Text{
		"Một màn hình: tắt. Phòng xem bằng `thuky room`, hoặc F9.",
		"One screen: off. The room sees `thuky room`, or F9.",
	}
	HallFollow      = lang.Text{"Theo diễn biến hội nghị", "Follow the meeting"}
	HallText        = lang.Text{"Thông báo…", "A message…"}
	HallPause       = lang.Text{"Giải lao…", "A break…"}
	HallTextAsk     = lang.Text{"Lời nhắn", "Message"}
	HallTextHint    = lang.Text{"Phòng họp thấy lời này khi ghi xong.", "The room sees it once it is saved."}
	HallMinutes     = lang.Text{"Số phút", "Minutes"}
	HallWords       = lang.Text{"Lời trên màn hình", "Words on the screen"}
	HallWriting     = lang.Text{"✎ đang ghi", "✎ writing"}
	HallWaiting     = lang.Text{"? F9", "? F9"}
	HallRefused     = lang.Text{"! F9", "! F9"}
	HallBehindSlide = lang.Text{"F12", "F12"}
	HallPaper       = lang.Text{"phiếu %d", "paper %d"}
	HallHand        = lang.Text{"phiếu %d: %d dấu", "paper %d: %d marked"}
	HallGone        = lang.Text{"chờ chương trình", "waiting for the program"}
	HallOthers      = lang.Text{"và %d tên khác, cao nhất %d phiếu", "and %d other name(s), with up to %d"}
)

// Questions and advice about the room view, shown before they are needed.
var (
	MirrorAsk    = lang.Text{"Phòng họp có nhìn thấy màn hình này không?", "Does the room see this screen?"}
	MirrorNo     = lang.Text{"Không, chỉ tôi thấy", "No, only I see it"}
	MirrorYes    = lang.Text{"Có, máy chiếu lặp lại màn hình này", "Yes, the projector mirrors it"}
	MirrorNoNote = lang.Text{
		"Phòng có thể xem ở cửa sổ riêng (thuky room) hoặc trên trình duyệt. Đổi lại: F2, gõ “một màn hình”.",
		"The room can have its own window (thuky room) or a browser. To change it later: F2, type “one screen”.",
	}
	MirrorYesNote = lang.Text{
		"Người phát biểu, kiểm phiếu, kết quả tự hiện chữ lớn; ghi chép được che đi. F9 đổi qua lại.",
		"Speakers, counts and results come up large by themselves, and your notes are covered. F9 switches.",
	}
	SightLabel = lang.Text{"Khi kiểm phiếu, phòng thấy", "Of the count, the room sees"}
	SightHint  = lang.Text{
		"← → chọn. Số phiếu mà phòng không thấy thì màn hình này cũng giấu đến khi công bố.",
		"← → choose. Totals that the room does not see are hidden here too, until declared.",
	}
	GuestWho     = lang.Text{"Ai phát biểu?", "Who speaks?"}
	AwakeWindows = lang.Text{
		"Thuky giữ màn hình luôn sáng. Hãy cắm sạc, đừng gập máy; máy nào chiếu bằng trình duyệt thì tắt chế độ ngủ của máy đó.",
		"Thuky keeps this screen lit. Plug in and leave the lid open; where a browser shows the room, turn that computer’s sleep off.",
	}
	AwakeElsewhere = lang.Text{
		"Để máy chiếu không tối: cắm sạc, tắt chế độ ngủ và tự tắt màn hình trong cài đặt của máy.",
		"So that the projector never goes dark: plug in, and turn off sleep and screen blanking in the system’s settings.",
	}
)

// CountVisibilities describes how much of a secret count the audience sees. Its
// keys are the values of roomview.CountVisibility.
var Sights = map[string]lang.Text{
	"":        {"từng phiếu", "paper by paper"},
	"number":  {"chỉ số phiếu đã kiểm", "the number of papers only"},
	"nothing": {"không gì cả, đến khi công bố", "nothing until it is declared"},
}

// Names of the scenes of the room view.
var (
	SceneSlide      = lang.Text{"trang tiêu đề", "title slide"}
	SceneItem       = lang.Text{"mục đang diễn ra", "the running item"}
	SceneRoll       = lang.Text{"điểm danh", "the roll call"}
	SceneSpeaker    = lang.Text{"người phát biểu", "the speaker"}
	SceneCandidates = lang.Text{"danh sách đề cử", "the candidates"}
	SceneCount      = lang.Text{"kiểm phiếu", "the count"}
	SceneHands      = lang.Text{"biểu quyết", "a vote"}
	SceneResult     = lang.Text{"kết quả", "the result"}
	SceneTable      = lang.Text{"bảng kết quả", "the table of the result"}
	SceneDecision   = lang.Text{"quyết định", "a resolution"}
	SceneScores     = lang.Text{"bảng điểm", "the scores"}
	SceneTasks      = lang.Text{"việc đã giao", "the actions"}
	ScenePledge     = lang.Text{"ký giao ước", "the pledge"}
	SceneMessage    = lang.Text{"thông báo", "a message"}
	SceneBreak      = lang.Text{"giải lao", "a break"}
)
