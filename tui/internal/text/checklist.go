package text

import "thuky/meeting/lang"

// The checklist on which a meeting is prepared.
var (
	ChecklistName  = lang.Text{"Chuẩn bị", "Prepare"}
	ChecklistIntro = lang.Text{"Thiếu việc nào vẫn họp được.", "You can open with rows missing."}
	PrepareMissing = lang.Text{"còn %d việc", "%d to do"}
	PrepareReady   = lang.Text{"đã đủ", "nothing missing"}
	PrepareSamples = lang.Text{"%d việc còn theo mẫu", "%d row(s) still the default"}
	PrepareAdd     = &Command{Label: lang.Text{"thêm nữa", "add another"}}
	PrepareReturn  = &Command{Label: lang.Text{"Về danh sách chuẩn bị", "Back to the checklist"}}
	DueMembers     = lang.Text{"Ghi danh sách đơn vị", "Add the members"}
	DueGuests      = lang.Text{"Ghi khách mời", "Add the guests"}
)

// The labels of the checklist's rows.
var (
	PrepareWhen       = lang.Text{"Giờ và địa điểm", "Time and place"}
	PrepareChair      = lang.Text{"Chủ trì", "Chair"}
	PrepareSecretary  = lang.Text{"Thư ký", "Secretary"}
	PrepareTellers    = lang.Text{"Tổ kiểm phiếu", "Tellers"}
	PrepareAddress    = lang.Text{"Xưng hô", "Form of address"}
	PrepareReport     = lang.Text{"Báo cáo", "Report"}
	PrepareScores     = lang.Text{"Bảng điểm", "Scores"}
	PrepareElection   = lang.Text{"Bầu cử", "Election"}
	PrepareAward      = lang.Text{"Danh hiệu", "Award"}
	PreparePledge     = lang.Text{"Giao ước", "Pledge"}
	PrepareHeads      = lang.Text{"Trưởng, Phó năm sau", "Next year's leaders"}
	PrepareDirections = lang.Text{"Ý kiến chỉ đạo", "Expected actions"}
	PrepareQuorum     = lang.Text{"Điều kiện họp", "Quorum"}
	PrepareLetterhead = lang.Text{"Phần đầu văn bản", "Meeting details"}
	PrepareOpen       = lang.Text{"Khai mạc", "Open the meeting"}
)

// Names of the missing details that [NotEntered] lists.
var (
	LacksOrganisation = lang.Text{"tên cơ quan, tổ chức", "organisation"}
	LacksPlace        = lang.Text{"địa điểm", "place"}
	LacksTimes        = lang.Text{"giờ đúng thứ tự", "times in the right order"}
	LacksSeats        = lang.Text{"chỉ tiêu của %s", "seats for %s"}
	LacksElections    = lang.Text{"tên các nội dung bầu", "names of the elections"}
	LacksItem         = lang.Text{"mục chương trình cho %s", "an agenda item for %s"}
)

// The values of the checklist's rows.
var (
	PrepareProposed     = lang.Text{"mẫu: %s", "default: %s"}
	PrepareNotEntered   = lang.Text{"chưa ghi", "not entered"}
	PrepareNotChosen    = lang.Text{"chưa chọn", "not chosen"}
	PrepareOptional     = lang.Text{"tùy chọn", "optional"}
	PrepareHidden       = lang.Text{"đang ẩn; nhấn Enter để xem lại", "hidden; press Enter to check"}
	PrepareAsEntered    = lang.Text{"như đã nhập", "as entered"}
	PrepareNoPlace      = lang.Text{"chưa ghi địa điểm", "no place yet"}
	PrepareNoText       = lang.Text{"chưa có: %s", "no text yet: %s"}
	PrepareNoScores     = lang.Text{"không nhập vào máy", "not entered in thuky"}
	PrepareItems        = lang.Text{"%d mục", "%d item(s)"}
	PrepareCriteria     = lang.Text{"%d tiêu chí", "criteria: %d"}
	PrepareMotions      = lang.Text{"%d nội dung biểu quyết", "%d motion(s)"}
	PrepareSeats        = lang.Text{"chọn %d · %s", "%d seat(s) · %s"}
	PrepareMirrored     = lang.Text{"lặp lại màn hình này", "mirrors this screen"}
	PrepareSecondScreen = lang.Text{"màn hình thứ hai", "second screen"}
	PrepareNoProjector  = lang.Text{"không dùng", "none"}
)

// Texts about clearing a rehearsal.
var (
	RehearsalClears = lang.Text{
		"Mọi diễn biến sẽ bị xóa, chỉ giữ phần chuẩn bị.", "Everything that happened will be removed. The preparation stays.",
	}
	RehearsalFigures = lang.Text{
		"Điểm danh: %d · phát biểu: %d · biểu quyết: %d · quyết định: %d",
		"Attendance: %d · speeches: %d · votes: %d · decisions: %d",
	}
	RehearsalCleared = lang.Text{
		"Đã xóa phần tập dượt. %s. Muốn lấy lại, nhấn Ctrl+Z.", "Rehearsal cleared. %s. To restore it, press Ctrl+Z.",
	}
)
