package text

import (
	"thuky/meeting"
	"thuky/meeting/lang"
)

// Texts about votes by post or proxy.
var (
	HoldingsName    = lang.Text{"ủy quyền, gửi qua bưu điện", "votes by post or proxy"}
	HoldingAdd      = lang.Text{"Thêm phiếu ủy quyền hoặc phiếu gửi về", "Add a proxy or votes by post"}
	HoldingWithdraw = lang.Text{"rút phiếu ủy quyền hoặc phiếu gửi về", "withdraw a proxy or votes by post"}
	HoldingPickHint = lang.Text{"Nhấn Enter để rút.", "Press Enter to withdraw it."}
	RouteLabel      = lang.Text{"Biểu quyết", "Votes"}
	PrincipalLabel  = lang.Text{"Đơn vị vắng", "Absent member"}
	PrincipalHint   = lang.Text{
		"Chỉ biết số lượng thì để trống.", "Leave it empty if you have only a number.",
	}
	PrincipalsLabel = lang.Text{"Số lượng", "How many"}
	HolderLabel     = lang.Text{"Người nhận ủy quyền", "Held by"}
	HolderHint      = lang.Text{
		"Không bắt buộc. Người này vắng thì phiếu không được tính.",
		"Optional. The proxy does not count while its holder is absent.",
	}
	InstructionsLabel = lang.Text{"Lời dặn", "Instructions"}
	InstructionsHint  = lang.Text{"Không bắt buộc. Không in vào văn bản.", "Optional. Not printed in any document."}
	HoldingScopeLabel = lang.Text{"Tính cho", "Counts on"}
	EveryVote         = lang.Text{"mọi lần biểu quyết", "every vote"}
	HoldingOfOne      = lang.Text{"%s: %s", "%s: %s"}
	HoldingOfSeveral  = lang.Text{"%d %s", "%d %s"}
	HeldBy            = lang.Text{"người nhận: %s", "held by %s"}
	VotersByProxy     = lang.Text{", %d qua ủy quyền", ", %d by proxy"}

	QuorumBasisName  = lang.Text{"tính cả người vắng", "count proxies or the votes cast"}
	QuorumBasisTitle = lang.Text{"Túc số tính theo gì?", "What counts towards the quorum?"}
	QuorumByVotes    = lang.Text{"Túc số tính theo số phiếu", "Quorum by votes cast"}
)

// Routes holds the labels for how an absent member votes: by proxy or by post.
var Routes = map[meeting.Route]lang.Text{
	meeting.ByProxy: {"qua ủy quyền", "by proxy"},
	meeting.ByPost:  {"gửi phiếu về", "by post"},
}

// HoldingStates gives the reason why a proxy or postal vote does not count,
// such as "holder absent". It has no text for one that counts.
var HoldingStates = map[meeting.HoldingState]lang.Text{
	meeting.HolderAbsent:   {"người nhận vắng", "holder absent"},
	meeting.HoldingLapsed:  {"hết hiệu lực", "lapsed"},
	meeting.HoldingRevoked: {"đã rút", "withdrawn"},
}

// QuorumBases holds the label for each choice of who counts towards the quorum.
var QuorumBases = map[meeting.QuorumBasis]lang.Text{
	meeting.InPerson:    {"Số có mặt", "Those present"},
	meeting.WithProxies: {"Số có mặt và ủy quyền", "Those present, and proxies"},
	meeting.WithPost:    {"Số có mặt, ủy quyền và gửi phiếu", "Those present, proxies and votes by post"},
	meeting.VotesCast:   {"Số phiếu của từng lần biểu quyết", "The votes cast in each vote"},
}
