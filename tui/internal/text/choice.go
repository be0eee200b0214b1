package text

import (
	"maps"
	"sync"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// Texts of the forms for a choice between options.
var (
	ChoiceKey         = lang.Text{"chọn phương án", "options"}
	ChoiceQuestion    = lang.Text{"Nội dung", "Question"}
	ChoiceOptions     = lang.Text{"Các phương án", "Options"}
	ChoiceOptionsHint = lang.Text{"Mỗi dòng một phương án.", "Type or paste one option on each line."}
	ChoiceSeats       = lang.Text{"Số phương án được chọn", "How many to choose"}
	ChoiceNeedsTwo    = lang.Text{
		"Hãy ghi ít nhất hai phương án, mỗi dòng một.", "Type at least two options, one on each line.",
	}
	NewOptions = lang.Text{"Phương án mới", "New options"}
	OptionName = lang.Text{"Phương án", "Option"}
)

// ForChoice returns the version of message for a choice between options, which has no candidates or
// seats. It returns message itself if that suits a choice. See [widget.Frame.About].
func ForChoice(message lang.Text) lang.Text {
	if own, ok := allChoiceTexts()[message]; ok {
		return own
	}
	return message
}

// allChoiceTexts returns choiceTexts with the texts that documents share, and the variants for open votes.
var allChoiceTexts = sync.OnceValue(func() map[lang.Text]lang.Text {
	all := paper.ChoiceTexts()
	maps.Copy(all, choiceTexts)
	for secret, open := range openVoteTexts {
		if own, ok := choiceTexts[secret]; ok {
			all[open] = own
		}
	}
	for err, own := range choiceErrors {
		sentence, ok := ErrorSentences[err]
		if !ok {
			sentence, _ = meeting.Wording(err)
		}
		all[sentence] = own
	}
	return all
})

// choiceTexts maps a text about an election to its version for a choice, which must suit every method.
var choiceTexts = map[lang.Text]lang.Text{
	// The list of options.
	NominationsName:         {"Phương án", "Options"},
	Nominate.Label:          {"sửa các phương án", "edit the options"},
	NominationsClose.Label:  {"chốt danh sách", "close the list"},
	NominationsReopen.Label: {"thêm phương án", "add an option"},
	NominationsEdit:         {"sửa phương án, thể lệ", "edit the option or the rule"},
	NomineeEdit:             {"sửa phương án", "correct the option"},
	NomineesNone:            {"Chưa có phương án nào. Nhấn + để thêm.", "No options yet. Press + to add them."},
	NomineesSort.Label:      {"xếp phương án theo ABC", "sort the options alphabetically"},
	NobodyStood.Label:       {"không có phương án nào", "no options"},
	NobodyStoodRemove.Label: {"bỏ ghi “không có phương án nào”", "remove “no options”"},
	ColNominee:              OptionName,
	ListOpen:                {"danh sách đang mở", "list open"},
	ListClosed:              {"✓ danh sách đã chốt", "✓ list closed"},
	ListPostponed:           {"đã hoãn", "postponed"},
	CandidateCount:          {"%d phương án", "%d option(s)"},
	StandingFor:             {"%d phương án, chọn %d", "%d option(s), choose %d"},
	BusinessSeats:           {"chọn %d", "choose %d"},
	PrepareElection:         {"Chọn phương án", "Choice"},
	PrepareSeats:            {"chọn %d · %s", "choose %d · %s"},
	DueNominate:             {"Ghi các phương án: %s", "List the options: %s"},
	DueMore:                 {"Xem lại các phương án: %s", "Check the options: %s"},
	DueList:                 {"Chốt danh sách %s: %d phương án", "Close the list for %s: %d option(s)"},

	// The question and its rule.
	ElectionEdit.Label:   {"sửa nội dung chọn, thể lệ", "edit the choice and its rule"},
	ElectionRemove.Label: {"xóa nội dung chọn", "remove the choice"},
	ElectionRemoveLoss:   {"%d phương án cũng bị xóa theo.", "This also removes %d option(s)."},
	ElectionNameLabel:    ChoiceQuestion,
	QuotaLabel:           ChoiceSeats,
	NobodyHint:           {"Phải nhiều phiếu hơn dòng này mới được chọn.", "To win, an option needs more votes than this line."},

	// The vote.
	RoundReady:           {"sẵn sàng: %d phương án, chọn %d", "ready: %d option(s), choose %d"},
	RoundReadyAll:        {"sẵn sàng: %d phương án, không hạn chế", "ready: %d option(s), no limit"},
	RivalHint:            {"Gõ số hoặc tên phương án, rồi Enter. Space: không ý kiến.", "Type the option or its number, and press Enter. Space abstains."},
	RivalNumberHint:      {"Gõ số của phương án, rồi Enter. Space: không có ý kiến.", "Type the option's number and press Enter. Space abstains."},
	RivalAbstentionsHint: {"Không bắt buộc. Chỉ ghi số không giơ tay cho phương án nào.", "Optional. Count only those who voted for no option."},
	StateWinners.Label:   {"ghi phương án được chọn, không có số liệu", "say what was chosen, without figures"},
	StatedWinners:        {"Được chọn", "Chosen"},

	// The result.
	ElectedAre:   {"Được chọn: %s.", "Chosen: %s."},
	ElectedNone:  {"Chưa phương án nào đạt.", "No option has enough votes."},
	ElectedShort: {"%d được chọn", "%d chosen"},
	SettledShort: {"%d được chọn, đã xử lý xong", "%d chosen, settled"},
	TiedShort:    {"%d được chọn; bằng nhau, còn chọn %d", "%d chosen; tied, with %d to choose"},
	TiedAre:      {"Bằng nhau, còn chọn %d: %s.", "Tied, with %d to choose: %s."},
	SeatsOpen:    {"Còn chọn %d phương án.", "%d still to choose."},
	Rejected:     {"Không còn phương án nào nhiều phiếu hơn “%s”.", "No remaining option has more votes than “%s”."},
	MissingSeats: {
		"Còn chọn %d phương án cho %s. Hãy nhấn Enter ở màn hình Bỏ phiếu.",
		"%d still to choose for %s. Press Enter on the Vote screen to settle this.",
	},

	// What follows a tie, or a vote without a majority.
	DueSeats:                {"Xử lý kết quả chưa chọn được: %s", "Say what follows the vote: %s"},
	SettleName.Label:        {"xử lý kết quả chưa chọn được", "say what follows the vote"},
	SettleName.Short:        {"xử lý tiếp", "what follows"},
	SettleUnfilled:          {"chưa chọn được", "still to choose"},
	SettleSeat:              {"Phương án %d", "Option %d"},
	RoundAgain:              {"lấy ý kiến lại về các phương án còn lại", "vote again on the remaining options"},
	RunOffOpen:              {"lấy ý kiến lại giữa các phương án bằng nhau", "run-off between the tied options"},
	NextRoundChoose.Label:   {"chọn các phương án cho lần sau", "pick the options for the next round"},
	Ways[meeting.LeaveOpen]: {"để ngỏ, chưa chọn", "leave the question open"},

	// The corrections.
	WrongSeats:        ChoiceSeats,
	WrongList:         {"Danh sách phương án", "The list of options"},
	WrongElectionName: {"Nội dung cần chọn", "The question"},
	WrongSettlement:   {"Cách xử lý khi bằng nhau", "What followed the vote"},
	WrongNomination:   {"Cách viết phương án", "The wording of the option"},
	WrongNotNominated: {"Không hề có phương án này", "It was never an option"},

	// The slides.
	RoomNominate:                       {"Mời nêu các phương án", "Options are invited"},
	RoomCandidatesFor:                  ChoiceOptions,
	RoomChooseFrom:                     {"trong %s phương án", "of %s options"},
	RoomSeats:                          {"Chọn %d phương án", "%d option(s) to choose"},
	RoomTiedSeats:                      {"Còn chọn %d phương án", "%d option(s) still to choose"},
	RoomOpen:                           {"Còn %d phương án chưa chọn được", "%d option(s) still to choose"},
	RoomSettlements[meeting.LeaveOpen]: {"Không chọn thêm phương án nào", "No further option was chosen"},
	SceneCandidates:                    {"các phương án", "the options"},

	// The history.
	nominationEventNames["title-added"]:          {"thêm nội dung chọn", "choice added"},
	nominationEventNames["title-changed"]:        {"sửa nội dung chọn", "choice edited"},
	nominationEventNames["title-removed"]:        {"xóa nội dung chọn", "choice removed"},
	nominationEventNames["nominated-all"]:        {"thêm các phương án", "options added"},
	nominationEventNames["nominated"]:            {"thêm phương án", "option added"},
	nominationEventNames["nominee-ruled"]:        {"tình trạng phương án", "option's status changed"},
	nominationEventNames["nominee-removed"]:      {"xóa phương án", "option removed"},
	nominationEventNames["nominee-changed"]:      {"sửa phương án", "option corrected"},
	nominationEventNames["nominations-closed"]:   {"chốt danh sách", "list closed"},
	nominationEventNames["nominations-reopened"]: {"mở lại danh sách", "list reopened"},
	voteEventNames["round-settled"]:              {"xử lý kết quả", "result settled"},
}

// choiceErrors is like choiceTexts for the sentences of errors.
var choiceErrors = map[error]lang.Text{
	meeting.ErrNoCandidates: {"Chưa có phương án nào.", "There are no options."},
	meeting.ErrListFrozen: {
		"Các phương án và thể lệ đã khóa vì đã mở biểu quyết.", "Voting has opened, so the options and the rule are locked.",
	},
	meeting.ErrNominationsClosed: {
		"Danh sách đã chốt. Muốn sửa các phương án, xem F2 › Biểu quyết.",
		"The list is closed. To edit the options, see F2 › Votes.",
	},
	meeting.ErrNominationsOpen: {
		"Danh sách phương án của %v chưa chốt. Muốn chốt, xem F2 › Biểu quyết.",
		"The list for %v is still open. To close it, see F2 › Votes.",
	},
}
