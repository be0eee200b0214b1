package text

import (
	"thuky/meeting"
	"thuky/meeting/lang"
)

// Texts about offices that are declined or already held, and about ballot
// papers with an option to choose nobody.
var (
	Decline      = lang.Text{"người trúng cử từ chối, không nhận: %s", "who was elected declines: %s"}
	DeclineShort = lang.Text{"không nhận", "declines"}
	DeclineWho   = lang.Text{"Người không nhận", "Who declines"}
	DeclineThen  = lang.Text{"Vị trí này", "The seat"}
	DeclineHint  = lang.Text{
		"Theo điều lệ, quy chế. Những người khác vẫn trúng cử.", "As your rules say. The others stay elected.",
	}
	AlreadyElected = lang.Text{"đã được bầu: %s", "is already elected: %s"}
	NobodySet      = lang.Text{"dòng “Đề cử lại”, “Không chọn ai”", "“Re-open nominations” or “None of these”"}
	NobodyLabel    = lang.Text{"Dòng cuối phiếu", "Below the names"}
	NobodyHint     = lang.Text{
		"Phải nhiều phiếu hơn dòng này mới được chọn.", "It wins no seat, and a name needs more votes than it has.",
	}
	MethodSet    = lang.Text{"hình thức: từng phiếu, số tổng hợp, giơ tay", "method: paper by paper, totals, hands"}
	MarkingSet   = lang.Text{"cách ghi phiếu: đánh dấu hay gạch tên", "how voters mark: boxes, or striking out"}
	MarkingLabel = lang.Text{"Cách ghi phiếu", "Voters mark"}
	NobodyNone   = lang.Text{"không có", "nothing"}
	RoomReopened = lang.Text{"Mở lại danh sách đề cử", "Nominations are open again"}
	NobodyStands = lang.Text{"phiếu có dòng “%s”", "“%s” stands too"}
	Rejected     = lang.Text{"Không còn ai nhiều phiếu hơn “%s”.", "Nobody left has more votes than “%s”."}
)

// Successions describes what happens to a seat that its winner declines.
var Successions = map[meeting.Succession]lang.Text{
	meeting.NextInVotes: {"lấy người liền kề", "goes to the next in votes"},
	meeting.NewBallot:   {"bầu lại", "goes to a new election"},
	meeting.StaysOpen:   {"để trống", "stays open"},
}
