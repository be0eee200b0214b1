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
	MajorityLabel   = lang.Text{"Cần đạt", "To pass"}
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
	MotionDivide  = lang.Text{"biểu quyết từng khoản", "vote clause by clause"}
	MotionTakeOut = lang.Text{"tách riêng một nội dung", "vote on one motion separately"}
	DivideBy      = lang.Text{"Theo đề nghị của", "Requested by"}
	AmendmentOpen = lang.Text{"đề nghị sửa đổi", "propose an amendment"}
	AmendmentKey  = lang.Text{
		"Sửa đổi nội dung đang chờ: nhấn Esc, rồi F2.",
		"To amend the open motion, press Esc and then F2.",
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

// Texts for the debate on a motion, and the field that takes its result.
var (
	KeyStartVote = lang.Text{"bắt đầu", "start"}
	TellerNeeded = lang.Text{"Hãy ghi tên người kiểm phiếu.", "Name a teller for the secret ballot."}
	HandsForName = lang.Text{
		"Gõ số người giơ tay cho tên này. Nếu có đếm số không đồng ý, gõ tiếp sau dấu cách.",
		"Type the hands for this name. If you counted those against, add them after a space.",
	}
	StateDebating   = lang.Text{"đang thảo luận", "in debate"}
	RoomMotionMoved = lang.Text{"Nội dung đề nghị", "Motion"}
	DebateHint      = lang.Text{
		"Gõ chữ để ghi ý kiến thảo luận. Gõ số hoặc nhấn F4 để ghi kết quả.",
		"Type words to minute the debate. For the result, type figures or press F4.",
	}
	ResultEnter   = lang.Text{"ghi kết quả, chọn hình thức", "enter the result or the method"}
	ResultLater   = lang.Text{"Để trống nếu còn thảo luận.", "Leave it empty to open the debate."}
	ResultUnclear = lang.Text{
		"Chưa rõ kết quả. Hãy gõ số như 9 3 1, dấu + - =, hoặc chọn bằng ← →.",
		"That is not a result. Type figures such as 9 3 1, type +, - or =, or choose with ← and →.",
	}
	ResultWeighted = lang.Text{
		"Nội dung này tính theo số phiếu. Hãy chọn biểu quyết bằng thẻ, hoặc đổi sang đầu người ở Thông tin khác.",
		"This motion counts votes. Choose a poll, or count by heads under More.",
	}
	ResultDeclares = lang.Text{"%s. Biên bản không ghi số phiếu.", "%s. The minutes will give no count."}
	ResultStarts   = lang.Text{
		"F4 bắt đầu: %s. Nhấn ← → để chọn cách khác.",
		"F4 starts the vote: %s. Press ← or → for another way.",
	}
	ResultOfHands  = lang.Text{"%s: %d đồng ý, cần %d.", "%s: %d in favour, %d needed."}
	ResultToNote   = lang.Text{"chuyển câu này vào biên bản", "move this text to the minutes"}
	MatterProposed = lang.Text{
		"Xếp vào “%s”. Có thể đổi ở Thông tin khác.",
		"Taken as “%s”. You can change that under More.",
	}
	NoCastingVote     = lang.Text{"chủ trì không có phiếu quyết định", "no casting vote"}
	HasCastingVote    = lang.Text{"chủ trì quyết định", "the Chair has a casting vote"}
	AbstentionsForAll = lang.Text{
		"Tên khác đã có số không ý kiến. Hãy gõ cả ba số cho tên này.",
		"Another name has abstentions. Type all three figures for this one too.",
	}
)
