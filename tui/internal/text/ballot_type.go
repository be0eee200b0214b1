package text

import "thuky/meeting/lang"

// Texts for the types of ballot paper that do not count votes for and against.
var (
	RuleProposal   = lang.Text{"đề xuất", "proposal"}
	RuleIsProposal = lang.Text{
		"thể lệ đề xuất, chưa thấy quy định chung; cần thống nhất trước khi bỏ phiếu",
		"a proposal, as no general rule is known; agree on it before the vote",
	}

	RoundReadyToRate = lang.Text{"sẵn sàng: %d tên", "ready: %d name(s)"}
	Rated            = lang.Text{"đã có kết quả của %d tên", "%d name(s) rated"}
	RatedInPart      = lang.Text{"còn tên chưa xếp mức", "levels left to decide"}

	TotalsConfirm = lang.Text{"Số liệu đúng như vậy?", "Are these totals right?"}
	TotalsCheck   = lang.Text{
		"Có tên chưa đủ số phiếu hợp lệ. Hãy đối chiếu với biên bản của tổ kiểm phiếu.",
		"Some names have fewer votes than there are valid ballot papers. Check the tellers' figures.",
	}

	StageHeading  = lang.Text{"Vòng %d/%d: %s", "Stage %d of %d: %s"}
	StageNext     = lang.Text{"vòng kiểm tiếp theo", "next stage"}
	StagePrevious = lang.Text{"vòng kiểm trước", "previous stage"}
)
