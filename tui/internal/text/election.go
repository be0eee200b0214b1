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
	MethodSet     = lang.Text{"hình thức: từng phiếu, số tổng hợp, giơ tay", "method: paper by paper, totals, hands"}
	MarkingSet    = lang.Text{"cách ghi phiếu: đánh dấu hay gạch tên", "how voters mark: boxes, or striking out"}
	MarkingLabel  = lang.Text{"Cách ghi phiếu", "Voters mark"}
	MarkingBoxes  = lang.Text{"đánh dấu vào ô", "boxes"}
	MarkingStrike = lang.Text{"gạch tên người không chọn", "by striking names out"}
	NobodyNone    = lang.Text{"không có", "nothing"}
	RoomReopened  = lang.Text{"Mở lại danh sách đề cử", "Nominations are open again"}
	NobodyStands  = lang.Text{"phiếu có dòng “%s”", "“%s” stands too"}
	Rejected      = lang.Text{"Không còn ai nhiều phiếu hơn “%s”.", "Nobody left has more votes than “%s”."}
)

// Successions describes what happens to a seat that its winner declines.
var Successions = map[meeting.Succession]lang.Text{
	meeting.NextInVotes: {"lấy người liền kề", "goes to the next in votes"},
	meeting.NewBallot:   {"bầu lại", "goes to a new election"},
	meeting.StaysOpen:   {"để trống", "stays open"},
}

// Texts for ballot papers on which voters strike out names.
var (
	StrikePaper  = lang.Text{"phiếu gạch tên", "names are struck out"}
	StrikeName   = lang.Text{"gạch tên", "strike out"}
	StrikeNoMore = lang.Text{"không gạch tên nào nữa", "all other names stand"}
	StrikeSign   = lang.Text{"gạch ", "struck out: "}
	StrikeNone   = lang.Text{"không gạch tên nào", "no name struck out"}
	StrikeHow    = lang.Text{"gõ số các tên BỊ GẠCH, rồi Enter", "type the numbers STRUCK OUT, then Enter"}
	StrikeMark   = lang.Text{
		"Phiếu số %d: gõ số của các tên BỊ GẠCH, rồi Enter.",
		"Ballot paper %d: type the numbers STRUCK OUT, then Enter.",
	}
	StrikeAgainst = lang.Text{"Bị gạch trên %d phiếu hợp lệ.", "Struck out on %d valid paper(s)."}
	StrikeNumbers = lang.Text{
		"Phiếu số %d: gõ số của từng tên BỊ GẠCH, cách nhau bằng phím Space, rồi Enter.",
		"Ballot paper %d: type the number of each name STRUCK OUT, with Space between them, then Enter.",
	}
	StrikeValid = lang.Text{"hợp lệ, gạch %d, để lại %d", "valid, %d struck out, %d left"}
	StrikeAsk   = lang.Text{
		"Phiếu số %d không gạch tên nào. Ghi là để lại tất cả?", "Ballot paper %d has no name struck out. Enter it so?",
	}
	StrikeVotes = lang.Text{
		"Số phiếu hợp lệ không gạch tên này.", "The valid papers on which this name is not struck out.",
	}
)
