package text

import (
	"errors"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// Texts about declared interests, and about members who join or resign.
var (
	InterestName   = lang.Text{"báo có lợi ích liên quan", "declare an interest"}
	InterestItem   = lang.Text{"Ở nội dung", "In item"}
	InterestPart   = lang.Text{"Trong lúc đó", "Meanwhile"}
	InterestStays  = lang.Text{"ở lại, không biểu quyết", "stays without a vote"}
	InterestLeaves = lang.Text{"rời phòng họp", "leaves the room"}
	InterestOver   = lang.Text{"xong việc ấy, tham gia trở lại", "that is over: takes part again"}
	InterestNature = lang.Text{"Lợi ích gì", "What interest"}
	InterestPaper  = lang.Text{"Phiếu đã phát thì thu lại.", "A ballot paper they hold is taken back."}
	InterestStatus = lang.Text{"có lợi ích", "interest"}
	InterestOf     = lang.Text{"Không tham gia do có lợi ích liên quan: %s", "Taking no part, having an interest: %s"}
	InterestsOff   = lang.Text{"; không tính %d có lợi ích liên quan", "; not counting %d with an interest"}
	ForMinutes     = lang.Text{"Ghi vào biên bản; có thể để trống.", "For the minutes; may be left empty."}
	MemberResign   = lang.Text{"ghi thôi làm thành viên", "a member resigns"}
	ResignHint     = lang.Text{
		"Thôi hẳn, kể từ bây giờ. Lý do có thể để trống.", "For good, from now on. The reason may be left empty.",
	}
	JoinsHow      = lang.Text{"Từ bây giờ", "From now on"}
	JoinsStatus   = lang.Text{"Điểm danh", "Attendance"}
	QuorumWhy     = lang.Text{"Lý do đổi", "Why it changes"}
	QuorumWhyHint = lang.Text{
		"Đang họp, nên lý do được ghi vào biên bản.", "The meeting has begun, so the minutes give the reason.",
	}
)

// ErrQuorum reports input that is not a valid quorum.
var ErrQuorum = errors.New("not a quorum")

// Passages holds the label for each way in which a membership begins or ends,
// such as "co-opted" or "resigned".
var Passages = map[meeting.Passage]lang.Text{
	meeting.CoOpted:  {"được bổ sung", "co-opted"},
	meeting.Admitted: {"được kết nạp", "admitted"},
	meeting.Resigned: {"đã thôi", "resigned"},
}
