package text

import (
	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// Texts of the nominations screen.
var (
	RuleContested = lang.Text{
		"%s: tỷ lệ tính trên phiếu hợp lệ có đánh dấu, vì không ai bỏ phiếu chống.",
		"%s: there are no votes against, so the majority is of valid, marked ballot papers.",
	}
	NominationsName   = lang.Text{"Đề cử", "Candidates"}
	Nominate          = lang.Text{"đề cử", "nominate"}
	NomineeWithdraw   = lang.Text{"xin rút", "withdraw"}
	NomineeBar        = lang.Text{"không đủ điều kiện", "not eligible"}
	NominateAll       = lang.Text{"đề cử tất cả", "nominate all members"}
	NomineeRestore    = lang.Text{"đủ điều kiện trở lại", "eligible again"}
	NominationsClose  = lang.Text{"chốt danh sách", "close nominations"}
	NominationsReopen = lang.Text{"mở lại danh sách", "reopen nominations"}
	NominatedBy       = lang.Text{"Đề cử bởi", "Nominated by"}
	NominatedByHint   = lang.Text{
		"Tự đăng ký thì ghi chính tên ấy. Không rõ thì để trống.",
		"Optional. For a self-nomination, enter the candidate's name.",
	}
	NomineeEdit     = lang.Text{"sửa đề cử", "correct the nomination"}
	NominationsEdit = lang.Text{"sửa đề cử, danh hiệu", "edit the nomination or the rule"}
	ColNominee      = lang.Text{"Đơn vị, cá nhân được đề cử", "Candidate"}
	NomineesNone    = lang.Text{
		"Chưa có đề cử nào. Gõ tên để đề cử.", "No nominations yet. Type a name to nominate someone.",
	}
	NomineesWait = lang.Text{
		"Có danh sách sau khi công bố kết quả %s.", "The candidates depend on the result for %s.",
	}
	TitlesNone = lang.Text{
		"Chưa có danh hiệu nào. Nhấn + để thêm.", "No elections or awards yet. Press + to add one.",
	}
	ListOpen     = lang.Text{"danh sách đang mở", "nominations open"}
	Standing     = lang.Text{"%d đề cử", "%d candidate(s)"}
	ScoreAndRank = lang.Text{"%s điểm, hạng %s", "%s points, rank %s"}
	StandingFor  = lang.Text{"%d đề cử, chọn %d", "%d candidate(s), %d seat(s)"}
	ListClosed   = lang.Text{"✓ danh sách đã chốt", "✓ nominations closed"}
	ListFrozen   = lang.Text{"■ đã khóa vì đã bỏ phiếu", "■ locked: voting has opened"}
	CueList      = lang.Text{
		"Còn đề cử thêm hoặc xin rút không? Nếu không, đề nghị chốt danh sách %d đề cử.",
		"Are there any more nominations or withdrawals? If not, nominations close with %d candidate(s).",
	}
	DrawnFrom       = lang.Text{"Danh sách gồm những đơn vị đạt %s.", "The candidates are the winners of %s."}
	TitleAdd        = lang.Text{"thêm danh hiệu", "add an election or award"}
	TitleEdit       = lang.Text{"sửa danh hiệu, thể lệ", "edit the election or award and its rule"}
	NomineeRemove   = lang.Text{"xóa đề cử", "remove nomination"}
	RemoveYes       = lang.Text{"xóa", "remove"}
	TitleRemoveAsk  = lang.Text{"Xóa “%s”?", "Remove “%s”?"}
	TitleRemoveLoss = lang.Text{"%d đề cử cũng bị xóa theo.", "This also removes %d nomination(s)."}
	TitleRemove     = lang.Text{"xóa danh hiệu", "remove the election or award"}
	TitleNameLabel  = lang.Text{"Danh hiệu", "Election or award"}
	OfficialName    = lang.Text{"Tên trên văn bản", "Name on documents"}
	OfficialHint    = lang.Text{
		"Tên đầy đủ trên biên bản, nếu khác.", "Optional. The full name to print, if different.",
	}
	MethodLabel    = lang.Text{"Hình thức", "Method"}
	BaseLabel      = lang.Text{"Tính trên", "Majority of"}
	BaseHint       = lang.Text{"Tỷ lệ được tính trên tổng số này.", "The total that the threshold applies to."}
	StrictLabel    = lang.Text{"Điều kiện", "Condition"}
	MoreThan       = lang.Text{"trên", "more than"}
	AtLeast        = lang.Text{"từ … trở lên", "at least"}
	ShareOver      = lang.Text{"trên %v", "more than %v"}
	ShareFrom      = lang.Text{"từ %v", "at least %v"}
	ThresholdLabel = lang.Text{"Tỷ lệ", "Threshold"}
	ThresholdHint  = lang.Text{"Phân số: 1/2, 2/3, 7/10, 4/5, 9/10.", "A fraction, such as 1/2 or 2/3."}
	RuleDetails    = lang.Text{"tùy chỉnh", "custom"}
	RuleDetailsTip = lang.Text{
		"Nhấn ← hoặc → để chọn thể lệ. Chọn “tùy chỉnh” để sửa chi tiết.",
		"Press ← or → to choose a rule. “Custom” shows every setting.",
	}
	QuotaLabel = lang.Text{"Chỉ tiêu", "Seats"}
	QuotaHint  = lang.Text{
		"Số lượng được chọn tối đa. Nhập 0 nếu không giới hạn.", "The most that can be chosen. Enter 0 for no limit.",
	}
	MarksLabel = lang.Text{"Số được chọn mỗi phiếu", "Marks per ballot paper"}
	MarksHint  = lang.Text{
		"Đánh dấu nhiều hơn thì phiếu không hợp lệ; 0: không giới hạn.",
		"More marks make a ballot paper invalid. Enter 0 for no limit.",
	}
	BlankLabel   = lang.Text{"Phiếu trắng", "Blank ballot papers"}
	BlankCounts  = lang.Text{"hợp lệ", "valid"}
	BlankDoesNot = lang.Text{"không hợp lệ", "invalid"}
	BothLabel    = lang.Text{"Đánh dấu cả hai ô", "Both boxes marked"}
	BothSpoils   = lang.Text{"hỏng cả phiếu", "invalid ballot paper"}
	BothNoMark   = lang.Text{"không tính cho tên ấy", "no mark for that name"}
	FromLabel    = lang.Text{"Danh sách lấy từ", "Candidates from"}
	FromNowhere  = lang.Text{"đề cử riêng", "nominations"}
	FromHint     = lang.Text{
		"Chỉ những đơn vị đạt danh hiệu đó mới được xét.", "The winners of that vote become the candidates.",
	}
	SealedLabel     = lang.Text{"Số phiếu khi đang kiểm", "Totals during the count"}
	SealedNo        = lang.Text{"hiện trên màn hình", "shown"}
	SealedYes       = lang.Text{"giấu đến khi công bố", "hidden until declared"}
	RecuseLabel     = lang.Text{"Biểu quyết về chính mình", "Voting for oneself"}
	RecuseNo        = lang.Text{"được", "allowed"}
	RecuseYes       = lang.Text{"không được", "not allowed"}
	TiesLabel       = lang.Text{"Khi bằng phiếu", "In a tie"}
	TiesAny         = lang.Text{"quyết định khi xảy ra", "decide at the time"}
	OfficeLabel     = lang.Text{"Loại", "Type"}
	RecipientsLabel = lang.Text{"Tặng cho", "Awarded to"}
	CeilingLabel    = lang.Text{"Mức khuyến nghị", "Recommended limit"}
	CeilingHint     = lang.Text{
		"Phân số, như 1/5; vượt thì chỉ nhắc, không chặn. Để trống nếu không có.",
		"Optional. A fraction, such as 1/5. Exceeding it only shows a warning.",
	}
	CeilingSource  = lang.Text{"Căn cứ mức khuyến nghị", "Source of the limit"}
	ProfilePick    = lang.Text{"chọn thể lệ mẫu", "choose a saved rule"}
	ProfileSave    = lang.Text{"lưu thể lệ này làm mẫu", "save this rule for other meetings"}
	ProfileSaved   = lang.Text{"Đã lưu thể lệ mẫu.", "Rule saved."}
	ProfileApplied = lang.Text{"Đã lấy thể lệ %s", "Rule applied: %s"}
	ChangedLine    = lang.Text{"%s: %s → %s", "%s: %s → %s"}
	ProfileYear    = lang.Text{"%s (%d)", "%s (%d)"}
	ProfileName    = lang.Text{"Tên thể lệ mẫu", "Rule name"}
	SourceLabel    = lang.Text{"Căn cứ", "Source of the rule"}
	SourceHint     = lang.Text{
		"Quy chế, hướng dẫn quy định thể lệ này.", "Where the rule is written, such as By-law 12.",
	}
)

// Standings names the states of a nominee.
var Standings = map[meeting.Standing]lang.Text{
	meeting.Eligible:   {"đủ điều kiện", "eligible"},
	meeting.Withdrawn:  {"xin rút", "withdrawn"},
	meeting.Ineligible: {"không đủ điều kiện", "not eligible"},
}

// Methods names the methods of voting.
var Methods = map[meeting.Method]lang.Text{
	meeting.SecretPapers: {"bỏ phiếu kín, nhập từng phiếu", "secret ballot, each ballot paper"},
	meeting.SecretTotals: {"bỏ phiếu kín, nhập số tổng hợp", "secret ballot, totals only"},
	meeting.ShowOfHands:  {"biểu quyết giơ tay", "show of hands"},
	meeting.RollCallVote: {"gọi tên từng đơn vị", "roll call"},
	meeting.Consensus:    {"hỏi ý kiến, nhất trí chung", "general consent"},
}

// Bases names the totals that a share of the votes can be measured against.
var Bases = map[tally.Base]lang.Text{
	tally.Members:  {"đơn vị thành viên", "members"},
	tally.Present:  {"đơn vị có mặt", "members present"},
	tally.Voters:   {"đơn vị tham gia bỏ phiếu", "members voting"},
	tally.Issued:   {"phiếu phát ra", "ballot papers issued"},
	tally.Returned: {"phiếu thu về", "ballot papers returned"},
	tally.Valid:    {"phiếu hợp lệ", "valid ballot papers"},
	tally.Marked:   {"phiếu có đánh dấu", "marked ballot papers"},
	tally.Cast:     {"phiếu bày tỏ ý kiến", "votes cast"},
}

// Texts of the voting screen.
var (
	VoteName  = lang.Text{"Bỏ phiếu", "Vote"}
	VotesHead = lang.Text{"Các nội dung bỏ phiếu, biểu quyết", "Votes"}
	VotesNone = lang.Text{
		"Chưa có nội dung nào. Nhấn F5 để biểu quyết, hoặc thêm danh hiệu ở màn hình 4.",
		"No votes yet. Press F5 to put a motion, or add an election on screen 4.",
	}
	VotesOver     = lang.Text{"đã xong %d / %d", "%d of %d decided"}
	NotDeclared   = lang.Text{"Chưa công bố", "Not declared yet"}
	RoundNumber   = lang.Text{"lần %d", "round %d"}
	RoundOpen     = lang.Text{"mở bỏ phiếu", "open the vote"}
	RoundShow     = lang.Text{"xem", "show"}
	RoundVoid     = lang.Text{"hủy kết quả bỏ phiếu", "declare the result void"}
	RoundStop     = lang.Text{"hủy lần bỏ phiếu này", "cancel this vote"}
	VoteStop      = lang.Text{"hủy lần biểu quyết", "cancel this vote"}
	RoundAgain    = lang.Text{"bỏ phiếu tiếp cho chỉ tiêu còn lại", "vote again for the unfilled seats"}
	RunOffOpen    = lang.Text{"bỏ phiếu lại giữa những đơn vị bằng phiếu", "run-off between the tied candidates"}
	RoundNotYet   = lang.Text{"chưa thể mở", "not ready"}
	RoundReadyAll = lang.Text{"sẵn sàng: %d đề cử, không hạn chế", "ready: %d candidate(s), no limit"}
	RoundReady    = lang.Text{"sẵn sàng: %d đề cử, lấy %d", "ready: %d candidate(s), %d seat(s)"}
	BackToEntry   = lang.Text{"về nhập phiếu", "back to the count"}
	AskExtra      = lang.Text{
		"Đã đủ %v phiếu phát ra. Vẫn ghi phiếu số %v?",
		"All %v ballot papers issued have been entered. Enter ballot paper %v anyway?",
	}
	BackToVotes = lang.Text{"về danh sách", "back to the list"}
	VoidHint    = lang.Text{
		"Ghi vào biên bản; sau đó có thể bỏ phiếu lại.", "Appears in the minutes. You can then hold the vote again.",
	}
	VotedHint = lang.Text{
		"Đã biểu quyết nên không rút, hoãn nữa. Lý do vào biên bản.",
		"It is too late to withdraw or postpone this motion. The reason appears in the minutes.",
	}
	VoidBecause  = lang.Text{"Đã hủy: %s", "Void: %s"}
	WrittenLabel = lang.Text{"Số đơn vị vắng gửi phiếu", "Absent members voting in writing"}
	RoundOpenAll = lang.Text{
		"%d đơn vị thành viên, %d có mặt; %d đề cử, không hạn chế số lượng.",
		"%d member(s), %d present; %d candidate(s), no limit.",
	}
	RoundOpenHint = lang.Text{
		"%d đơn vị thành viên, %d có mặt; %d đề cử, chỉ tiêu %d.",
		"%d member(s), %d present; %d candidate(s), %d seat(s).",
	}
	FrozenLine    = lang.Text{"Lúc mở: %d đơn vị thành viên, %d có mặt", "When voting opened: %d member(s), %d present"}
	VotersLine    = lang.Text{"%d đơn vị thành viên, %d biểu quyết", "%d member(s), %d voting"}
	ServedLine    = lang.Text{"%d đơn vị thành viên, %d nhận phiếu", "%d member(s), %d given a ballot paper"}
	FrozenWritten = lang.Text{", %d gửi phiếu bằng văn bản", ", %d in writing"}
	MotionOpen    = lang.Text{"biểu quyết một nội dung", "put a motion to the vote"}
	Question      = lang.Text{"Nội dung", "Motion"}
	QuestionHint  = lang.Text{"Viết như trong biên bản: %s", "As it should appear in the minutes: %s"}
	// QuestionExample is shown in the meeting's language.
	QuestionExample = lang.Text{"Thông qua chương trình Hội nghị.", "That the accounts be approved."}
	MovedBy         = lang.Text{"Đề xuất", "Moved by"}
	SecondedBy      = lang.Text{"Tán thành", "Seconded by"}
	MoversEdit      = lang.Text{"sửa người đề xuất", "edit mover and seconder"}
	MajorityLabel   = lang.Text{"Thể lệ", "Majority"}
	MatterLabel     = lang.Text{"Thuộc về", "Category"}
	MatterHint      = lang.Text{
		"Thủ tục của cuộc họp không ghi vào thông báo kết luận.",
		"Procedural motions are not listed among the resolutions.",
	}
	MotionSubmit  = lang.Text{"ghi sẵn nội dung biểu quyết", "add a motion for later"}
	MotionAnother = lang.Text{"Thêm một nội dung", "Another motion"}
	MotionChange  = lang.Text{
		"Nhấn Enter để sửa. Muốn bỏ nội dung này, hãy xóa hết chữ.",
		"Press Enter to edit. To remove the motion, delete its text.",
	}
	MotionsWaiting      = lang.Text{"Sẽ biểu quyết", "To be voted on"}
	MotionsInTurn       = lang.Text{"Biểu quyết lần lượt từng nội dung", "One motion at a time"}
	MotionsTogether     = lang.Text{"biểu quyết chung một lần cả %d nội dung", "all %d motions in one vote"}
	MotionsTogetherHint = lang.Text{
		"Muốn biểu quyết riêng một nội dung, hãy nhấn Ctrl+D.",
		"To vote on one of them separately, press Ctrl+D.",
	}
	MotionDivide    = lang.Text{"biểu quyết từng khoản", "vote clause by clause"}
	MotionTakeOut   = lang.Text{"tách riêng một nội dung", "vote on one motion separately"}
	DivideBy        = lang.Text{"Theo đề nghị của", "Requested by"}
	MajorityCasting = lang.Text{"%s; bằng nhau: chủ trì", "%s, with the Chair’s casting vote"}
	MajorityOther   = lang.Text{"thể lệ khác", "another rule"}
	AmendmentOpen   = lang.Text{"đề nghị sửa đổi", "move an amendment"}
	AmendmentKey    = lang.Text{
		"Muốn sửa đổi nội dung đang chờ, chọn ở màn hình 5 rồi Ctrl+E.",
		"To amend the open motion, select it on screen 5 and press Ctrl+E.",
	}
	AmendedText = lang.Text{"Nội dung sau khi sửa", "Motion as amended"}
	AmendedHint = lang.Text{
		"Sửa ngay trong câu. Sửa đổi được biểu quyết trước, rồi đến nội dung.",
		"Edit the sentence. The amendment is voted on first, then the motion.",
	}
	AmendmentHead    = lang.Text{"Sửa đổi: %s", "Amendment: %s"}
	AmendmentCarried = lang.Text{"Hội nghị thông qua sửa đổi.", "The amendment is carried."}
	AmendmentLost    = lang.Text{"Hội nghị không thông qua sửa đổi.", "The amendment is lost."}
	MotionReturn     = lang.Text{"biểu quyết nội dung", "vote on the motion"}
	MotionLeave      = lang.Text{"rút, hoãn", "withdraw or postpone"}
	MotionEnd        = lang.Text{"Kết thúc", "Outcome"}
	MotionUntil      = lang.Text{"Hoãn đến", "Postponed until"}
	MotionUntilHint  = lang.Text{"Một ngày, một Hội nghị, hoặc để trống.", "Optional. A date or a later meeting."}
	CastingFor       = lang.Text{"chủ trì đồng ý", "the Chair votes in favour"}
	CastingAgainst   = lang.Text{"chủ trì không đồng ý", "the Chair votes against"}
	CastingWait      = lang.Text{
		"Hai bên bằng nhau, chủ trì quyết định. Nhấn + (đồng ý) hoặc - (không).",
		"Tied. For the Chair's casting vote, press + (in favour) or - (against).",
	}
	CastingGiven     = lang.Text{"Chủ trì quyết định.", "By the Chair’s casting vote."}
	UnopposedDeclare = lang.Text{"công bố trúng cử, không bỏ phiếu", "declare elected without a vote"}
	IssueEdit        = lang.Text{"nhập số phiếu phát ra", "enter ballot papers issued"}
	IssuedLabel      = lang.Text{"Số phiếu phát ra", "Ballot papers issued"}
	IssuedHint       = lang.Text{"%d đơn vị tham gia bỏ phiếu.", "Members voting: %d."}
	PaperSeal        = lang.Text{"ghi phiếu", "record ballot paper"}
	PaperCorrect     = lang.Text{"sửa phiếu", "correct ballot paper"}
	PaperCorrectHint = lang.Text{"Bản ghi cũ của phiếu vẫn được lưu.", "The original entry stays in the history."}
	MarkAgree        = lang.Text{"đồng ý", "in favour"}
	MarkDisagree     = ballot.AgainstLabel
	MarkNone         = lang.Text{"không đánh dấu", "no mark"}
	PaperSpoil       = lang.Text{"phiếu không hợp lệ", "mark as invalid"}
	PaperUnspoil     = lang.Text{"phiếu hợp lệ trở lại", "mark as valid"}
	PaperUnmark      = lang.Text{"dấu phiếu %d", "marks on ballot paper %d"}
	PaperBack        = lang.Text{"phiếu trước", "previous ballot paper"}
	PaperOn          = lang.Text{"phiếu sau", "next ballot paper"}
	PaperReturn      = lang.Text{"về phiếu đang nhập", "back to the current ballot paper"}
	DeclareTeller    = lang.Text{
		"%s nhập phiếu ở máy khác. Hãy hỏi xem đã nhập xong chưa.",
		"%s is counting on another device. Check that they have finished.",
	}
	PaperElsewhere = lang.Text{"%s nhập phiếu ở máy khác", "%s is counting on another device"}
	RecountAll     = lang.Text{
		"Đã kiểm lại đủ %d phiếu. Nhấn Enter để đối chiếu.", "Recounted %d ballot paper(s). Press Enter to compare.",
	}
	CountHere  = lang.Text{"nhập phiếu ở máy này", "count on this computer"}
	PaperAnew  = lang.Text{"Đánh dấu lại phiếu này từ đầu.", "Enter this ballot paper again."}
	PaperNext  = lang.Text{"Đang nhập phiếu số %d", "Ballot paper %d"}
	PaperAgain = lang.Text{"Xem lại phiếu số %d", "Reviewing ballot paper %d"}
	PileLine   = lang.Text{
		"phát ra %d · thu về %d · hợp lệ %d · không hợp lệ %d", "issued %d · returned %d · valid %d · invalid %d",
	}
	PaperInvalid       = lang.Text{"không hợp lệ: %s", "invalid: %s"}
	ResultShow         = lang.Text{"xem kết quả", "show result"}
	TotalsEnter        = lang.Text{"nhập số liệu", "enter the votes"}
	ReturnedLabel      = lang.Text{"Số phiếu thu về", "Ballot papers returned"}
	InvalidLabel       = lang.Text{"Số phiếu không hợp lệ", "Invalid ballot papers"}
	InvalidReasons     = lang.Text{"Lý do không hợp lệ", "Reasons"}
	InvalidReasonsHint = lang.Text{
		"Như: rách 2; gạch xóa 1. Ghi vào biên bản kiểm phiếu.",
		"Such as “torn 2; unclear 1”. Appears in the tellers' report.",
	}
	BlankPapers     = lang.Text{"Số phiếu trắng", "Blank ballot papers"}
	BlankPapersHint = lang.Text{
		"Trong số phiếu hợp lệ, không đánh dấu tên nào.", "Valid ballot papers with no marks.",
	}
	VotesLabel = lang.Text{"Kết quả", "Votes"}
	HandsHint  = lang.Text{
		"Gõ số đồng ý, không đồng ý, không ý kiến, như 9 3 1; * là số còn lại. Giơ tay mà không đếm: + (thông qua) hoặc - (không). Không giơ tay, chỉ thống nhất: =. Esc để sửa đổi, rút, hoãn.",
		"Type the votes for, against and abstaining, such as 9 3 1; * is everyone else. Hands not counted? Press + (carried) or - (lost). Simply agreed, with no show of hands? Press =. Esc to amend or withdraw.",
	}
	HeardAgree     = lang.Text{"Đồng ý: %d, là tất cả còn lại.", "In favour: %d (everyone else)."}
	HeardDisagree  = lang.Text{"Không đồng ý: %d, là tất cả còn lại.", "Against: %d (everyone else)."}
	HeardNone      = lang.Text{"Không ý kiến: %d? Nhấn Enter để xác nhận.", "Abstained: %d? Press Enter to confirm."}
	HeardUncounted = lang.Text{
		"%d đồng ý; %d còn lại không cần đếm vì không làm thay đổi kết quả.",
		"%d in favour. The other %d need not be counted: they cannot change the result.",
	}
	HeardAsked = lang.Text{
		"Kết quả còn tùy %d ý kiến nữa. Nhấn Enter để đếm tiếp.",
		"The result depends on the other %d. Press Enter to count them.",
	}
	AgainstAsk  = lang.Text{"Bao nhiêu không đồng ý?", "How many were against?"}
	AgainstHint = lang.Text{
		"%d đồng ý, còn %d. Nếu số còn lại đều không đồng ý, hãy gõ *",
		"%d in favour, %d remaining. If all of them are against, type *",
	}
	Declare      = lang.Text{"công bố kết quả", "declare the result"}
	DeclareShort = lang.Text{"công bố dù còn thiếu phiếu", "declare with ballot papers missing"}
	HandsAgainst = lang.Text{"Không đồng ý", "Against"}
	HandsNeither = lang.Text{"Không ý kiến", "Abstained"}
	CueHands     = lang.Text{
		"Ai đồng ý? … Ai không đồng ý? … Ai không có ý kiến?", "All in favour? … Against? … Any abstentions?",
	}
	OtherNames      = lang.Text{"và %d tên khác", "and %d other name(s)"}
	ReadNext        = lang.Text{"chiếu tên %d", "reveal name %d"}
	ReadTie         = lang.Text{"hiện những tên bằng phiếu", "show the tie"}
	ReadAll         = lang.Text{"chiếu tất cả", "reveal all"}
	ReadAgain       = lang.Text{"đọc lại từng tên cho phòng xem", "read out the result again"}
	ReadTable       = lang.Text{"chiếu bảng kết quả", "show the results table to the room"}
	ReadNames       = lang.Text{"chiếu lại các tên", "show the names again"}
	DeclareQuestion = lang.Text{"Công bố kết quả?", "Declare the result?"}
	DeclareWarning  = lang.Text{
		"Sau khi công bố không hoàn tác được, chỉ có thể đính chính hoặc hủy kết quả, có lý do.",
		"You cannot undo this. A declared result can only be corrected or made void, with a reason.",
	}
	DeclareUncalled = lang.Text{
		"Chú ý: còn %d lượt chưa trả lời, sẽ tính là không ý kiến.",
		"Warning: %d missing answer(s) will count as abstaining.",
	}
	DeclareFewer = lang.Text{
		"Chú ý: thu về %d phiếu, ít hơn %d phiếu phát ra.", "Warning: only %d of %d ballot papers were returned.",
	}
	ChairReason    = lang.Text{"Kết luận của chủ trì", "Chair's ruling"}
	Unbalanced     = lang.Text{"Số phiếu không khớp: %s", "The ballot papers do not add up: %s"}
	UnbalancedHint = lang.Text{
		"Số phiếu không khớp: %s. Chỉ công bố được khi chủ trì kết luận; lý do ghi vào biên bản.",
		"The ballot papers do not add up: %s. Declaring the result needs the Chair's ruling, which appears in the minutes.",
	}
	MotionCarried    = lang.Text{"Hội nghị thông qua.", "The motion is carried."}
	MotionLost       = lang.Text{"Hội nghị không thông qua.", "The motion is lost."}
	Carried          = lang.Text{"thông qua", "carried"}
	Lost             = lang.Text{"không thông qua", "lost"}
	ElectedAre       = lang.Text{"Đề nghị tặng: %s.", "Chosen: %s."}
	ElectedOffice    = lang.Text{"Được bầu: %s.", "Elected: %s."}
	ElectedUnopposed = lang.Text{"Được bầu: %s.", "Elected unopposed: %s."}
	ElectedNone      = lang.Text{"Không đơn vị nào đạt.", "Nobody has enough votes."}
	ElectedShort     = lang.Text{"%d đạt", "%d chosen"}
	SettledShort     = lang.Text{"%d đạt, đã xử lý chỉ tiêu còn lại", "%d chosen, other seats settled"}
	TiedShort        = lang.Text{"%d đạt, bằng phiếu cho %d chỉ tiêu", "%d chosen, tie for %d seat(s)"}
	TiedAre          = lang.Text{"Bằng phiếu cho %d chỉ tiêu còn lại: %s.", "Tied for %d seat(s): %s."}
	ReasonTied       = lang.Text{"Bằng phiếu cho %d chỉ tiêu còn lại", "A tie for %d seat(s)"}
	ReasonSeatsOpen  = lang.Text{"Còn %d chỉ tiêu chưa có đơn vị đạt", "%d seat(s) unfilled"}
	SeatsOpen        = lang.Text{"Còn %d chỉ tiêu chưa có đơn vị đạt.", "%d seat(s) unfilled."}
	HasVotes         = lang.Text{"Được %d", "%d vote(s)"}
	TiedName         = lang.Text{"Bằng phiếu.", "Tied."}
	TiedBadge        = lang.Text{"Bằng phiếu", "Tied"}
	OthersUncounted  = lang.Text{"Không đếm %d.", "%d not counted."}
	Provisional      = lang.Text{"Tạm tính, đã kiểm %d/%d phiếu", "Provisional: %d of %d counted"}
)

// Texts about how a change in attendance affects an open vote.
var (
	TurnoutUnits    = lang.Text{"%d đơn vị", "%d member(s)"}
	TurnoutCame     = lang.Text{"%s đến", "%s arrived"}
	TurnoutLeft     = lang.Text{"%s về", "%s left"}
	TurnoutAway     = lang.Text{"%s vắng", "%s is absent"}
	TurnoutVoting   = lang.Text{"%d biểu quyết", "%d voting"}
	OfNeeded        = lang.Text{"cần %d", "%d needed"}
	TurnoutNeeded   = lang.Text{"cần %d trên %d", "%d of %d needed"}
	TurnoutStays    = lang.Text{"vẫn được tính", "still counts"}
	TurnoutLate     = lang.Text{"không được tính", "does not count"}
	TurnoutUnserved = lang.Text{"%s để phát phiếu", "press %s to issue a ballot paper"}
	TurnoutUncalled = lang.Text{"gọi tên thì mới tính", "counts once called"}
	PaperHand       = lang.Text{"phát phiếu cho %s", "issue a ballot paper to %s"}
	LeftBefore      = lang.Text{
		"Theo điểm danh, đã về trước khi có kết quả: %s.", "Marked as having left before the result: %s.",
	}
	OtherUnits = lang.Text{"và %d đơn vị khác", "and %d more"}
)

// Texts about the progress of an open vote.
var (
	StateVoting   = lang.Text{"đang biểu quyết", "voting"}
	StateCounting = lang.Text{"đang kiểm phiếu", "counting"}
	PapersOf      = lang.Text{"%d/%d phiếu", "%d/%d counted"}
	PaperAll      = lang.Text{
		"Đã nhập đủ %d phiếu. Nhấn Enter để xem kết quả.",
		"Entered all %d ballot paper(s). Press Enter for the result.",
	}
)

// RoundStates names the states of a vote.
var RoundStates = map[meeting.RoundState]lang.Text{
	meeting.Open:     {"đang bỏ phiếu", "open"},
	meeting.Declared: {"đã công bố", "declared"},
	meeting.Void:     {"đã hủy", "void"},
	meeting.Dropped:  {"đã rút", "withdrawn"},
	meeting.PutOff:   {"đã hoãn", "postponed"},
	meeting.Divided:  {"đã tách ra", "divided"},
}

// MotionEnds names the ways in which a motion ends without a vote.
var MotionEnds = map[meeting.RoundState]lang.Text{
	meeting.Void:    VoteStop,
	meeting.Dropped: {"người đề xuất rút", "withdrawn by its mover"},
	meeting.PutOff:  {"hoãn lại", "postponed"},
}

// SpoilReasons lists the usual reasons why tellers rule a ballot paper invalid.
var SpoilReasons = []lang.Text{
	{"không do Tổ kiểm phiếu phát ra", "not issued by the tellers"},
	{"bị rách", "torn"},
	{"gạch xóa, không rõ ý kiến", "unclear"},
	{"ghi thêm tên ngoài danh sách", "other names written in"},
}

// Ways holds the label for each way of dealing with seats that a vote left
// unfilled, such as another ballot or drawing lots.
var Ways = map[meeting.Way]lang.Text{
	meeting.RunOff:      {"bỏ phiếu lại giữa những đơn vị bằng phiếu", "run-off between the tied candidates"},
	meeting.HigherScore: {"lấy đơn vị có điểm cao hơn", "highest score wins"},
	meeting.Lot:         {"bốc thăm, có người chứng kiến", "draw lots before witnesses"},
	meeting.ChairWay:    {"chủ trì kết luận", "the Chair decides"},
	meeting.Council:     {"chuyển Hội đồng Thi đua - Khen thưởng", "refer to the parent organisation"},
	meeting.HeadsWay: {
		"người đứng đầu và cấp phó quyết định, sau hai lần bỏ phiếu", "the officers decide after two rounds",
	},
	meeting.ChairVote: {"phiếu của chủ trì quyết định, công khai", "the Chair's vote is disclosed and decides"},
	meeting.LeaveOpen: {"để trống chỉ tiêu còn lại", "leave the seats unfilled"},
}

// Recipients names the groups that can be eligible for an award.
var Recipients = map[meeting.Recipients]lang.Text{
	meeting.Anybody:     {"tập thể và cá nhân", "groups and individuals"},
	meeting.Individuals: {"cá nhân", "individuals"},
	meeting.Collectives: {"tập thể", "groups"},
}

// Matters holds the label for each category of motion: ordinary business, or a
// procedural matter such as adopting the agenda.
var Matters = map[meeting.Matter]lang.Text{
	meeting.Business:        {"công việc, không phải thủ tục", "ordinary business"},
	meeting.OwnAgenda:       {"thủ tục: chương trình, bảng điểm", "procedure: the agenda"},
	meeting.ChoosingTellers: {"thủ tục: Tổ kiểm phiếu", "procedure: the tellers"},
	meeting.LastMinutes:     {"thủ tục: biên bản lần trước", "procedure: the last minutes"},
	meeting.OwnMinutes:      {"thủ tục: biên bản lần này", "procedure: these minutes"},
}

// Offices holds the label for each thing that candidates can be chosen for: an
// award, the post of head, or another post.
var Offices = map[meeting.Office]lang.Text{
	meeting.Award:        {"đề nghị khen thưởng", "award"},
	meeting.HeadOffice:   {"bầu người đứng đầu", "election: leader"},
	meeting.DeputyOffice: {"bầu cấp phó", "election: deputy or other office"},
}

// Texts for roll-call votes, general consent, second counts and settling open
// seats.
var (
	RollYes  = lang.Text{"đồng ý", "in favour"}
	RollNo   = lang.Text{"không đồng ý", "against"}
	RollNone = lang.Text{"không ý kiến", "abstains"}
	RollWait = lang.Text{
		"%s: Enter đồng ý, - không đồng ý, Space không ý kiến.",
		"%s: press Enter (in favour), - (against) or Space (abstains).",
	}
	RollWaiting  = lang.Text{"chưa gọi", "not called yet"}
	RollLate     = lang.Text{"đến sau, chưa tính", "arrived late, not counted"}
	RollOrder    = lang.Text{"đổi thứ tự gọi: danh sách hoặc ABC", "switch between list and A–Z order"}
	RollRecused  = lang.Text{"không biểu quyết về mình", "not voting on itself"}
	RollProgress = lang.Text{"Đã gọi %d trên %d đơn vị", "%d of %d members called"}
	RollNextName = lang.Text{"tên sau", "next name"}
	RollLastName = lang.Text{"tên trước", "previous name"}
	RollFor      = lang.Text{"Ý kiến về: %s", "On: %s"}
	AskYes       = lang.Text{"Hội nghị nhất trí", "agreed"}
	AskNo        = lang.Text{"Hội nghị không nhất trí", "not agreed"}
	AskWait      = lang.Text{
		"Nhất trí thì nhấn Enter, không nhất trí thì nhấn -.", "Press Enter if agreed, or - if not.",
	}
	SealedNote     = lang.Text{"Số phiếu được giấu đến khi công bố.", "Totals stay hidden until declared."}
	RecountBegin   = lang.Text{"kiểm phiếu lần hai", "start a second count"}
	RecountTeller  = lang.Text{"Người kiểm lần hai", "Second teller"}
	PapersBear     = lang.Text{"Trên phiếu", "Ballot papers"}
	PapersLoose    = lang.Text{"không có số thứ tự", "not numbered"}
	PapersNumbered = lang.Text{"có số thứ tự", "numbered"}
	PapersBearHint = lang.Text{
		"Phiếu không có số được so theo nội dung, nhập theo thứ tự nào cũng được.",
		"You can enter unnumbered ballot papers in any order.",
	}
	RecountShort = lang.Text{
		"Còn %d phiếu của lần kiểm thứ nhất chưa được nhập lại.",
		"Still to recount: %d ballot paper(s).",
	}
	RecountEnd    = lang.Text{"kết thúc kiểm lần hai", "end the second count"}
	RecountPaper  = lang.Text{"Kiểm lần hai: phiếu số %d · %s", "Second count: ballot paper %d · %s"}
	RecountDone   = lang.Text{"Kiểm lần hai: %d phiếu, lệch %d", "Second count: %d ballot paper(s), %d different"}
	RecountAgreed = lang.Text{"Kiểm lần hai: %d phiếu, đã thống nhất", "Second count: %d ballot paper(s), agreed"}
	DifferHead    = lang.Text{
		"Hai lần kiểm lệch nhau ở các phiếu sau. Nhấn Enter để thống nhất.",
		"The counts differ on these ballot papers. Press Enter to resolve each.",
	}
	DifferSettle   = lang.Text{"thống nhất phiếu số %d", "resolve ballot paper %d"}
	DifferSettleIt = lang.Text{"thống nhất phiếu", "resolve difference"}
	DifferFirst    = lang.Text{"Lần một: %s", "First count: %s"}
	DifferSecond   = lang.Text{"Lần hai: %s", "Second count: %s"}
	DifferNone     = lang.Text{"không có phiếu này", "not entered"}
	DifferBlank    = lang.Text{"không đánh dấu tên nào", "no name marked"}
	SettleName     = lang.Text{"xử lý chỉ tiêu còn lại", "settle the unfilled seats"}
	SettleSeat     = lang.Text{"Chỉ tiêu %d", "Seat %d"}
	SettleHint     = lang.Text{"Nhấn ← hoặc → để chọn tên.", "Press ← or → to choose a name."}
	SettleWarning  = lang.Text{
		"Kết quả này hiện ngay cho phòng họp và được ghi vào biên bản.",
		"This appears in the room view at once, and in the minutes.",
	}
	SettleWitness  = lang.Text{"Người chứng kiến", "Witnesses"}
	Settled        = lang.Text{"Đã xử lý: %s. %s", "Settled: %s. %s"}
	CeilingWarning = lang.Text{
		"Lưu ý: %d trên %d, vượt mức %v (%s). Chỉ nhắc, không chặn.",
		"Warning: %d of %d is above the recommended %v (%s). You can still continue.",
	}
)

// nominationEventNames names the event types of elections, awards, nominations
// and entries.
var nominationEventNames = map[string]lang.Text{
	"title-added":          {"thêm danh hiệu", "election or award added"},
	"title-changed":        {"sửa danh hiệu", "election or award edited"},
	"title-removed":        {"xóa danh hiệu", "election or award removed"},
	"nominated":            {"đề cử", "nomination"},
	"nominee-ruled":        {"tư cách người được đề cử", "candidate's status changed"},
	"nominee-removed":      {"xóa đề cử", "nomination removed"},
	"nominee-changed":      {"sửa đề cử", "nomination corrected"},
	"nominations-closed":   {"chốt danh sách", "nominations closed"},
	"nominations-reopened": {"mở lại danh sách", "nominations reopened"},
	"nominated-all":        {"đề cử nhiều tên", "nominations"},
	"registered":           {"đăng ký thi đua", "entry added"},
	"registration-ruled":   {"tư cách đăng ký thi đua", "entry's status changed"},
	"registration-removed": {"xóa đăng ký thi đua", "entry deleted"},
}

// Texts for correcting a typing error in a motion.
var (
	MotionCorrect     = lang.Text{"sửa lỗi gõ trong nội dung biểu quyết", "correct a typo in the motion"}
	MotionCorrectHint = lang.Text{
		"Các văn bản sẽ in theo lời đã sửa. Lời cũ vẫn còn trong nhật ký.",
		"The documents will print the corrected words. The history keeps the original.",
	}
	AmendmentLabel = lang.Text{"Đề nghị sửa đổi", "Amendment"}
)

// voteEventNames names the event types of voting.
var voteEventNames = map[string]lang.Text{
	"round-opened":       {"mở bỏ phiếu", "voting opened"},
	"motion-submitted":   {"ghi sẵn nội dung biểu quyết", "motion added"},
	"motion-divided":     {"tách nội dung biểu quyết", "motion divided"},
	"motion-left":        {"kết thúc nội dung, không biểu quyết", "motion ended without a vote"},
	"motion-corrected":   {"sửa lỗi gõ trong nội dung biểu quyết", "motion corrected"},
	"movers-corrected":   {"sửa người đề xuất, tán thành", "mover and seconder corrected"},
	"casting-vote-given": {"chủ trì quyết định", "casting vote"},
	"unopposed-declared": {"công bố trúng cử, không bỏ phiếu", "elected without a vote"},
	"result-stated":      {"kết quả không có số liệu", "result without figures"},
	"seconding-noted":    {"đề xuất và tán thành", "seconding"},
	"winners-dropped":    {"rút người đã trúng cử khỏi danh sách", "winners dropped from other lists"},
	"verb-chosen":        {"lời đề nghị", "verb of a recommendation"},
	"paper-handed":       {"phát thêm phiếu", "extra ballot paper issued"},
	"papers-issued":      {"số phiếu phát ra", "ballot papers issued"},
	"paper-sealed":       {"ghi phiếu", "ballot paper"},
	"paper-mended":       {"sửa phiếu", "corrected ballot paper"},
	"totals-entered":     {"nhập số liệu", "totals entered"},
	"round-declared":     {"công bố kết quả", "result declared"},
	"round-voided":       {"hủy kết quả bỏ phiếu", "result declared void"},
	"seat-declined":      {"không nhận nhiệm vụ", "office declined"},
	"round-settled":      {"xử lý chỉ tiêu còn lại", "unfilled seats settled"},
	"answer-given":       {"đơn vị biểu quyết", "member voted"},
	"vote-cast":          {"đơn vị biểu quyết", "member voted"},
	"consensus-asked":    {"ghi ý kiến chung, không đếm", "answered without a count"},
	"recount-begun":      {"bắt đầu kiểm lần hai", "second count started"},
	"paper-recounted":    {"kiểm lần hai phiếu", "second count of ballot paper"},
	"recount-ended":      {"kết thúc kiểm lần hai", "second count ended"},
	"difference-settled": {"thống nhất phiếu", "resolved ballot paper"},
}
