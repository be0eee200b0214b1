package text

import (
	"thuky/meeting"
	"thuky/meeting/lang"
)

// Texts about offices that are declined or already held, and about ballot
// papers with an option to choose nobody.
var (
	Decline      = lang.Text{"người trúng cử từ chối, không nhận: %s", "a winner declines: %s"}
	DeclineShort = lang.Text{"không nhận", "decline"}
	DeclineWho   = lang.Text{"Người không nhận", "Declined by"}
	DeclineThen  = lang.Text{"Vị trí này", "The seat"}
	DeclineHint  = lang.Text{
		"Theo điều lệ, quy chế. Những người khác vẫn trúng cử.",
		"Follow your own rules. The other winners stay elected.",
	}
	AlreadyElected = lang.Text{"đã được bầu: %s", "is already elected: %s"}
	NobodySet      = lang.Text{"dòng “Đề cử lại”, “Không chọn ai”", "“Re-open nominations” or “None of these”"}
	NobodyLabel    = lang.Text{"Dòng cuối phiếu", "Below the names"}
	NobodyHint     = lang.Text{
		"Phải nhiều phiếu hơn dòng này mới được chọn.", "To win, a candidate needs more votes than this option.",
	}
	MethodSet = lang.Text{
		"hình thức: từng phiếu, số tổng hợp, giơ tay", "voting method: one by one, totals or hands",
	}
	MarkingSet = lang.Text{
		"cách ghi phiếu: đánh dấu, gạch tên, xếp mức, xếp thứ tự",
		"how voters mark: tick boxes, strike out names, grade or rank",
	}
	MarkingLabel = lang.Text{"Cách ghi phiếu", "Marking"}
	NobodyNone   = lang.Text{"không có", "nothing"}
	RoomReopened = lang.Text{"Mở lại danh sách đề cử", "Nominations are open again"}
	NobodyStands = lang.Text{"phiếu có dòng “%s”", "includes “%s”"}
	NobodyWon    = lang.Text{"Dòng “%s” thắng.", "“%s” won."}
	Rejected     = lang.Text{"Không còn ai nhiều phiếu hơn “%s”.", "No remaining candidate has more votes than “%s”."}
)

// Successions describes what happens to a seat that its winner declines.
var Successions = map[meeting.Succession]lang.Text{
	meeting.NextInVotes: {"lấy người liền kề", "goes to the runner-up"},
	meeting.NewBallot:   {"bầu lại", "goes to a new election"},
	meeting.StaysOpen:   {"để trống", "stays unfilled"},
}
