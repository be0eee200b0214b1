package text

import (
	"thuky/meeting"
	"thuky/meeting/lang"
)

// A ParagraphQuestion holds the words of a question about typed paragraphs.
type ParagraphQuestion struct {
	Title, Question lang.Text
	All, None       lang.Text
	Some            lang.Text // zero if the paragraphs can only be answered together
	Exceptions      lang.Text // if not zero, it heads a list in which a tick leaves a paragraph out
}

// The questions about typed paragraphs.
var (
	AttendanceQuestion = ParagraphQuestion{
		Title:    lang.Text{"Xem lại điểm danh", "Check attendance"},
		Question: lang.Text{"Đây có phải điểm danh của chính cuộc họp này?", "Is this the attendance of this meeting?"},
		All:      lang.Text{"phải, ghi nhận", "yes, record it"},
		None:     onlyPrintIt,
	}
	DateQuestion = ParagraphQuestion{
		Title:    lang.Text{"Xem ngày ghi dưới tên biên bản", "Check the date below the title"},
		Question: lang.Text{"Đây có phải ngày họp?", "Is this the day on which the meeting was held?"},
		All:      lang.Text{"phải, đổi ngày", "yes, use it"},
		None:     onlyPrintIt,
	}
	ActionQuestion = ParagraphQuestion{
		Title:      lang.Text{"Chọn nhiệm vụ để theo dõi", "Choose the actions to track"},
		Question:   lang.Text{"Đoạn nào là nhiệm vụ? Đoạn nào cũng vẫn được in.", "Which of these are actions? All still print."},
		All:        allParagraphs,
		None:       noParagraphs,
		Some:       lang.Text{"trừ…", "all but…"},
		Exceptions: lang.Text{"Đánh dấu đoạn không phải nhiệm vụ", "Tick those that are not actions"},
	}
	NoticeQuestion = ParagraphQuestion{
		Title:    lang.Text{"Chọn đoạn đưa vào Thông báo kết luận", "Choose the paragraphs for the notice"},
		Question: lang.Text{"Đoạn nào là kết luận?", "Which of these are conclusions?"},
		All:      allParagraphs,
		None:     noParagraphs,
		Some:     someParagraphs,
	}
	PracticeQuestion = ParagraphQuestion{
		Title:    lang.Text{"Quyết định, nhiệm vụ gõ từ lúc khai mạc", "Decisions and actions since the opening"},
		Question: lang.Text{"Dòng nào chỉ là gõ thử?", "Which of these were only practice?"},
		All:      lang.Text{"xóa hết", "remove all"},
		None:     lang.Text{"giữ hết", "keep all"},
		Some:     someParagraphs,
	}

	onlyPrintIt    = lang.Text{"không, chỉ in", "no, only print it"}
	allParagraphs  = lang.Text{"tất cả", "all"}
	noParagraphs   = lang.Text{"không có", "none"}
	someParagraphs = lang.Text{"chọn…", "some…"}
)

// Texts that go with those questions.
var (
	QuestionHidden    = lang.Text{"Nhấn F9 để đọc phần đã gõ.", "Press F9 to read what you typed."}
	QuestionLater     = lang.Text{"để sau", "later"}
	AttendanceChanged = lang.Text{
		"Điểm danh đã đổi. Hãy xem lại số liệu rồi làm tiếp.",
		"Attendance has changed. Check the figures, then continue.",
	}
	TypedAsPresent = lang.Text{"Dòng bạn đã gõ ghi thêm %d có mặt.", "A line that you typed has %d more as present."}
	TypedAsAbsent  = lang.Text{"Dòng bạn đã gõ ghi thêm %d vắng.", "A line that you typed has %d more as absent."}
	QuestionWaits  = lang.Text{
		"Câu hỏi về phần bạn đã gõ chỉ hiện khi đã tắt máy chiếu.",
		"A question about your text waits until the projector is off.",
	}
	ExportAwaitsAnswer = lang.Text{
		"Phần sau chưa được xác nhận: %s. %s Hãy mở cuộc họp và nhấn F7 để trả lời.",
		"This text awaits your answer: %s. %s To answer, open the meeting and press F7.",
	}
	ExportAwaitsConclusions = lang.Text{
		"Chưa xuất Thông báo kết luận, vì các đoạn sau chưa được xác nhận: %s. Hãy chọn bằng F7, hoặc thêm --conclusions all|none.",
		"The notice was not written, because these paragraphs are not confirmed as conclusions: %s. Choose with F7, or add --conclusions all|none.",
	}
)

// The question whether members with an interest count in the total for the quorum.
var (
	QuorumTotalTitle = lang.Text{"Tính điều kiện tiến hành thế nào?", "Which quorum applies?"}
	QuorumTotalAsk   = lang.Text{
		"Người có lợi ích liên quan có tính vào tổng số không?", "Do those with an interest count in the total?",
	}
	QuorumTotalFigures = lang.Text{
		"Nếu có, cần %d trong %d, mà chỉ %d được biểu quyết.", "If so, %d of %d are needed, and only %d can vote.",
	}
	QuorumTotalYes = lang.Text{"có: không đủ", "yes: no quorum"}
	QuorumTotalNo  = lang.Text{"không: vẫn đủ", "no: quorum met"}

	QuorumTotals = map[meeting.QuorumTotal]lang.Text{
		meeting.AllMembers:        {"kể cả người có lợi ích liên quan", "including those with an interest"},
		meeting.WithoutInterested: {"không kể người có lợi ích liên quan", "without those with an interest"},
	}
)
