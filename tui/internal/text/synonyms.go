package text

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// Synonyms maps an action's name to other terms, in both languages, that find
// it in the menu (F2).
var Synonyms = map[lang.Text]lang.Text{
	WriteUpName: {
		"nhập sau, nhập lại, ghi bù, hồi cứu, sổ tay", "afterwards, type up, notebook, backdate, already held",
	},
	SpellingName: {"chính tả, từ điển", "spell check, typos, dictionary"},
	TidyName:     {"viết hoa, dấu câu, chính tả, rà soát", "proofread, punctuation, periods, capitalise"},
	ExportName: {
		"in, pdf, word, excel, markdown, lưu thành tệp, in biên bản, xuất biên bản, tải về, gửi, giấy mời, " +
			"tờ trình",
		"print, pdf, word, excel, markdown, save, papers, print the minutes, export the minutes, " +
			"print documents, docx, download, send, email, share, print minutes",
	},
	MotionOpen: {
		"bỏ phiếu, giơ tay, nghị quyết, lấy ý kiến, thông qua, đề xuất, thống nhất, nhất trí, ghi nhận, " +
			"không đếm, ghi kết quả không có số liệu",
		"ballot, poll, show of hands, question, resolution, new vote, raise hands, propose, proposal, move, approve, " +
			"agreed, carried, received, noted, nem con, record a result without figures",
	},
	PollDemand:      {"giơ thẻ, theo cổ phần, theo số phiếu", "card vote, by shares, weighted"},
	PollSplit:       {"tách phiếu, một phần", "divide, part"},
	InterestedCount: {"người có liên quan, trừ, đếm hai lần", "related party, with and without, disinterested"},
	ResultEnter: {
		"thống nhất, nhất trí, ghi nhận, không đếm, ghi kết quả không có số liệu",
		"agreed, carried, received, noted, nem con, record a result without figures, not seconded, referred, " +
			"final words",
	},
	StateWinners: {"thống nhất, trúng cử, không bỏ phiếu, không đếm", "elected, agreed, result, no count"},
	ListingInsert: {
		"chèn danh sách việc được giao, chèn bảng phân công việc được giao, chương trình, ký tên, trúng cử",
		"insert a list of all actions (recap), insert a table of all actions (recap), agenda, signatures, elected",
	},
	LevelChange:    {"sửa xếp loại, nâng mức, hạ mức", "regrade, grade, rating"},
	ReverseName:    {"hủy bỏ nghị quyết, thu hồi, rút lại quyết định", "revoke, repeal, reverse, overturn, resolution"},
	CastingFor:     {"phiếu quyết định, ngang nhau", "casting vote, tie"},
	CastingAgainst: {"phiếu quyết định, ngang nhau", "casting vote, tie"},
	MotionLeave: {
		"hủy biểu quyết, xóa biểu quyết",
		"withdrawn, postponed, call off, put off, adjourn, defer, delete motion",
	},
	RoundOpen:           {"bầu cử, phiếu kín", "open the ballot, voting, election, secret, poll"},
	CombinedPaperChoose: {"một phiếu, gộp phiếu, nhiều danh hiệu", "sheet, several, together, combined, same paper"},
	QuestionsOpen:       {"phiếu biểu quyết, các tờ trình, phiếu chung", "voting card, poll card, questions, resolutions"},
	PileEnter:           {"cả xấp, hàng loạt, tất cả đồng ý", "pile, batch, rest, all remaining cards for"},
	TitleAdd: {
		"bầu cử, chức vụ, chỉ tiêu, khen thưởng, giải thưởng, bầu",
		"office, ballot, post, position, seats, new, prize, elect",
	},
	ParticipationName: {
		"điện thoại, trực tuyến, từ xa, đảng viên dự bị, không biểu quyết, không có quyền biểu quyết, nhóm",
		"telephone, phone, video, online, remote, associate, non-voting, without a vote, committee",
	},
	NomineeGroupSet: {"phân nhóm, nhóm xếp loại, thẩm quyền", "groups, grouping, section, heading"},
	OtherPersonAdd:  {"nhân viên, dự thính, cáo lỗi", "clerk, visitor, observer, apologies"},
	GroupsName:      {"nhân dân, công chúng, báo chí, nhóm trống", "members of the public, press, visitors, empty, none"},
	HoldingsName: {
		"phiếu gửi về, biểu quyết thay, giấy ủy quyền", "postal, mail, absentee, proxies, in writing",
	},
	WeightingName: {
		"số phiếu, trọng số, m2, cổ đông, chung cư, tỷ lệ sở hữu",
		"shares, floor area, percentage, weights, card vote, owners",
	},
	DoorName: {"đăng ký cổ đông, thẻ biểu quyết, số căn hộ", "register, check in, arrival, voting card, flat number"},
	QuorumBasisName: {
		"cách tính điều kiện họp, cách tính túc số, tính cả ủy quyền", "what counts towards the quorum, represented",
	},
	ConfidentialName: {
		"bí mật, nội bộ, không công khai, giấu, ẩn",
		"closed session, private, in camera, executive session, exempt, exclude, keep secret, hide, sensitive",
	},
	ConfidentialEdit: {"bí mật, nội bộ", "closed session, private, in camera, executive session"},
	HeadCountName: {
		"danh sách ký tên, số có mặt, tổng số, không có danh sách, túc số, điều kiện họp của nhóm",
		"number present, total membership, no roll, quorum of a group",
	},
	IncludeFile: {"word, docx, phụ lục", "report, word, docx, annex"},
	HouseStyleName: {
		"đồng chí, ông bà, thầy cô, Đảng, chi bộ, quốc hiệu, địa danh",
		"form of address, honorific, masthead, Party, town",
	},
	SignersName:  {"chữ ký, tất cả cùng ký, không ai ký", "signers, signatories, signature blocks"},
	InterestName: {"xung đột lợi ích, không tham gia biểu quyết", "recuse, recusal, conflict of interest"},
	ChairHand:    {"đổi chủ trì, chủ tọa", "preside, take the chair, vacate"},
	AttachedName: {"phụ lục, đính kèm", "attachment, annex, appendix"},
	UnitAdd: {
		"bổ sung, kết nạp, thành viên mới, đại biểu, người dự",
		"co-opt, coopt, admit, join, new person, attendee, participant, delegate",
	},
	MemberResign: {"từ chức, từ nhiệm, miễn nhiệm, xin rút", "resignation, stand down, step down"},
	PaperBack: {
		"sửa phiếu, nhập nhầm, xem lại phiếu, xóa phiếu",
		"correct ballot paper, correct a ballot paper, edit, mistake, delete ballot paper",
	},
	PaperSpoil: {"phiếu hỏng", "spoilt, spoiled"},
	ResultShow: {"kết quả", "result, abstain"},
	HelpName: {
		"hướng dẫn, sổ tay, sự cố, cách dùng, phím tắt",
		"handbook, manual, trouble, how to, keys, shortcuts, guide",
	},
	LanguageName: {"tiếng Việt, tiếng Anh", "language, english, vietnamese"},
	ThemeName: {
		"màu, nền, chữ, đổi màu, khó đọc",
		"theme, colours, colors, background, contrast, appearance, night mode",
	},
	AmendName: {"sửa biên bản", "amendment, amend"},
	CorrectThis: {
		"nhập nhầm, ghi nhầm, gõ sai, sửa số liệu, sửa phiếu, sửa đề cử, sửa kết quả, quên, gạch bỏ, " +
			"sửa biểu quyết, sai thể lệ, sai chỉ tiêu",
		"mistake, wrong, fix, typo, error, correct the count, correct the nomination, forgot, strike",
	},
	ReopenMeeting:    {"họp tiếp, bế mạc nhầm", "resume, continue, closed too early"},
	ClearRehearsal:   {"tập thử, chạy thử, làm lại từ đầu, dữ liệu thử", "reset after practice, start over"},
	TitleRemove:      {"xóa bầu cử, bỏ danh hiệu", "delete election, delete award"},
	ClockWasWrong:    {"sai giờ, sai ngày, múi giờ", "wrong date, shift times"},
	CloseMeetingName: {"kết thúc, đóng, họp xong, giải tán", "adjourn, end, finish, stop, conclude, wrap up"},
	RehearseEnd:      {"về danh sách hội nghị, màn hình đầu", "start screen"},
	RehearseName:     {"tập thử, thử, tổng duyệt", "practise, practice, test, dry run, trial, try"},
	RoomCover: {
		"máy chiếu, trình chiếu, màn hình lớn, tivi",
		"projector, hall, screen, slides, present, display, audience, TV, big screen",
	},
	MinutesStyleName: {"ngắn gọn, chi tiết", "short, brief, detailed, style"},
	PhrasesName:      {"mẫu", "template, phrases, papers"},
	ExportFolderName: {"nơi lưu, đổi thư mục, onedrive", "export folder, output, location, directory, OneDrive"},
	SecondBackupName: {
		"usb, thẻ nhớ, dự phòng, sao chép, dữ liệu",
		"usb, stick, a second place for backups, back up, copy, drive, data",
	},
	AfterName: {
		"lần sau, tháng sau, năm sau, tiếp theo",
		"make the next meeting, next month, next year, repeat, follow-up",
	},
	HomeAdd: {"tạo, thêm cuộc họp, chuẩn bị", "make, create, add, start, plan, prepare, set up"},
	RosterMembers: {
		"nhập, excel, lấy danh sách đơn vị, điểm từ tệp",
		"take members from a file, excel, import members and scores, take members and scores from a file",
	},
	ProfilePick: {"quy chế", "take over a rule"},
	ProfileSave: {"quy chế", "keep this rule"},
	ReadAgain:   {"xướng tên", "read the names out"},
	RemoteEnd:   {"cho ra", "send all other devices away"},
	MouseBegin:  {"bật chuột", "use the mouse"},
	RoomHide:    {"che, ẩn, tắt màn hình", "show the title slide at once, hide, blank the screen"},
	ItemBegin:   {"mở mục", "start"},
	MarkOther: {
		"có phép, xin nghỉ, vắng mặt, đi thay",
		"excused, missing, proxy, apologies, away, deputy",
	},
	SpeechAdd:      {"tham luận, mời nói, ý kiến, thảo luận", "floor, queue, speak, speech, comment, debate"},
	SubItemAdd:     {"cấp, tiểu mục", "outline, level, subitem"},
	ResolutionMake: {"kết luận", "make this a resolution"},
	DecisionAdd: {
		"quên, không biểu quyết, kết luận, nghị quyết, thống nhất",
		"add resolution, without a vote, forgotten, agreed, resolved, conclusion",
	},
	LateSpeechAdd:     {"quên, tham luận", "speaker, late, earlier, missed"},
	DirectionsPrepare: {"chỉ đạo", "prepare the directions"},
	PaneEnter:         {"việc, khung bên", "side pane, lists"},
	SearchName:        {"tìm kiếm, tra cứu, biên bản cũ, trước đây", "find, look up, old, past, previous, earlier"},
	HomeName: {
		"về danh sách hội nghị, về danh sách cuộc họp, sổ biên bản, trang chủ, cuộc họp mới",
		"back to the list of meetings, minute book, home, new meeting",
	},
	AmendmentOpen: {"bổ sung", "move an amendment"},
	MoversEdit:    {"người tán thành", "edit mover and seconder"},
	EntryMenu:     {"sửa lời, bỏ, chuyển, không in", "reword, leave out, move, omit"},
	EditorFind:    {"thay thế", "search the text"},
	MeetingOpen:   {"bắt đầu họp, vào họp", "start, begin, call to order"},
	SignName:      {"ký biên bản, khóa, chốt biên bản", "sign, finalise, lock, approve"},
	UndoName: {
		"nhầm, lỡ tay, quay lại, hủy thao tác",
		"oops, mistake, wrong, take back, go back, revert, cancel",
	},
	RedoName:    {"khôi phục, lấy lại", "restore, put back"},
	HistoryOpen: {"lịch sử, thao tác, đã ghi", "log, audit trail, changes, events, what did I change"},
	HomePage:    {"trang trống, ghi nhanh", "blank page, quick notes, write"},
	DeleteName:  {"hủy cuộc họp, bỏ", "remove, erase, discard, get rid of"},
	ItemInsert: {
		"thêm mục, thêm nội dung, bổ sung chương trình, phát sinh",
		"add an agenda item, new item, topic, any other business",
	},
	SkipOrPostpone: {
		"bỏ qua mục, bỏ qua bước này, hoãn mục, hoãn bầu cử, không làm mục này, để lần sau, bỏ nội dung, " +
			"đi tiếp, lùi, chưa bầu, công bố sau",
		"skip item, skip this step, postpone an election, postponed, defer, table, tabled, put off, drop, " +
			"pass over, omit, leave out this item, move on, no vote, announce later",
	},
	ItemFinish:  {"xong mục, hết mục", "end, done, complete"},
	SpeechEnd:   {"nói xong, hết giờ", "stop speaking, finish"},
	SpeechPause: {"dừng giờ, đếm ngược", "clock, countdown"},
	MarkPresent: {"đến muộn, đến trễ, mới đến, điểm danh", "arrive, late, latecomer, here, attend"},
	MarkLeft:    {"ra về, rời họp, ra ngoài", "leave early, gone, depart"},
	MarkRest:    {"tất cả, đủ mặt", "everyone, everybody here"},
	GuestAdd:    {"lãnh đạo, cấp trên, đại biểu mời", "visitor, invite, VIP, observer"},
	Nominate: {
		"thêm ứng viên, ứng cử, giới thiệu, đề xuất",
		"add a candidate, nominee, propose, put forward, stand",
	},
	NominationsClose:  {"khóa đề cử, hết đề cử", "finish the list of candidates"},
	NominationsReopen: {"đề cử bổ sung", "late candidate"},
	Declare:           {"đọc kết quả, trúng cử", "announce, winner, outcome"},
	RecountBegin:      {"đếm lại, kiểm lại", "recount, count again, check"},
	SettleName: {
		"bằng phiếu, hòa, bốc thăm, vòng hai",
		"tie, draw lots, run-off, second round, casting vote",
	},
	RoundVoid:       {"bầu lại, biểu quyết lại", "annul, vote again, revote"},
	ScoresCrossed:   {"chấm điểm, bảng điểm", "points, marks"},
	DirectiveFinish: {"hoàn thành nhiệm vụ", "complete task, finish action, tick"},
	HeadsAnnounce:   {"cụm trưởng, khối trưởng", "heads, deputy"},
	ProjectorChoose: {"kết nối, cắm, trình chiếu", "connect, display, monitor"},
	SceneBreak:      {"nghỉ, tạm dừng, ăn trưa", "recess, pause, lunch, interval, suspend"},
	RetimeName: {
		"ghi giờ, sửa giờ của việc vừa ghi, giờ đến, giờ khai mạc",
		"enter a time, give a time, correct the time of an event, arrival time, opening time",
	},
	BookNextPane: {"danh sách khác", "next list"},
	MarkUndo:     {"xóa mức vừa gõ", "erase the last level"},
	SlideLookName: {
		"màu trang chiếu, nền đỏ, nghi lễ, phông",
		"slide colours, ceremony, red, gold, colors",
	},
	NobodyStood: {"khuyết, để trống", "vacant, vacancy, no candidates"},
	QuitName:    {"tắt, đóng phần mềm", "exit, close the program"},
	ItemNote: {
		"ghi chép, ghi chú, gõ biên bản, sửa biên bản, viết lại, sửa lời, soạn thảo, " +
			"quay lại soạn biên bản, ghi nội dung",
		"add a note, notes, type, text, point of order, edit the minutes, reword, wording, typo, editor, " +
			"return to the minutes editor, note what is said",
	},
	BusinessAdd: {
		"thêm dòng biểu quyết vào mục, ghi các nội dung bầu của mục",
		"plan a motion under the item, list the item's elections",
	},
	OpenFileName: {
		"nhập tệp, khôi phục, tải, danh sách, excel, lập hội nghị từ tệp danh sách đơn vị (Excel, ODS, " +
			"Word, CSV), mở bản ghi chép có sẵn, nhận bàn giao từ thư ký khác, xem góp ý từ tệp Word, " +
			"chủ tọa sửa, bản sửa, nhận xét, so sánh, docx, lấy chương trình từ tệp",
		"import, load, restore, upload, spreadsheet, csv, new meeting from a list of members (Excel, " +
			"ODS, Word, CSV), open notes written elsewhere, take over a meeting from another secretary, " +
			"review corrections from Word, track changes, tracked, comments, compare, returned, docx, " +
			"import an agenda from a file",
	},
	HandOverName: {
		"bàn giao cho thư ký sau, bàn giao cả sổ biên bản, người kế nhiệm",
		"handover, hand over to the next secretary, hand over the whole minute book, successor",
	},
	VoteStop:        {"dừng, hủy lần bỏ phiếu này", "cancel this vote, abandon this vote, call off, ballot"},
	NomineeWithdraw: {"rút tên, ứng viên, từ chối, không nhận", "candidate, stand down, drop out, decline"},
	TotalsEnter:     {"nhập số tổng theo thẻ", "enter the poll's totals"},
	BackToEntry:     {"về phiếu đang nhập", "back to the current ballot paper"},
	HomeOpen: {
		"mở dòng này, đến chỗ đó, xem, làm bước này",
		"open this row, go there, show, do this step",
	},
	TitleEdit: {
		"bầu cử, chỉ tiêu, tỷ lệ, ghi nốt nội dung bầu",
		"office, ballot, majority, threshold, seats, unopposed, complete the election",
	},
	DirectiveAdd: {
		"giao việc, quên, nhiệm vụ, phân công, thời hạn, giao việc ở mục này",
		"task, to do, owner, forgotten, assign, job, deadline, follow-up, add an action here",
	},
	ActionAssign: {"sửa người làm, thời hạn", "change owner or due date"},
	InfoName: {
		"điều kiện họp, túc số, đủ số, ngôn ngữ, múi giờ, sửa tên, phần đầu, nơi nhận, người ký, " +
			"số biên bản, bỏ số, gộp sổ, hợp nhất, đính chính phần đầu, người ký của văn bản, sửa thông tin, " +
			"số văn bản, ngày, địa điểm",
		"meeting's details, quorum, time zone, language, name, data, organisation, club, letterhead, " +
			"signatures, reference number, merge books, title, settings, correct the letterhead, " +
			"recipients and signatures, details, number, date, heads, copies, papers, merge",
	},
	ScreenGo.With(AttendanceName): {
		"điều kiện họp, túc số, đủ số, đại biểu, có mặt, ai vắng, sĩ số",
		"quorum, roll call, everybody, apologies, members, attendance, register, present, absent",
	},
	ScreenGo.With(NominationsName): {"bầu cử, danh hiệu", "election, candidates, offices"},
	ScreenGo.With(ChecklistName):   {"còn thiếu, việc cần làm", "checklist, missing, set up, get ready"},
	ScreenGo.With(VoteName):        {"bầu cử, kiểm phiếu", "election, ballot, count"},
	ScreenGo.With(MinutesName):     {"in, xem trước", "print, papers, preview"},
	ScreenGo.With(DecisionsName):   {"nghị quyết, giao ước, chỉ đạo", "decisions, actions"},

	OfficerName.With(Roles[meeting.Chair]):      {"chủ tọa, điều hành", "president, presiding"},
	OfficerName.With(Roles[meeting.Secretary]):  {"ghi biên bản", "clerk, minutes"},
	OfficerName.With(Roles[meeting.HeadTeller]): {"Tổ kiểm phiếu", "scrutineer, counting team, vote counters"},
	OfficerName.With(Roles[meeting.Teller]): {
		"Tổ kiểm phiếu, Ban kiểm phiếu", "scrutineer, counting team, vote counters",
	},
}

// formerWords replaces words in the names of actions with those that users may have learnt.
var formerWords = strings.NewReplacer("chương trình", "nghị trình", "Chương trình", "Nghị trình")

// AllNames returns an action's name in both languages, and its former name if that
// differs, separated by commas.
func AllNames(name lang.Text) string {
	names := name[:]
	if former := formerWords.Replace(name[lang.Vietnamese]); former != name[lang.Vietnamese] {
		names = append(names, former)
	}
	return strings.Join(names, ", ")
}
