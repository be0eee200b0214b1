package text

import "thuky/meeting/lang"

// Texts about a combined ballot paper, which holds several votes.
var (
	CombinedPaperChoose  = lang.Text{"phiếu chung cho nhiều nội dung", "one ballot paper for several votes"}
	CombinedPaperWhich   = lang.Text{"Nội dung nào ghi chung một phiếu?", "Which votes share the ballot paper?"}
	CombinedPaperHeading = lang.Text{"Phiếu chung cho %d nội dung", "Combined ballot paper for %d votes"}
	CombinedPaperAlone   = lang.Text{"Chỉ %s", "Only %s"}
	CombinedPaperLabel   = lang.Text{"Lá phiếu", "Ballot paper"}
	CombinedPaperVoters  = lang.Text{"%d đơn vị thành viên, %d có mặt.", "%d member(s), %d present."}
	CombinedPaperOrOwn   = map[bool]lang.Text{
		true: {"ghi trên phiếu chung", "on the combined ballot paper"}, false: {
			"bỏ phiếu riêng", "voted on separately",
		},
	}
	DueCombinedPaper = lang.Text{"Bỏ phiếu chung cho %d nội dung", "Open %d votes on one ballot paper"}
)
