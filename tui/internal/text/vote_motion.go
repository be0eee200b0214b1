package text

import (
	"thuky/meeting"
	"thuky/meeting/lang"
)

// Texts for putting, amending and ending a motion.
var (
	MotionOpen   = lang.Text{"biểu quyết một nội dung", "put a motion to the vote"}
	Question     = lang.Text{"Nội dung", "Motion"}
	QuestionHint = lang.Text{"Viết như trong biên bản: %s", "As it should appear in the minutes: %s"}
	// QuestionExample is shown in the meeting's language.
	QuestionExample = lang.Text{"Thông qua chương trình Hội nghị.", "That the accounts be approved."}
	MovedBy         = lang.Text{"Đề xuất", "Proposed by"}
	SecondedBy      = lang.Text{"Tán thành", "Seconded by"}
	MoversEdit      = lang.Text{"sửa người đề xuất", "edit proposer and seconder"}
	MajorityLabel   = lang.Text{"Thể lệ", "Majority"}
	MatterLabel     = lang.Text{"Thuộc về", "Category"}
	MatterHint      = lang.Text{
		"Thủ tục của cuộc họp không ghi vào thông báo kết luận.",
		"Procedure is not listed among the decisions.",
	}
	MotionSubmit  = lang.Text{"ghi sẵn nội dung biểu quyết", "add a motion for later"}
	MotionAnother = lang.Text{"Thêm một nội dung", "Another motion"}
	MotionChange  = lang.Text{
		"Nhấn Enter để sửa. Muốn bỏ nội dung này, hãy xóa hết chữ.",
		"Press Enter to edit. To remove the motion, delete its text.",
	}
	MotionsWaiting      = lang.Text{"Sẽ biểu quyết", "To be voted on"}
	MotionsInTurn       = lang.Text{"Biểu quyết lần lượt từng nội dung", "One motion at a time"}
	MotionsTogether     = lang.Text{"biểu quyết chung một lần cả %d nội dung", "all %d motions in one vote"}
	MotionsTogetherHint = lang.Text{
		"Sau đó vẫn tách riêng được một nội dung ở F2 › Biểu quyết.",
		"You can then still take one out, in F2 › Votes.",
	}
	MotionDivide    = lang.Text{"biểu quyết từng khoản", "vote clause by clause"}
	MotionTakeOut   = lang.Text{"tách riêng một nội dung", "vote on one motion separately"}
	DivideBy        = lang.Text{"Theo đề nghị của", "Requested by"}
	MajorityCasting = lang.Text{"%s; bằng nhau: chủ trì", "%s, with the Chair’s casting vote"}
	MajorityOther   = lang.Text{"thể lệ khác", "another rule"}
	AmendmentOpen   = lang.Text{"đề nghị sửa đổi", "propose an amendment"}
	AmendmentKey    = lang.Text{
		"Sửa đổi nội dung đang chờ: F2 ở màn hình Bỏ phiếu.",
		"To amend the open motion, select it on the Vote screen and press F2.",
	}
	AmendedText = lang.Text{"Nội dung sau khi sửa", "Motion as amended"}
	AmendedHint = lang.Text{
		"Sửa ngay trong câu. Sửa đổi được biểu quyết trước, rồi đến nội dung.",
		"Edit the sentence. The amendment is voted on first, then the motion.",
	}
	AmendmentHead    = lang.Text{"Sửa đổi: %s", "Amendment: %s"}
	AmendmentCarried = lang.Text{"Hội nghị thông qua sửa đổi.", "The amendment is carried."}
	AmendmentLost    = lang.Text{"Hội nghị không thông qua sửa đổi.", "The amendment is lost."}
	MotionReturn     = lang.Text{"biểu quyết nội dung", "vote on the motion"}
	MotionLeave      = lang.Text{"rút, hoãn", "withdraw or postpone"}
	MotionEnd        = lang.Text{"Kết thúc", "Outcome"}
	MotionUntil      = lang.Text{"Hoãn đến", "Postponed until"}
	MotionUntilHint  = lang.Text{"Một ngày, một Hội nghị, hoặc để trống.", "Optional. A date or a later meeting."}
	CastingFor       = lang.Text{"chủ trì đồng ý", "the Chair votes in favour"}
	CastingAgainst   = lang.Text{"chủ trì không đồng ý", "the Chair votes against"}
	CastingWait      = lang.Text{
		"Hai bên bằng nhau, chủ trì quyết định. Nhấn + (đồng ý) hoặc - (không).",
		"Tied. For the Chair's casting vote, press + (in favour) or - (against).",
	}
	CastingGiven = lang.Text{"Chủ trì quyết định.", "By the Chair’s casting vote."}
)

// Texts for correcting a typing error in a motion.
var (
	MotionCorrect     = lang.Text{"sửa lỗi gõ trong nội dung biểu quyết", "correct a typo in the motion"}
	MotionCorrectHint = lang.Text{
		"Các văn bản sẽ in theo lời đã sửa. Lời cũ vẫn còn trong nhật ký.",
		"The documents will print the corrected words. The history keeps the original.",
	}
	AmendmentLabel = lang.Text{"Đề nghị sửa đổi", "Amendment"}
)

// MotionEnds names the ways in which a motion ends without a vote.
var MotionEnds = map[meeting.RoundState]lang.Text{
	meeting.Void:    VoteStop,
	meeting.Dropped: {"người đề xuất rút", "withdrawn by its proposer"},
	meeting.PutOff:  {"hoãn lại", "postponed"},
}

// Matters holds the label for each category of motion: ordinary business, or a
// procedural matter such as adopting the agenda.
var Matters = map[meeting.Matter]lang.Text{
	meeting.Business:        {"công việc, không phải thủ tục", "ordinary business"},
	meeting.OwnAgenda:       {"thủ tục: chương trình", "procedure: the agenda"},
	meeting.ChoosingTellers: {"thủ tục: Tổ kiểm phiếu", "procedure: the tellers"},
	meeting.LastMinutes:     {"thủ tục: biên bản lần trước", "procedure: the last minutes"},
	meeting.OwnMinutes:      {"thủ tục: biên bản lần này", "procedure: these minutes"},
	meeting.OtherProcedure:  {"thủ tục khác", "other procedure"},
	meeting.OwnResolution:   {"thông qua Nghị quyết Đại hội", "adopting the congress's resolution"},
}
