package text

import (
	"errors"
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// Errors in user input that are detected before the meeting validates it.
// Explain turns them into sentences.
var (
	ErrNumber           = errors.New("not a whole number")
	ErrYear             = errors.New("not a year")
	ErrNextDateTooEarly = errors.New("next meeting is not after this one")
	ErrPaste            = errors.New("too long a text for a line")
	ErrPasteSize        = errors.New("paste has too many characters")
	ErrPasteLines       = errors.New("paste has too many lines")
	ErrPasteChoice      = errors.New("paste into a choice")
	ErrPasteScreen      = errors.New("paste outside a field")
	ErrSeveral          = errors.New("part of several names")
	ErrNoMember         = errors.New("no member is called so")
	ErrNotThere         = errors.New("a member who is not marked as present")
	ErrLetters          = errors.New("a name without letters")
	ErrStands           = errors.New("a name on the ballot")
	ErrFraction         = errors.New("not a fraction")
	ErrDay              = errors.New("not a date")
	ErrNoDay            = errors.New("no day of the calendar")
	ErrHour             = errors.New("not a time of day")
	ErrStart            = errors.New("not an hour and a date")
	ErrProfiles         = errors.New("the kept rule profiles cannot be read")
	ErrHalfMarked       = errors.New("a paper is half marked")
	ErrNoPaper          = errors.New("no such paper")
	ErrExtraPaper       = errors.New("more papers than were issued")
	ErrPaperUnder       = errors.New("others have entered papers on top of it")
	ErrRehearsal        = errors.New("not in a rehearsal")
	ErrNobodyIn         = errors.New("no other device gets in")
	ErrTooManyDevices   = errors.New("no more seats")
	ErrTooMuch          = errors.New("more than a device may send")
	ErrByHand           = errors.New("not by a click")
	ErrPapersChanged    = errors.New("papers were entered or corrected meanwhile")
	ErrWritten          = errors.New("more units vote in writing than are absent")
	ErrReasons          = errors.New("not reasons with their numbers")
	ErrTooLong          = errors.New("too long for the hall to read")
	ErrEdge             = errors.New("at the end of the list")
	ErrSubItemEdge      = errors.New("at the end of the sub-items")
	ErrOutside          = errors.New("a pasted block that is larger than the table")
	ErrNoCriteria       = errors.New("no criteria to score by")
	ErrNoUnits          = errors.New("no units yet")
	ErrUnscored         = errors.New("no scores yet")
	ErrAllOn            = errors.New("all of them are nominated")
	ErrMarked           = errors.New("marked present just now")
	ErrHands            = errors.New("hands that are not as many as vote")
	ErrPhone            = errors.New("no telephone number")
	ErrItemLine         = errors.New("no item of an agenda")
	ErrNoTitles         = errors.New("no titles yet")
	ErrUnit             = errors.New("no unit of the meeting")
	ErrNoVotes          = errors.New("no votes were typed")
	ErrHandsOnly        = errors.New("the hands against are missing")
	ErrNoMeetings       = errors.New("there is no meeting yet")
	ErrNotOne           = errors.New("no meeting is under the cursor")
)

// Errors of the minutes editor.
var (
	ErrEntryRecorded    = errors.New("the entry is generated from the record")
	ErrHeadingFixed     = errors.New("a heading cannot be moved")
	ErrNoSelection      = errors.New("no text is selected")
	ErrNothingToJoin    = errors.New("no lines to join")
	ErrNotReplaced      = errors.New("the text is in an open vote")
	ErrMinutesSigned    = errors.New("the minutes are signed")
	ErrDraftMismatch    = errors.New("the draft belongs to another record")
	ErrNoExternalEditor = errors.New("no external editor here")
	ErrExternalEditor   = errors.New("the external editor failed")
)

// errorSentences maps errors to the sentences that the user sees. It covers
// input errors, errors of package tally, and meeting errors whose remedy names
// a key or screen. For other meeting errors, see meeting.Wording. The format
// verbs take the details of a meeting.Refusal in order.
var errorSentences = map[error]lang.Text{
	ErrPaste: {
		"Đoạn vừa dán quá dài cho ô một dòng này. Ô vẫn giữ nội dung cũ. Muốn thay, hãy xóa ô rồi dán lại.",
		"The text is too long for this one-line field, which keeps its old value. " +
			"To replace the value, delete it and paste again.",
	},
	ErrPasteSize: {
		"Sau khi dán, ô sẽ có %v ký tự, quá giới hạn %v. Hãy dán đoạn ngắn hơn; danh sách dài thì lấy từ tệp.",
		"The field would have %v characters, and the limit is %v. Paste less text, or import a long list from a file.",
	},
	ErrPasteLines: {
		"Sau khi dán, ô sẽ có %v dòng, quá giới hạn %v. Hãy dán đoạn ngắn hơn; danh sách dài thì lấy từ tệp.",
		"The field would have %v lines, and the limit is %v. Paste less text, or import a long list from a file.",
	},
	ErrPasteChoice: {
		"Ô này chỉ để chọn, bằng phím ← và →. Muốn dán, hãy nhấn Tab để sang ô nhập chữ.",
		"This field is a choice: change it with ← and →. To paste, press Tab to go to a text field.",
	},
	ErrEntryRecorded: {
		"Câu này lấy từ hồ sơ. Muốn viết lại hoặc bỏ đi, hãy nhấn Ctrl+E.",
		"This entry comes from the record. To reword it or leave it out, press Ctrl+E.",
	},
	ErrHeadingFixed: {
		"Không chuyển được tiêu đề. Muốn chuyển cả mục, hãy nhấn Esc rồi Ctrl+↑ hoặc Ctrl+↓ ở màn hình 1.",
		"A heading cannot be moved. To move its item, press Esc, then Ctrl+↑ or Ctrl+↓ on screen 1.",
	},
	ErrNoSelection: {
		"Chưa chọn chữ nào. Hãy giữ Shift và nhấn phím mũi tên. Muốn thoát, hãy nhấn Ctrl+Q.",
		"No text is selected. Hold Shift and press an arrow key. To quit, press Ctrl+Q.",
	},
	ErrNothingToJoin: {
		"Hãy dán hoặc chọn vài dòng của cùng một đoạn trước.", "First paste or select several lines of one text.",
	},
	ErrNotReplaced: {
		"Chưa thay: chỗ này thuộc một lần biểu quyết chưa có kết quả.",
		"Not replaced: this text belongs to a vote that is still open.",
	},
	ErrMinutesSigned: {
		"Biên bản đã ký nên không sửa được. Muốn đính chính, hãy nhấn F6.",
		"The minutes are signed and cannot be edited. To record a correction, press F6.",
	},
	ErrDraftMismatch: {
		"Phần đang gõ dở lần trước không khớp với hồ sơ này.",
		"The unsaved text from last time does not match this record.",
	},
	ErrNoExternalEditor: {
		"Không mở được trình soạn thảo ngoài khi máy chiếu đang chiếu màn hình này.",
		"Another editor cannot be used while the projector mirrors this screen.",
	},
	ErrExternalEditor: {
		"Trình soạn thảo ngoài gặp lỗi (%v); biên bản không đổi. Hãy kiểm tra biến môi trường EDITOR.",
		"Your text editor failed (%v), and the minutes are unchanged. Check the EDITOR environment variable.",
	},
	ErrPasteScreen: {
		"Chưa dán: hãy mở ô ghi chú hoặc biểu mẫu trước.",
		"Nothing was pasted. Open a note or a form first.",
	},
	ErrSeveral: {
		"“%v” có trong %v tên: gõ thêm cho rõ. Enter lần nữa thì giữ nguyên.",
		"“%v” is part of %v names: type more of it. Enter once more keeps it as it is.",
	},
	ErrNoMember: {
		"Chưa thấy ai tên “%v”: sửa lại cho đúng. Enter lần nữa thì giữ nguyên.",
		"Nobody known is called “%v”: put it right. Enter once more keeps it as it is.",
	},
	ErrLetters: {"“%v” không phải là tên.", "“%v” is not a name."},
	ErrStands: {
		"%v có tên trên phiếu này. Enter lần nữa thì giữ nguyên.",
		"%v stands in this vote. Enter once more keeps the name.",
	},
	ErrNotThere: {
		"%v chưa được điểm danh có mặt (màn hình 2). Enter lần nữa thì giữ nguyên.",
		"%v is not marked as present (screen 2). Enter once more keeps the name.",
	},
	ErrYear: {"“%v” không phải là năm: viết đủ bốn chữ số, như 2026.", "“%v” is not a year: write all four figures, such as 2026."},
	ErrNextDateTooEarly: {
		"“%v” phải sau ngày họp này: hãy ghi một ngày muộn hơn.",
		"“%v” is not after this meeting: enter a later date.",
	},
	ErrNumber:   {"“%v” không phải là số nguyên.", "“%v” is not a whole number."},
	ErrQuorum:   {"“%v”: hãy ghi như 2/3, > 1/2, 5 hay 1/5, ít nhất 10.", "“%v” is no quorum such as 1/2, > 1/2, 5 or 1/5, at least 10."},
	ErrFraction: {"“%v” không phải là phân số như 1/2.", "“%v” is not a fraction such as 1/2."},
	ErrHands: {
		"Cộng lại là %v, nhưng có %v đơn vị biểu quyết: đếm lại, hoặc bỏ số thứ ba.",
		"That is %v in all, but %v are voting: count again, or leave out the third number.",
	},
	ErrDay:   {"“%v” không phải là ngày như %v.", "“%v” is not a date such as %v."},
	ErrNoDay: {"Không có ngày “%v”.", "There is no such day as “%v”."},
	ErrHour:  {"“%v” không phải là giờ như %v.", "“%v” is not a time such as %v."},
	ErrStart: {"“%v” không phải là giờ và ngày như %v.", "“%v” is not an hour and a date such as %v."},
	ErrProfiles: {
		"Không đọc được các thể lệ mẫu đã lưu; vẫn họp được, lưu lại thể lệ khi cần.",
		"The kept rule profiles cannot be read; the meeting goes on, keep them anew when needed.",
	},
	ErrExtraPaper: {"Đã đủ %v phiếu phát ra: phiếu số %v là thừa.", "All %v ballot papers issued have been entered: paper %v is one too many."},
	ErrHalfMarked: {
		"Phiếu số %v đang nhập dở: ghi phiếu hoặc bỏ các dấu trước.",
		"Ballot paper no. %v is half marked: enter it or take the marks off first.",
	},
	ErrNoPaper:    {"Không có phiếu nào nữa.", "There is no further ballot paper."},
	ErrPaperUnder: {"Máy khác đã nhập phiếu sau đó: PgUp đến phiếu ấy để sửa.", "Another machine has entered papers since: PgUp goes to that paper, to mend it."},
	ErrWritten:    {"%v đơn vị gửi phiếu, nhưng chỉ có %v đơn vị vắng.", "%v vote in writing, but only %v are absent."},
	ErrReasons: {
		"“%v” không rõ: viết lý do rồi số phiếu, như rách 2; gạch xóa 1.",
		"“%v” is unclear: write a reason, then how many, as in torn 2; struck out 1.",
	},
	ErrTooLong: {"Dài %v chữ; phòng họp chỉ đọc được %v.", "It has %v letters; the hall can read %v."},
	ErrEdge:    {"Đã ở đầu hoặc cuối danh sách.", "It is at the end of the list already."},
	ErrOutside: {
		"Phần dán vào rộng hơn bảng: đặt con trỏ ở ô đầu rồi dán lại; chưa ô nào thay đổi.",
		"The block is larger than the table from here: go to its first cell and paste again; nothing was changed.",
	},
	ErrNoCriteria: {"Chưa có tiêu chí: thêm ở màn hình 8, phần Tiêu chí.", "No criteria yet: add them on screen 8, Criteria."},
	ErrNoUnits:    {"Chưa có đơn vị nào: thêm ở màn hình 2.", "There are no members yet: add them on screen 2."},
	ErrUnscored:   {"Chưa có điểm: nhập ở màn hình 8.", "There are no scores yet: enter them on screen 8."},
	ErrMarked:     {"%v đã có mặt. Nhầm thì Ctrl+Z; về sớm thì nhấn -.", "%v is present already. Ctrl+Z takes that back, - marks who leaves."},
	ErrAllOn:      {"Đã đề cử hết, hoặc không còn ai.", "All of them are nominated already, or there is nobody."},
	ErrPhone:      {"“%v” không phải là số điện thoại.", "“%v” is no telephone number."},
	ErrSubItemEdge: {
		"Mục con chỉ đổi chỗ trong mục chứa nó. Muốn đưa ra ngoài, hãy nhấn Ctrl+← trước.",
		"A sub-item moves only within its item. To take it out, press Ctrl+← first.",
	},
	ErrItemLine: {
		"Dòng %v chưa đúng: “%v”. Viết số phút | nội dung | người phụ trách, như 10 | Báo cáo | Thư ký.",
		"Line %v is unclear: “%v”. Write minutes | what | who, as in 10 | Report | Secretary.",
	},
	ErrNoTitles: {"Chưa có danh hiệu nào: thêm ở màn hình 4.", "There is no office or award yet: add one on screen 4."},
	ErrUnit: {
		"“%v” không phải là đơn vị của Hội nghị: chọn từ danh sách, hoặc để trống.",
		"“%v” is no member: choose one of the list, or leave it empty.",
	},
	ErrNoVotes:        {"Hãy gõ số đồng ý trước, như 12, rồi ↓ và số không đồng ý.", "First type how many are in favour, such as 12, then ↓ and those against."},
	ErrHandsOnly:      {"Chưa biết số có mặt. Hãy gõ cả số tán thành và số không tán thành, như “12 3”.", "The number present is unknown. Type the hands both for and against, such as “12 3”."},
	ErrNoMeetings:     {"Chưa có hội nghị nào.", "There is no meeting yet."},
	ErrNotOne:         {"Chọn một hội nghị trong danh sách trước.", "Choose a meeting of the list first."},
	ErrByHand:         {"Chuột không ghi việc này: hãy nhấn phím.", "No click records this: press the key."},
	ErrPapersChanged:  {"Vừa có phiếu được nhập hoặc sửa ở máy khác: xem lại rồi công bố.", "Ballot papers were entered or corrected at another device just now: look again, then declare."},
	ErrNobodyIn:       {"Chưa mời máy khác.", "No other device has been invited."},
	ErrTooManyDevices: {"Đủ người rồi. Cho bớt một người ra trước.", "There are no more seats: send somebody away first."},
	ErrTooMuch:        {"Đoạn dán quá dài nên đã bỏ: dán đoạn ngắn hơn.", "That paste is too long, and was left out: paste a shorter part."},
	ErrRehearsal:      {"Đang diễn tập: về danh sách Hội nghị trước.", "This is a rehearsal: go back to the list of meetings first."},

	meeting.ErrNotRunning: {"Hội nghị chưa khai mạc (màn hình 1, Enter).", "The meeting has not begun (screen 1, Enter)."},
	meeting.ErrAdjourned: {
		"Hội nghị đã bế mạc: việc này chỉ còn có thể đính chính (F6).",
		"The meeting is closed: this can only be corrected (F6).",
	},
	meeting.ErrDeclaredFinal: {
		"Kết quả đã công bố: chỉ có thể đính chính (F6) hoặc hủy, có lý do.",
		"A declared result can only be corrected (F6) or voided, with a reason.",
	},
	meeting.ErrNoDuty:            {"Kết quả bình xét không phải là việc để giao: thêm quyết định riêng bằng +.", "An award is no action: add a resolution of its own with +."},
	meeting.ErrPlanFixed:         {"Đã khai mạc thì không xóa mục: phím - để bỏ qua.", "Once the meeting has begun no item is removed: - skips it."},
	meeting.ErrNominationsClosed: {"Danh sách đã chốt: mở lại trước (màn hình 4, Space).", "The list is closed: reopen it first (screen 4, Space)."},
	meeting.ErrNominationsOpen:   {"Danh sách đề cử %v chưa chốt (màn hình 4, Space).", "The nominations for %v are still open (screen 4, Space)."},
	meeting.ErrNoTellers:         {"Chưa có Tổ kiểm phiếu (màn hình 2, phần Điều hành).", "No tellers yet (screen 2, officers)."},
	tally.ErrSecretRecusal: {
		"Phiếu kín không cho biết ai bỏ, nên không thể loại đơn vị khỏi việc bỏ phiếu cho chính mình.",
		"A secret ballot paper cannot be traced to a member, so nobody can be kept from voting on themselves.",
	},
	tally.ErrNames:  {"Có hai tên trùng nhau.", "Two names are the same."},
	tally.ErrRule:   {"Thể lệ chưa đúng: kiểm tra tỷ lệ, chỉ tiêu.", "The rule is not possible: check threshold and quota."},
	tally.ErrTotals: {"Số liệu không khớp.", "The totals do not add up."},
}

// sumErrorTexts describes each way in which vote totals can be inconsistent.
var sumErrorTexts = map[tally.Sum]lang.Text{
	tally.SumReturned: {"hợp lệ + không hợp lệ (%d) khác thu về (%d)", "valid + invalid (%d) is not returned (%d)"},
	tally.SumReasons:  {"phiếu không hợp lệ theo lý do (%d) khác tổng số (%d)", "invalid ballot papers by reason (%d) are not all (%d)"},
	tally.SumName: {
		"đồng ý + không đồng ý + không ý kiến (%d) khác số phiếu hợp lệ (%d)",
		"in favour + against + abstained (%d) is not the valid ballot papers (%d)",
	},
	tally.SumNone:  {"phiếu trắng (%d) nhiều hơn số không ý kiến (%d)", "blank ballot papers (%d) are more than those without an opinion (%d)"},
	tally.SumBlank: {"có phiếu trắng (%d) trong khi phiếu trắng không hợp lệ (%d)", "there are blank ballot papers (%d) though blanks are invalid (%d)"},
	tally.SumMarks: {"tổng số đồng ý (%d) nhiều hơn số được chọn (%d)", "votes in favour (%d) are more than the ballot papers allow (%d)"},
	tally.SumLeft: {
		"tổng số đồng ý (%d) ít hơn số phiếu hợp lệ (%d): phiếu gạch hết các tên là không hợp lệ",
		"votes in favour (%d) are fewer than the valid papers (%d): one with all names struck out is invalid",
	},
	tally.SumAsked: {"số đếm được (%d) nhiều hơn số người (%d)", "more were counted (%d) than asked (%d)"},
}

// Explain returns a sentence that describes err to the user, in the language of
// l. It prefers a sentence that the error provides itself, and falls back to
// err.Error().
func Explain(l lang.Speaker, err error) string {
	if sentence, ok := lang.Sentence(err); ok {
		return sentence[l.Speaks()]
	}
	var sum *tally.SumError
	if errors.As(err, &sum) {
		s := l.T(sumErrorTexts[sum.Sum], sum.Left, sum.Right)
		if sum.Name != "" {
			s = sum.Name + ": " + s
		}
		return l.T(lang.Text{"Số liệu không khớp: ", "The totals do not add up: "}) + s + "."
	}
	format, found := meeting.Wording(err)
	for target, sentence := range errorSentences {
		if errors.Is(err, target) {
			format, found = sentence, true
		}
	}
	if !found {
		return err.Error()
	}
	return l.T(format, refusalDetails(l.Speaks(), err, strings.Count(format[l.Speaks()], "%v"))...)
}

// ExplainAll is like Explain, but returns one line for each of several joined
// errors.
func ExplainAll(l lang.Speaker, err error) string {
	_, hasSentence := err.(interface{ Sentence() lang.Text }) // check only err itself, not the errors it wraps
	if multi, joined := err.(interface{ Unwrap() []error }); joined && !hasSentence {
		var lines []string
		for _, inner := range multi.Unwrap() {
			lines = append(lines, ExplainAll(l, inner))
		}
		return strings.Join(lines, "\n")
	}
	return Explain(l, err)
}

// refusalDetails returns exactly n details of the meeting.Refusal in err, as
// format arguments. A missing detail becomes "?".
func refusalDetails(l lang.Lang, err error, n int) []any {
	args := make([]any, n)
	refusal, _ := errors.AsType[*meeting.Refusal](err)
	for i := range args {
		args[i] = "?"
		if refusal != nil && i < len(refusal.Details) {
			args[i] = refusal.Details[i]
		}
		if p, ok := args[i].(meeting.Points); ok {
			args[i] = FormatPoints(l, p)
		}
	}
	return args
}

// InvalidPaperReason translates a reason from package ballot for which a ballot
// paper is invalid. A reason typed by the tellers is returned unchanged.
func InvalidPaperReason(l lang.Lang, reason string) string {
	if description, known := ballot.DescribeReason(reason); known {
		return description.Short.In(l)
	}
	return reason
}

// FormatImbalances describes the ways in which the numbers of ballot papers do
// not balance. For example, "returned>issued" becomes "returned more than
// issued".
func FormatImbalances(l lang.Lang, problems []string) string {
	labels := map[string]lang.Text{
		"members":  {"thành viên", "members"},
		"present":  {"có mặt", "present"},
		"voters":   {"tham gia bỏ phiếu", "voters"},
		"issued":   {"phát ra", "issued"},
		"returned": {"thu về", "returned"},
	}
	var out []string
	for _, p := range problems {
		excess, limit, ok := strings.Cut(p, ">")
		if !ok {
			out = append(out, p)
			continue
		}
		out = append(out, labels[excess].In(l)+lang.Text{" nhiều hơn ", " more than "}.In(l)+labels[limit].In(l))
	}
	return strings.Join(out, "; ")
}
