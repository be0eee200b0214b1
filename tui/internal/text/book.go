package text

import (
	"thuky/meeting"
	"thuky/meeting/lang"
)

// Texts of the search across all meetings.
var (
	SearchName    = lang.Text{"tìm trong mọi hội nghị", "search all meetings"}
	SearchReading = lang.Text{"đang đọc hội nghị %d/%d…", "reading meeting %d of %d…"}
	SearchCount   = lang.Text{"%d kết quả trong %d hội nghị", "%d result(s) in %d meeting(s)"}
	SearchUnread  = lang.Text{"%d hội nghị không đọc được", "%d meeting(s) cannot be read"}
	SearchItem    = lang.Text{"mục chương trình", "agenda item"}
	SearchText    = lang.Text{"trong biên bản", "in the minutes"}
	SearchHint    = lang.Text{
		"Tìm theo tên đơn vị, người, danh hiệu, quyết định, ý kiến chỉ đạo, tên mục hoặc chữ trong biên bản. Có thể thêm năm, như “thanh tra 2020”.",
		"Search names, elections, awards, resolutions, actions, agenda items and minutes. Add a year to narrow the search, as in “treasurer 2025”.",
	}
)

// Outcomes holds the label that a search result shows for each outcome, such as
// that of a vote. For a member's attendance see Statuses, and for an officer
// see Roles.
var Outcomes = map[meeting.Outcome]lang.Text{
	meeting.Undecided:    {"chưa có kết quả", "no result yet"},
	meeting.Proposed:     {"đề nghị tặng", "chosen"},
	meeting.Elected:      {"được bầu", "elected"},
	meeting.NotProposed:  {"không được đề nghị", "not chosen"},
	meeting.NotElected:   {"không được bầu", "not elected"},
	meeting.Rated:        {"đã có kết quả", "rated"},
	meeting.Declined:     {"không nhận nhiệm vụ", "declined"},
	meeting.ToCouncil:    {"chuyển Hội đồng", "referred to the parent organisation"},
	meeting.WithdrewName: {"xin rút", "withdrawn"},
	meeting.NotEligible:  {"không đủ điều kiện", "not eligible"},
	meeting.Done:         {"đã làm xong", "done"},
	meeting.ToDo:         {"chưa làm xong", "not done"},
	meeting.InForce:      {"quyết định", "resolution"},
	meeting.StruckOut:    {"không còn hiệu lực", "no longer in force"},
	meeting.OnRegister:   {"đã đăng ký", "entered"},
	meeting.OffRegister:  {"đăng ký, bị loại", "ruled out"},
	meeting.Represents:   {"đại diện", "represents"},
	meeting.Replaced:     {"cử người dự thay", "sent a substitute"},
	meeting.Invited:      {"khách mời", "guest"},
	meeting.Spoke:        {"phát biểu", "spoke"},
	meeting.DidNot:       {"chưa phát biểu", "did not speak"},
}

// Texts of a member's history over the years.
var (
	UnitYears      = lang.Text{"%s qua các năm", "%s over the years"}
	YearMeeting    = lang.Text{"%d · %s", "%d · %s"}
	YearCalled     = lang.Text{"Tên khi ấy", "Name at the time"}
	YearAttended   = lang.Text{"Tham dự", "Attended"}
	YearBy         = lang.Text{"%s: %s", "%s: %s"}
	YearInPlaceOf  = lang.Text{" (dự thay %s)", " (in place of %s)"}
	YearLate       = lang.Text{"đến muộn", "arrived late"}
	YearScore      = lang.Text{"Chấm điểm", "Score"}
	YearRank       = lang.Text{"%v điểm, thứ %d/%d đơn vị", "%v points, ranked %d of %d"}
	YearTied       = lang.Text{" (bằng điểm)", " (tied)"}
	YearRegistered = lang.Text{"Đăng ký", "Entered for"}
	YearNominated  = lang.Text{"Đề cử", "Nominated"}
	YearAgreed     = lang.Text{"nhất trí", "by general consent"}
	YearHeads      = lang.Text{"Trưởng, Phó", "Offices held"}
	YearDirectives = lang.Text{"Phải làm", "Actions"}
	YearDue        = lang.Text{", hạn %s", ", due %s"}
	YearPledge     = lang.Text{"Giao ước", "Pledge"}
	YearSigned     = lang.Text{"đã ký: %s", "signed: %s"}
)

// Texts for deleting a meeting.
var (
	DeleteName     = lang.Text{"xóa hội nghị", "delete the meeting"}
	DeleteState    = lang.Text{"Năm %d, %s.", "%d, %s."}
	MeetingReading = lang.Text{"đang đọc hội nghị…", "reading the meeting…"}
	DeleteEvents   = lang.Text{"%d việc đã ghi", "%d event(s)"}
	DeletePapers   = lang.Text{"%d phiếu đã nhập", "%d ballot paper(s)"}
	DeleteDecided  = lang.Text{"%d quyết định", "%d resolution(s)"}
	DeleteLoses    = lang.Text{
		"Sẽ mất: %s. Văn bản đã xuất ra tệp thì còn, nhưng không xuất lại được nữa.",
		"You will lose %s. Documents already exported are kept, but cannot be exported again.",
	}
	DeleteBackup = lang.Text{
		"Trước khi xóa, toàn bộ được sao lưu vào thư mục backups cạnh %s.",
		"A full backup is saved first, in the “backups” folder next to %s.",
	}
	DeleteForGood = lang.Text{
		"Xóa rồi thì không hoàn tác được; chỉ lấy lại được từ bản sao lưu ấy.",
		"You cannot undo this. The meeting can only be restored from that backup.",
	}
	DeletePrompt  = lang.Text{"Gõ tên hội nghị, hoặc “%s”:", "To confirm, type the meeting's title or “%s”:"}
	DeleteWrong   = lang.Text{"Tên vừa gõ không khớp: chưa xóa gì.", "The name does not match. Nothing was deleted."}
	DeleteUnder   = lang.Text{"Đang sao lưu rồi xóa…", "Backing up, then deleting…"}
	DeletedName   = lang.Text{"Đã xóa hội nghị", "Meeting deleted"}
	DeletedBackup = lang.Text{"Bản sao lưu trước khi xóa:", "Backup saved before deletion:"}
	DeletedBack   = lang.Text{
		"Muốn khôi phục, hãy đóng chương trình rồi gõ hai lệnh sau:",
		"To restore it, quit thuky and run these commands:",
	}
)

// Texts about a meeting that follows the changes to earlier ones.
var (
	Followed       = lang.Text{"Đã cập nhật theo lần họp trước.", "Updated from an earlier meeting."}
	FollowChanged  = lang.Text{"Sửa: %s.", "Changed: %s."}
	FollowAdded    = lang.Text{"Thêm: %s.", "Added: %s."}
	FollowRemoved  = lang.Text{"Bỏ: %s.", "Removed: %s."}
	FollowWithheld = lang.Text{
		"Nội dung nay thuộc phần họp kín đã được bỏ ra. Hãy xem lại những gì bạn đã viết về nội dung ấy.",
		"Text that is now confidential was left out. Check anything that you wrote about it.",
	}
	FollowCleared = lang.Text{
		"Ghi chú và đoạn viết lại có nội dung ấy chỉ còn trong lịch sử.",
		"Notes and reworded passages that quoted it remain only in the history.",
	}
	FollowSigned = lang.Text{
		"Biên bản đã ký của “%s” vẫn có nội dung nay thuộc phần họp kín. Hãy xem lại trước khi gửi.",
		"The signed minutes of “%s” still have text that is now confidential. Check them before you share them.",
	}
	FollowFailed = lang.Text{
		"Không đọc được các lần họp trước. Hãy xem lại các việc chuyển sang trước khi gửi văn bản.",
		"Earlier meetings could not be read. Check the actions carried over before you share a document.",
	}
	FollowUnrecorded = lang.Text{
		"Chỉ các văn bản này được cập nhật. Muốn ghi vào hồ sơ, hãy mở cuộc họp.",
		"Only these documents were updated. To update the record, open the meeting.",
	}
)
