package text

import "thuky/meeting/lang"

// Texts for entering ballot papers that carry votes.
var (
	CardOrVotes     = &Command{Label: lang.Text{"số thẻ hoặc số phiếu biểu quyết", "card or votes"}}
	CardAccept      = &Command{Label: lang.Text{"nhận số thẻ", "accept card"}}
	CardNumberLabel = lang.Text{"Số thẻ", "Card number"}
	CardVotesLabel  = lang.Text{"Hoặc số phiếu biểu quyết", "Or number of votes"}
	CardVotesHint   = lang.Text{
		"Dùng khi tờ phiếu chỉ ghi số phiếu biểu quyết, không ghi số thẻ.",
		"Use this if the ballot paper shows its votes but no card number.",
	}
	CardHint          = lang.Text{"gõ số thẻ, Enter", "card number, Enter"}
	CardPileHint      = lang.Text{"Ctrl+A cả xấp", "Ctrl+A pile"}
	CardVotesKeyHint  = lang.Text{"= số phiếu", "= votes"}
	CardEnteredBefore = lang.Text{"Thẻ này đã nhập rồi.", "This card has already been entered."}
	CardPrompt        = lang.Text{
		"Phiếu số %d: gõ số thẻ, rồi nhấn Enter.", "Ballot paper %d: type its card number, then press Enter.",
	}
	CardBeingTyped = lang.Text{"Thẻ số %s_", "Card %s_"}
	PaperCard      = lang.Text{"thẻ số %d", "card %d"}
	PaperCarries   = lang.Text{"%s phiếu biểu quyết", "%s vote(s)"}

	IssuedVotesLabel = lang.Text{"Số phiếu biểu quyết trên đó", "Votes on them"}
	IssuedCardsHint  = lang.Text{"Có %d thẻ, với %s phiếu biểu quyết.", "This vote has %d card(s), with %s vote(s)."}
	VotesPileLine    = lang.Text{
		"Phiếu biểu quyết: phát ra %s · thu về %s · hợp lệ %s", "Votes: issued %s · returned %s · valid %s",
	}
	CountsHeadsNotice = lang.Text{
		"Lần này tính theo đầu người. Muốn tính theo số phiếu, hãy sửa thể lệ ở màn hình Đề cử.",
		"This vote counts heads. To count votes, edit its rule on the Candidates screen.",
	}
	TotalsOnlyHere        = lang.Text{"số tờ đã kiểm; số phiếu chỉ hiện ở đây", "progress only; totals appear here"}
	NoRunningTotalsNotice = lang.Text{
		"Phòng họp không thấy số phiếu trong lúc kiểm, để không lộ ai bầu thế nào.",
		"The room sees no running totals, because they would reveal how each holder voted.",
	}
	TraceableWarning = lang.Text{
		"Không kín với người kiểm phiếu: %d trong %d tờ có số phiếu biểu quyết không trùng ai, nên biết được là của ai. Hãy báo trước cho người bỏ phiếu.",
		"This vote is not secret from the tellers: on %d of %d ballot papers, the number of votes identifies the voter. Tell the voters first.",
	}
)

// Texts for a pile of ballot papers that all have the same marks.
var (
	PileEnter = &Command{
		Label:    lang.Text{"các thẻ còn lại tán thành, trừ…", "all remaining cards in favour, except…"},
		Synonyms: lang.Text{"cả xấp, hàng loạt, tất cả đồng ý", "pile, batch, rest, all remaining cards for"},
	}
	PileExcept     = lang.Text{"Trừ các thẻ số", "Except cards"}
	PileExceptHint = lang.Text{
		"Các thẻ không thu về hoặc đánh dấu khác, như 17 23. Không cần ghi thẻ đã nhập.",
		"Cards that were not returned or are marked differently, such as 17 23. Omit those already entered.",
	}
	PileMarksHint = lang.Text{
		"Gõ số của các dòng được đánh dấu trên mọi tờ trong xấp.",
		"Type the numbers of the lines that are marked on every ballot paper in the pile.",
	}
	PileQuestion = lang.Text{"Ghi cả xấp phiếu?", "Record the whole pile?"}
	PileRecord   = lang.Text{"ghi cả xấp", "record the pile"}
	PileOf       = lang.Text{"xấp %d tờ", "pile of %d"}
	PileSize     = lang.Text{"%d tờ phiếu, %s phiếu biểu quyết", "%d ballot paper(s) with %s vote(s)"}
	PileCheck    = lang.Text{
		"Hãy đếm số tờ trong xấp. Thẻ không thu về mà không được trừ ra sẽ bị tính là đã bỏ phiếu.",
		"Count the pile. A card that was not returned counts as having voted unless you list it.",
	}
	PileInvalid = lang.Text{
		"Phiếu đánh dấu như vậy là không hợp lệ (%s). Hãy sửa các số.",
		"A ballot paper with these marks is invalid (%s). Correct the numbers.",
	}
)

// Texts for cumulative ballot papers.
var (
	AmountsEnter = &Command{Label: lang.Text{"ghi số phiếu bầu", "enter votes given"}}
	AmountsTitle = lang.Text{"Phiếu số %d: được bầu tối đa %s phiếu", "Ballot paper %d: up to %s vote(s)"}
	AmountsHint  = lang.Text{
		"Để trống nếu không bầu. Dấu * là tất cả số phiếu còn lại. F4 khi xong.",
		"Leave it empty for no votes. Type * for all the remaining votes. Press F4 when done.",
	}
	AmountsUnfinished = lang.Text{"chưa nhập xong: nhấn Enter để nhập tiếp", "unfinished: press Enter to continue"}
	AmountsGiven      = lang.Text{"đã bầu %s/%s", "gives %s of %s"}
)

// Texts for the tellers' totals of a weighted ballot.
var (
	ReturnedVotesLabel = lang.Text{"Phiếu biểu quyết thu về", "Votes returned"}
	InvalidVotesLabel  = lang.Text{"Phiếu biểu quyết không hợp lệ", "Invalid votes"}
	BlankVotesLabel    = lang.Text{"Phiếu biểu quyết để trắng", "Blank votes"}
	VotesOnPapersHint  = lang.Text{
		"Tổng số phiếu biểu quyết trên các tờ phiếu ở dòng trên.", "The votes that the ballot papers above carry.",
	}
	VotesDoNotAddUp = lang.Text{
		"Các số này không khớp với %s phiếu biểu quyết hợp lệ. Hãy kiểm tra lại.",
		"These figures do not match the %s valid vote(s). Check them.",
	}
)

// Texts for several motions on one ballot paper.
var (
	QuestionsOpen = &Command{
		Label: lang.Text{"nhiều nội dung trên một thẻ biểu quyết", "several motions on one ballot paper"},
		Synonyms: lang.Text{
			"phiếu biểu quyết, các tờ trình, phiếu chung",
			"voting card, poll card, questions, resolutions",
		},
	}
	QuestionOnCard = lang.Text{"có trên thẻ", "on the ballot paper"}
	QuestionNotNow = lang.Text{"để sau", "not now"}
	QuestionsTyped = lang.Text{"Nội dung khác", "Other motions"}
	QuestionsHint  = lang.Text{
		"Mỗi dòng một nội dung. Thể lệ của từng nội dung: %s.", "Type one motion per line. The rule for each is: %s.",
	}
	QuestionsTooFew = lang.Text{
		"Cần ít nhất hai nội dung. Hãy thêm nội dung, hoặc nhấn Esc rồi biểu quyết riêng.",
		"At least two motions are needed. Add another, or press Esc and put the motion by itself.",
	}
	QuestionsNote = lang.Text{"Mỗi nội dung có kết quả riêng.", "Each motion has its own result."}
)
