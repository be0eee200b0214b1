package text

import "thuky/meeting/lang"

// Texts of a roll call or poll among rivals.
var (
	RivalChoose = &Command{Label: lang.Text{"chọn tên", "choose a name"}}
	RivalChosen = &Command{Label: lang.Text{"chọn %s", "for %s"}}
	RivalHint   = lang.Text{
		"Gõ số hoặc tên được chọn, rồi Enter. Space: không ý kiến.",
		"Type the candidate's number or name, and press Enter. Space abstains.",
	}
	RivalNumberHint = lang.Text{
		"Gõ số của tên được chọn, rồi Enter. Space: không có ý kiến.",
		"Type the candidate's number and press Enter. Space abstains.",
	}
	RivalCardsHint = lang.Text{
		"Gõ số từng thẻ chọn tên này, rồi Enter; thêm Space nếu không có ý kiến. Nhấn → để sang tên sau.",
		"Type each card for this name and press Enter; add Space if it abstains. Press → for the next name.",
	}
	RivalTotalsHint = lang.Text{
		"Số phiếu cho tên này, hoặc * cho số còn lại. Số không có ý kiến ghi một lần, như 600 0 50.",
		"The votes for this name, or * for the rest. Give any abstentions once, as in 600 0 50.",
	}
	RivalSplitHint = lang.Text{
		"Số phiếu của thẻ dành cho tên này. Gõ 0 nếu thẻ không biểu quyết.",
		"The card's votes for this name. Type 0 if the card did not vote.",
	}

	ChoicesQuestion = lang.Text{"Chọn quá số được chọn?", "More names than allowed?"}
	ChoicesUsed     = lang.Text{
		"Mỗi phiếu chỉ được chọn %d tên, mà số phiếu này đã dùng cho tên khác.",
		"A voter may support %d name(s), and these votes have already gone to others.",
	}
	ChoicesReplace = lang.Text{"thay câu trả lời trước", "replace the earlier answer"}
	ChoicesAnyway  = lang.Text{"vẫn tính", "count them anyway"}
)
