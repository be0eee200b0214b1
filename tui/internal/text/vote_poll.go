package text

import (
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// Texts about choosing or demanding a poll.
var (
	CountByLabel = lang.Text{"Tính theo", "Count by"}
	CountByHeads = lang.Text{"đầu người", "heads"}
	CountByVotes = lang.Text{"số phiếu", "votes"}
	CountByHint  = lang.Text{
		"Tính theo số phiếu thì giơ thẻ thay cho giơ tay. Tính theo đầu người thì mỗi người một phiếu.",
		"If you count votes, a show of hands becomes a poll. If you count heads, everyone has one vote.",
	}

	MotionRuleName = &Command{
		Label: lang.Text{"thể lệ biểu quyết các nội dung", "rule for motions"},
		Parts: []Part{part("phiếu quyết định của chủ trì", "the chair's casting vote", TiesField)},
	}
	MotionSourceHint = lang.Text{
		"Văn bản quy định tỷ lệ này, như điều lệ. Để trống thì giữ căn cứ sẵn có của tỷ lệ đã chọn, nếu có.",
		"The document that sets this majority, such as your articles. Leave it empty to keep the rule's own source.",
	}
	MotionRuleHint = lang.Text{"Tỷ lệ mặc định theo %s.", "The default majority follows %s."}

	HandsCountHeads = lang.Text{
		"Đang đếm theo đầu người. Để đếm theo số phiếu, nhấn F2.", "This counts heads. To count votes, press F2.",
	}

	PollDemand = &Command{
		Label:    lang.Text{"chuyển sang biểu quyết bằng thẻ", "demand a poll"},
		Synonyms: lang.Text{"giơ thẻ, theo cổ phần, theo số phiếu", "card vote, by shares, weighted"},
	}
	PollDemandedBy  = lang.Text{"Người yêu cầu", "Demanded by"}
	PollDemandsHint = lang.Text{
		"Không bắt buộc. Kết quả theo thẻ thay cho kết quả giơ tay; biên bản ghi cả hai.",
		"Optional. The poll replaces the show of hands, and the minutes record both.",
	}
	PollDropsHands = lang.Text{
		"Số giơ tay “%s” không khớp với %d đơn vị biểu quyết nên không được ghi. Muốn sửa thì nhấn Esc.",
		"The hands “%s” do not account for the %d voter(s), so they are not recorded. To correct them, press Esc.",
	}
	PollOrHands = lang.Text{
		"thẻ (theo phiếu), biểu quyết giơ tay (theo người)", "poll (by votes) or show of hands (by heads)",
	}
)

// Texts about entering a poll.
var (
	PollHint = lang.Text{
		"Gõ số thẻ, rồi Enter là tán thành. Trước Enter, thêm - (không), Space (không có ý kiến) hoặc / (chia phiếu).",
		"Type a card's number and press Enter (in favour). Before Enter, add - (against), Space (abstaining) or / (split).",
	}
	PollShortcutsHint = lang.Text{
		"Còn lại tán thành: gõ *. Nhập số tổng: F2.", "If the rest are in favour, type *. For totals, press F2.",
	}
	PollWaiting      = lang.Text{"chưa ghi", "not entered"}
	PollTotalledHint = lang.Text{
		"Đây là số tổng của tổ kiểm phiếu. Nhấn F2 để sửa.",
		"These are the tellers' totals. Press F2 to correct them.",
	}
	PollCardTyped = lang.Text{"Thẻ số %s", "Card %s"}
	PollRemaining = lang.Text{"còn %d thẻ, %s phiếu", "%d card(s) with %s vote(s) to go"}
	PollSplit     = &Command{
		Label:    lang.Text{"chia phiếu", "split the votes"},
		Synonyms: lang.Text{"tách phiếu, một phần", "divide, part"},
	}

	PollCardColumn   = lang.Text{"Thẻ", "Card"}
	PollHolderColumn = lang.Text{"Người cầm thẻ", "Holder"}
	PollVotesColumn  = lang.Text{"Phiếu", "Votes"}
	PollAnswerColumn = lang.Text{"Biểu quyết", "Voted"}
	PollNotVoted     = lang.Text{"không biểu quyết", "did not vote"}
	PollCalculated   = lang.Text{"%s (còn lại)", "%s (the rest)"}
	PollNoVotes      = lang.Text{"không có phiếu", "holds no votes"}
	PollAsInstructed = lang.Text{"%s (lời dặn)", "%s (instructed)"}
	PollHoldsFor     = lang.Text{"Thẻ số %d biểu quyết thay: %s.", "Card %d carries the votes of: %s."}
	PollInstructed   = lang.Text{"Theo lời dặn: %s.", "Instructed: %s."}
	PollDisobeys     = lang.Text{"Khác với lời dặn (%s).", "This differs from the instructions (%s)."}

	SplitLabel = lang.Text{"Số phiếu", "Votes"}
	SplitHint  = lang.Text{
		"Tán thành, không tán thành, không có ý kiến, ví dụ 70 30. Gõ 0 nếu thẻ không biểu quyết.",
		"For, against and abstaining, such as 70 30. Type 0 if the card did not vote.",
	}
	SplitOfCard    = lang.Text{"Thẻ số %d: %s, %s phiếu", "Card %d: %s, %s vote(s)"}
	PollTotalsOf   = lang.Text{"Số tổng, trong %s phiếu: %s", "Totals, out of %s vote(s): %s"}
	PollTotalsHint = lang.Text{
		"Tán thành, không tán thành, không có ý kiến. Gõ * cho bên không đếm, ví dụ * 970 58.",
		"For, against and abstaining. Type * for a side that was not counted, as in * 970 58.",
	}
	SplitUnused = lang.Text{"Không biểu quyết: %s.", "Not cast: %s."}

	PollUpdate         = &Command{Label: lang.Text{"cập nhật thẻ theo điểm danh", "update the poll's cards"}}
	PollUpdateQuestion = lang.Text{
		"Cập nhật các thẻ theo điểm danh hiện tại?", "Update the cards to match the current attendance?",
	}
	PollUpdateAdds  = lang.Text{"Thêm các thẻ số: %s.", "Cards to add: %s."}
	PollUpdateDrops = lang.Text{
		"Phần đã ghi của các thẻ sau sẽ bị xóa, vì người cầm thẻ đã ra về hoặc số phiếu đã đổi: %s.",
		"These cards will lose their entries, because the holder has left or the votes have changed: %s.",
	}
	DeclareWaitingCards = lang.Text{
		"Còn %d thẻ chưa ghi; số phiếu đó được coi là không biểu quyết.",
		"Nothing is entered for %d card(s). Those votes count as not cast.",
	}
	PollVoters       = lang.Text{"%d thẻ, %s/%s phiếu", "%d card(s) with %s of %s vote(s)"}
	TurnoutPoll      = lang.Text{"%s phiếu tham gia biểu quyết", "%s vote(s) in the poll"}
	TurnoutPollFixed = lang.Text{
		"cuộc biểu quyết vẫn giữ các thẻ cũ; nhấn F2 ở màn hình Bỏ phiếu để cập nhật",
		"the poll keeps its cards; to update them, press F2 on the Vote screen",
	}
	RoomCardsCounted = lang.Text{"đã ghi %d/%d thẻ", "%d of %d card(s) counted"}
	RoomCards        = lang.Text{"Mời giơ thẻ biểu quyết", "Please show your voting cards"}
)

// Texts about the votes of members with an interest.
var (
	InterestedCount = &Command{
		Label:    lang.Text{"phiếu có lợi ích liên quan", "votes of those with an interest"},
		Synonyms: lang.Text{"người có liên quan, trừ, đếm hai lần", "related party, with and without, disinterested"},
	}
	InterestedHeldLabel = lang.Text{"Số phiếu họ có", "Votes that they hold"}
	InterestedHeldHint  = lang.Text{
		"Số phiếu này được trừ khỏi số đã đếm và tổng số. Biên bản ghi cả hai kết quả. Gõ 0 để bỏ.",
		"These votes are left out of the count and the total. The minutes give both results. To clear this, type 0.",
	}
	InterestedLeftOutHint = lang.Text{
		"Kết quả đã không tính số phiếu này. Biên bản sẽ ghi thêm kết quả khi tính cả họ.",
		"The result already leaves these votes out. The minutes will also give the result with them.",
	}
	InterestedCastLabel = lang.Text{"Họ biểu quyết", "How they voted"}
	InterestedCastHint  = lang.Text{
		"Số phiếu tán thành, không tán thành, không có ý kiến, không hợp lệ, ví dụ 800 0.",
		"Their votes for, against, abstaining and invalid, such as 800 0.",
	}
)

// ErrSplit is the error for typed text that is not the votes for, against and
// abstaining.
var ErrSplit = lang.Errorf(tally.ErrTotals, lang.Text{
	"Hãy gõ số phiếu tán thành, không tán thành rồi không có ý kiến, cách nhau bằng dấu cách.",
	"Type the votes for, against and abstaining, with spaces between them.",
})

// PollRests holds the labels for counting all voting cards that were not
// entered as for or as against, and for cancelling that.
var PollRests = map[tally.Mark]lang.Text{
	tally.Agree:    {"còn lại tán thành", "the rest are in favour"},
	tally.Disagree: {"còn lại không tán thành", "the rest are against"},
	tally.None:     {"thôi tính số còn lại", "stop calculating the rest"},
}

// PollSides holds the labels for the three answers in a vote by voting cards:
// for, against and abstaining.
var PollSides = map[tally.Mark]lang.Text{
	tally.Agree:    {"tán thành", "in favour"},
	tally.Disagree: {"không tán thành", "against"},
	tally.None:     {"không có ý kiến", "abstaining"},
}
