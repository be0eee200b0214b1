package text

import "thuky/meeting/lang"

// Texts for a count that exceeds those present.
var (
	ExcessQuestion = lang.Text{"Số đếm nhiều hơn số có mặt?", "More than those present?"}
	ExcessHands    = lang.Text{
		"Cộng lại là %d, nhưng chỉ có %d đơn vị biểu quyết. Hãy kiểm tra số đếm và điểm danh.",
		"The total is %d, with only %d voting. Check the count and the attendance.",
	}
	ExcessReturned = lang.Text{
		"Số phiếu thu về: %d. Số người bỏ phiếu: %d.", "Ballot papers returned: %d. Voters: %d.",
	}
	ExcessWho     = lang.Text{"Ai vừa đến", "Who has arrived"}
	ExcessWhoHint = lang.Text{
		"Gõ tên, hoặc nhấn ← → để chọn. Nếu đếm nhầm, nhấn Esc để sửa số.",
		"Type their names, or choose with ← or →. If you miscounted, press Esc.",
	}
	ExcessTooFew  = lang.Text{"Hãy ghi %d tên, cách nhau bằng dấu phẩy.", "Give %d name(s), separated by commas."}
	ExcessUnknown = lang.Text{
		"“%s” không có trong số đang vắng. Hãy nhấn ← → để xem các tên.",
		"“%s” is not among those who are away. Press ← or → to see their names.",
	}
	ExcessMark        = lang.Text{"ghi có mặt, rồi ghi số", "mark present and record"}
	ExcessPresent     = lang.Text{"Số có mặt lúc này", "Now present"}
	ExcessPresentHint = lang.Text{
		"Lần trước đếm được %d. Nếu đếm nhầm, nhấn Esc để sửa số.",
		"The last head count was %d. If you miscounted, press Esc.",
	}
)

// Texts for the hands on rival candidates.
var (
	HandsTooMany = lang.Text{
		"Cộng lại là %d lượt giơ tay, nhưng %d đơn vị biểu quyết chỉ giơ được %d lượt.",
		"That makes %d hands, but %d voter(s) can raise only %d.",
	}
	HandsAddAgainst = lang.Text{
		"Nếu biểu quyết từng tên, hãy gõ thêm số không đồng ý.",
		"If the meeting voted on each name, add the hands against.",
	}
	HandsEachName  = lang.Text{"đã biểu quyết từng tên", "we voted on each name"}
	VotedCountAsk  = lang.Text{"Bao nhiêu người đã biểu quyết?", "How many voted?"}
	VotedCount     = lang.Text{"Số người giơ tay", "Voters"}
	VotedCountHint = lang.Text{
		"Kết quả tùy vào số người đã giơ tay cho ít nhất một tên: từ %d đến %d.",
		"The result depends on how many raised a hand for any name: from %d to %d.",
	}
)

// Texts for totals that leave ballot papers unexplained.
var (
	UnexplainedQuestion = lang.Text{"Các phiếu còn lại thì sao?", "What were the other ballot papers?"}
	UnexplainedPapers   = lang.Text{"Số tổng còn thiếu %d phiếu.", "The totals leave out %d ballot paper(s)."}
	UnexplainedVotes    = lang.Text{"Số tổng còn thiếu %s phiếu biểu quyết.", "The totals leave out %s vote(s)."}
	UnexplainedWere     = lang.Text{"Đó là", "They were"}
	UnexplainedHint     = lang.Text{
		"Nếu gõ nhầm số, nhấn Esc để sửa.", "If a figure is wrong, press Esc to correct it.",
	}
	UnexplainedBlank   = lang.Text{"phiếu trắng", "blank"}
	UnexplainedInvalid = lang.Text{"phiếu không hợp lệ", "invalid"}
	UnexplainedAgainst = lang.Text{"phiếu không đồng ý", "against"}
	UnexplainedCount   = lang.Text{"Số tờ phiếu", "Ballot papers"}
	FractionOfPapers   = lang.Text{
		"Số phiếu hợp lệ là %d, không phải %d. Hãy sửa số phiếu, hoặc gõ các số cách nhau một dấu cách.",
		"The valid ballot papers number %d, not %d. Correct them, or type the figures with a space between.",
	}
)

// Texts for the majority of a motion.
var (
	MostVotesWin   = lang.Text{"Lấy theo số phiếu từ cao xuống thấp.", "The most votes win."}
	MajorityIs     = lang.Text{"Cần đạt: %s", "To pass: %s"}
	MajorityChange = lang.Text{"đổi tỷ lệ cần đạt", "change the majority"}
)

// Texts for members who have no shares or other figure.
var (
	OneVoteEachName     = &Command{Label: lang.Text{"tính mỗi đơn vị một phiếu", "give each member one vote"}}
	OneVoteEachQuestion = lang.Text{"Tính mỗi đơn vị một phiếu?", "Give each member one vote?"}
	OneVoteEachReason   = lang.Text{
		"Phiếu được tính theo %s, nhưng chưa đơn vị nào có số này, nên chưa ai biểu quyết được.",
		"Votes are based on %s, but no member has a figure, so nobody can vote.",
	}
	NoStakes = lang.Text{"chưa ai có số phiếu", "nobody has any votes"}
)
